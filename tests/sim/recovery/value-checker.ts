/**
 * Values that one command sets as a whole: whether an item is done, is there, or is somebody's, and the list's name. Each must be as a
 * command left it that nobody has changed since, as far as its writer could see.
 */
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { COMMANDS, sessionOf } from '../../../shared/list/commands.ts'
import type { Command, CommandId, ItemId, Settable } from '../../../shared/list/commands.ts'

type Value = string | boolean | null

interface Setting {
  readonly id: CommandId
  readonly page: string
  readonly value: Value
  /** The earlier settings that the writer saw. */
  readonly over: ReadonlySet<CommandId>
}

/** Who gave a command: the page, and the list as it showed it. */
export interface Writer {
  readonly page: string
  readonly replica: ListReplica
}

type Single = Exclude<Settable, 'text' | 'place'>

const BEFORE: { readonly [what in Exclude<Single, 'name'>]: Value } = { done: false, presence: true, holder: null }

export class Values {
  readonly #settings = new Map<string, Setting[]>()

  given(id: CommandId, command: Command, { page, replica }: Writer): void {
    const what = COMMANDS[command.type].sets
    if (what === null || what === 'text' || what === 'place') return
    const place = placeOf(what, 'id' in command ? command.id : '')
    const before = this.#settings.get(place) ?? []
    const isSeen = (one: Setting): boolean => one.page === page || hasSeen(replica, one.id)
    const over = new Set(before.filter(isSeen).map((one) => one.id))
    this.#settings.set(place, [...before, { id, page, value: valueOf(id, command), over }])
  }

  /** `isSure`: the command took effect, and the list must have it. `isListed`: somebody is asked about this item, or about the name. */
  problemWith(replica: ListReplica, isSure: (id: CommandId) => boolean, isListed: (item: ItemId | null) => boolean): string | null {
    const { agreed } = replica
    for (let slot = agreed.order.first; slot !== null; slot = slot.next) {
      const { id, done, holder = null } = slot.item
      if (isListed(id)) continue
      const now = slot.deleted ? { presence: false } : { done, presence: true, holder }
      for (const [what, value] of Object.entries(now)) {
        const before = BEFORE[what as keyof typeof BEFORE]
        const problem = this.#problemAt(placeOf(what as Single, id), value, value === before, replica, isSure)
        if (problem !== null) return problem
      }
    }
    return isListed(null) ? null : this.#problemAt(placeOf('name', ''), agreed.name, agreed.name === 'the list', replica, isSure)
  }

  #problemAt(place: string, value: Value, isFirst: boolean, replica: ListReplica, isSure: (id: CommandId) => boolean): string | null {
    const all = this.#settings.get(place) ?? []
    const sure = all.filter(({ id }) => isSure(id))
    const isCurrent = ({ id }: Setting): boolean => hasSeen(replica, id) && !sure.some(({ over }) => over.has(id))
    if ((isFirst && sure.length === 0) || all.some((one) => one.value === value && isCurrent(one))) return null
    return `${place} is ${String(value)}, after ${sure.map((one) => `${one.id} (${String(one.value)})`).join(', ')}`
  }
}

const placeOf = (what: Single, item: ItemId): string => `${what} of ${item || 'the list'}`

function hasSeen(replica: ListReplica, id: CommandId): boolean {
  const [session, seq] = sessionOf(id)!
  return replica.lastSeq(session) >= seq || replica.isExpired(session)
}

function valueOf(id: CommandId, command: Command): Value {
  switch (command.type) {
    case 'check':
      return command.done
    case 'delete':
    case 'restore':
      return command.type === 'restore'
    case 'take':
      return command.taken ? (command.back?.to ?? id) : null
    case 'rename':
      return command.name
    case 'add':
    case 'edit':
    case 'move':
    case 'skip':
      return null
  }
}
