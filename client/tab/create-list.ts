/** Creates a list, for "New list" and "Import" on the front page. No other code creates one (K4). */
import type { Result, SaveError } from '../../shared/host/ports.ts'
import { storeFirstNode } from '../../shared/supervisor/create-node.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { LEVELS } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, ItemId } from '../../shared/list/commands.ts'
import { createListNode } from '../../shared/list-client/create-list.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createPracticeSecret, createSecret } from '../../shared/wire/share-link.ts'
import { bytesOf } from './encode-command.ts'
import { requestPersistenceUnlessPrompted } from './persistent-storage.ts'

interface FirstItem {
  readonly text: string
  readonly done: boolean
  readonly heading?: true
}

/**
 * Returns the new list's secret, only after the list is durable. A guest has no storage, so it cannot create a list.
 */
export async function createList(
  browser: SupervisorPorts,
  name: string,
  isPractice: boolean,
  items: readonly FirstItem[] = [],
): Promise<Result<string, SaveError | { readonly type: 'guest' }>> {
  const { disk, registry, locks, randomId, clock, remembered } = browser
  if (locks === null) return { ok: false, error: { type: 'guest' } }
  const secret = (isPractice ? createPracticeSecret : createSecret)(crypto.getRandomValues(new Uint8Array(16)))
  const { room } = keysOf(secret)
  const session = randomId()
  const itemCount = items.filter(({ heading }) => heading !== true).length
  const level = LEVELS.max
  const created = await storeFirstNode({ ...browser, room }, { cluster: randomId() }, (identity) =>
    createListNode(disk, identity, name, session, commandsFor(items, session, level), level),
  )
  if (created?.ok !== true) return created ?? { ok: false, error: { type: 'guest' } }
  const now = clock.wall()
  await registry.putList({
    room,
    secret,
    name,
    visitedAt: now,
    items: itemCount,
    pending: 0,
    agreedAt: now,
    onlyHere: true,
  })
  if (items.length > 0) requestPersistenceUnlessPrompted()
  remembered.set(room, created.value)
  return { ok: true, value: secret }
}

/**
 * The commands that add a new list's items. Their sequence numbers start at 2, after the command that names the list.
 */
function commandsFor(items: readonly FirstItem[], session: string, level: number): readonly Uint8Array[] {
  const commands: Command[] = []
  let after: ItemId | null = null
  for (const { text, done, heading } of items) {
    commands.push({ type: 'add', after, text, ...(heading && { heading }) })
    after = commandId(session, commands.length + 1)
    if (done && heading !== true) commands.push({ type: 'check', id: after, done })
  }
  return commands.map((command) => bytesOf(command, level))
}
