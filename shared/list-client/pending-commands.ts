/** Decodes this tab's pending commands. The front page loads this file, so it must not import node code. */
import type { PendingCommand } from '../host/proposals.ts'
import { commandId } from '../list/commands.ts'
import type { Command, CommandId } from '../list/commands.ts'
import type { ListClientApi } from './queries.ts'

interface DecodedPending {
  readonly id: CommandId
  readonly session: string
  readonly seq: number
  readonly command: Command
  readonly pending: PendingCommand
}

/** In the order of submission. Commands of a newer build that this one cannot read are left out. */
export function pendingCommands(client: Pick<ListClientApi, 'replica' | 'proposals'>): readonly DecodedPending[] {
  return client.proposals.pending().flatMap((pending) => {
    const command = client.replica.readOwn(pending.bytes)
    const { session, seq } = pending
    return command === null ? [] : [{ id: commandId(session, seq), session, seq, command, pending }]
  })
}
