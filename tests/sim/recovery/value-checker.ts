/**
 * Checks the values that a command sets as a whole: whether an item is done, whether it exists, who holds it, and the
 * list's name. Each final value must come from a command that no agreed command knowingly overwrote.
 */
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { COMMANDS, sessionOf } from '../../../shared/list/commands.ts'
import type { Command, CommandId, ItemId, Settable } from '../../../shared/list/commands.ts'
import { personOf } from '../../../shared/replica/session-name.ts'

type Value = string | boolean | null

interface ValueWrite {
  readonly id: CommandId
  readonly page: string
  readonly value: Value
  /** The earlier writes of this value that the writer had seen. */
  readonly over: ReadonlySet<CommandId>
}

/** The origin of a command: its page, and that page's replica. */
export interface Writer {
  readonly page: string
  readonly replica: ListReplica
}

type Single = Exclude<Settable, 'text' | 'place' | 'order'>

const INITIAL: { readonly [what in Exclude<Single, 'name'>]: Value } = { done: false, presence: true, holder: null }

/** Open, done and heading are one value. */
const HEADING = 'heading'

export class ValueChecker {
  readonly #writes = new Map<string, ValueWrite[]>()
  /** The items that were added as headings. */
  readonly #headings = new Set<ItemId>()
  /** The items for which a conversion was submitted. It drops a take. */
  readonly #converted = new Set<ItemId>()

  given(id: CommandId, command: Command, { page, replica }: Writer): void {
    const what = COMMANDS[command.type].sets
    if (command.type === 'add' && command.heading) this.#headings.add(id)
    if (command.type === 'convert') this.#converted.add(command.id)
    if (what === null || what === 'text' || what === 'place' || what === 'order') return
    const place = placeOf(what, 'id' in command ? command.id : '')
    const before = this.#writes.get(place) ?? []
    const isSeen = (one: ValueWrite): boolean => one.page === page || hasSeen(replica, one.id)
    const over = new Set(before.filter(isSeen).map((one) => one.id))
    this.#writes.set(place, [...before, { id, page, value: valueOf(id, command), over }])
  }

  applied(id: CommandId, command: Command): void {
    if (command.type === 'take' && command.taken) this.#recordRetake(id, command.id)
  }

  /** A page repeats its user's lost take under a new id (`lostTakes`). */
  #recordRetake(id: CommandId, item: ItemId): void {
    const writes = this.#writes.get(placeOf('holder', item)) ?? []
    if (writes.some((one) => one.id === id)) return
    const lost = writes.findLast((one) => one.value !== null && authorOf(one.id) === authorOf(id))
    if (lost !== undefined) writes.push({ ...lost, id, value: id })
  }

  /**
   * Describes the first wrong value, or returns null. `isSure`: the command took effect, and the list must have it.
   * `isListed`: a conflict covers this item, or the name if null.
   */
  problemWith(
    replica: ListReplica,
    isSure: (id: CommandId) => boolean,
    isListed: (item: ItemId | null) => boolean,
  ): string | null {
    const { agreed } = replica
    for (let slot = agreed.order.first; slot !== null; slot = slot.next) {
      const { id, done, heading, holder = null } = slot.item
      if (isListed(id)) continue
      const now = slot.deleted ? { presence: false } : { done: heading ? HEADING : done, presence: true, holder }
      for (const [what, value] of Object.entries(now)) {
        if (what === 'holder' && value === null && this.#converted.has(id)) continue
        const before = what === 'done' && this.#headings.has(id) ? HEADING : INITIAL[what as keyof typeof INITIAL]
        const problem = this.#problemAt(placeOf(what as Single, id), value, value === before, replica, isSure)
        if (problem !== null) return problem
      }
    }
    return isListed(null)
      ? null
      : this.#problemAt(placeOf('name', ''), agreed.name, agreed.name === 'the list', replica, isSure)
  }

  #problemAt(
    place: string,
    value: Value,
    isFirst: boolean,
    replica: ListReplica,
    isSure: (id: CommandId) => boolean,
  ): string | null {
    const all = this.#writes.get(place) ?? []
    const sure = all.filter(({ id }) => isSure(id))
    const isCurrent = ({ id }: ValueWrite): boolean => hasSeen(replica, id) && !sure.some(({ over }) => over.has(id))
    if ((isFirst && sure.length === 0) || all.some((one) => one.value === value && isCurrent(one))) return null
    return `${place} is ${String(value)}, after ${sure.map((one) => `${one.id} (${String(one.value)})`).join(', ')}`
  }
}

const authorOf = (id: CommandId): string => personOf(sessionOf(id)![0])

const placeOf = (what: Single, item: ItemId): string => `${what} of ${item || 'the list'}`

function hasSeen(replica: ListReplica, id: CommandId): boolean {
  const [session, seq] = sessionOf(id)!
  return replica.lastSeq(session) >= seq || replica.isExpired(session)
}

function valueOf(id: CommandId, command: Command): Value {
  switch (command.type) {
    case 'check':
      return command.done
    case 'convert':
      return command.heading ? HEADING : command.wasDone === true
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
    case 'sort':
    case 'clear':
    case 'skip':
      return null
  }
}
