/** The commands of this tab that are not yet agreed, as the list reads them. The front page loads this file, and no code of nodes with it. */
import type { PendingCommand } from '../host/proposals.ts'
import { commandId } from '../list/commands.ts'
import type { Command, CommandId } from '../list/commands.ts'
import type { ListClientApi } from './queries.ts'

interface UnderWay {
  readonly id: CommandId
  readonly session: string
  readonly seq: number
  readonly command: Command
  readonly pending: PendingCommand
}

/** In the order of submission. Commands of a newer build that this one cannot read are left out. */
export function underWay(client: Pick<ListClientApi, 'replica' | 'proposals'>): readonly UnderWay[] {
  return client.proposals.pending().flatMap((pending) => {
    const command = client.replica.readOwn(pending.bytes)
    const { session, seq } = pending
    return command === null ? [] : [{ id: commandId(session, seq), session, seq, command, pending }]
  })
}
