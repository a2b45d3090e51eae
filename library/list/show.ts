/** Reads a list for a script. */
import { agreedReplica, downloadList } from '../../client/network/peek-list.ts'
import { storeKeyOf } from '../../shared/keeper/encrypted/keys.ts'
import { decodeLog } from '../../shared/keeper/encrypted/records.ts'
import type { ListReplica } from '../../shared/list-client/list-replica.ts'
import type { ItemId } from '../../shared/list/commands.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { addressOf, withoutSecret, type ListOnServer } from './address.ts'
import { ScriptError, within } from './errors.ts'
import { visitList } from './visit.ts'

interface ShownList {
  readonly name: string
  readonly items: readonly {
    readonly id: ItemId
    readonly text: string
    readonly done: boolean
    /** The text of the heading above it. */
    readonly section: string | null
  }[]
}

/** Includes everything that was agreed before the call. `list` is a link, or a file with one. */
export async function show(list: string, deadline: AbortSignal): Promise<ShownList> {
  const address = await within(deadline, addressOf(list))
  const replica =
    (await within(deadline, peek(address))) ??
    (await visitList(address, deadline, async ({ client }) => client.replica))
  const { name, items: rows } = replica.agreed.view()
  let section: string | null = null
  const items = rows.flatMap(({ id, done, heading, ...row }) => {
    const text = withoutSecret(row.text, address)
    if (heading) section = text
    return heading ? [] : { id, text, done, section }
  })
  return { name: withoutSecret(name, address), items }
}

/** A visit would write to an encrypted log, and dashboards poll all day. Null if only a visit can tell what is agreed. */
async function peek({ server, secret }: ListOnServer): Promise<ListReplica | null> {
  const { room } = keysOf(secret)
  const bytes = await downloadList(server, { room, secret })
  if (bytes === 'no-reply') throw new ScriptError('unreachable', 'it refuses or closes the socket')
  if (bytes === 'not-stored') throw new ScriptError('storage')
  if (bytes === 'too-fast') throw new ScriptError('server-limit')
  if (typeof bytes === 'string') return null
  const key = storeKeyOf(secret)
  const log = decodeLog(key, bytes)
  if (typeof log === 'string') throw new ScriptError(log)
  const replica = await agreedReplica(key, log, room)
  if (replica?.link.replacedBy !== undefined) throw new ScriptError('replaced')
  return replica
}
