/**
 * The history of a list's items: who did what, when, and which texts were replaced. It is replicated state, so all
 * replicas retain the same events and evict the oldest first. Moves are not recorded.
 */
import { LIMITS } from '../limits.ts'
import { commandId, sessionOf } from './commands.ts'
import type { CommandId, ItemId, Minutes } from './commands.ts'
import type { Item } from './order.ts'
import { isCount, isFields, isId, isUnicodeText } from './parse.ts'

/** Snapshots store indexes into this array, so only append to it. */
const EVENT_TYPES = ['edited', 'finished', 'reopened', 'deleted', 'restored', 'took', 'returned'] as const

export interface HistoryEvent {
  readonly item: ItemId
  readonly did: (typeof EVENT_TYPES)[number]
  readonly by: CommandId
  /** Null if unknown. */
  readonly at: Minutes | null
  /** The text that an edit replaced. Null for all other events. */
  readonly was: string | null
}

/** What can change about an item, apart from its place. */
export interface ItemState {
  readonly item: Item
  readonly deleted: boolean
}

/** Edits of one text by one session are coalesced if they are at most this far apart. */
const COALESCE_WITHIN: Minutes = 1
/** A fixed cost added to each replaced text's length, so that the number of short texts is limited too. */
const TEXT_COST = 16

type EventKind = 'text' | 'other'

export class ListHistory {
  readonly #addedAt = new Map<ItemId, Minutes>()
  /** The events by serial number, in log order. */
  readonly #events = new Map<number, HistoryEvent>()
  #nextSerial = 0
  /** The serial numbers of each item's events. */
  readonly #serialsByItem = new Map<ItemId, number[]>()
  /** Per event kind: the used budget, and the serial number from which to search for the oldest event. */
  readonly #usedBudget = { text: 0, other: 0 }
  readonly #evictFrom = { text: 0, other: 0 }
  /** Items that lost events to eviction. */
  readonly #incomplete = new Set<ItemId>()

  /** When an item was added. Null if unknown. */
  addedAt(item: ItemId): Minutes | null {
    return this.#addedAt.get(item) ?? null
  }

  /** What happened to an item, the oldest first. */
  of(item: ItemId): readonly HistoryEvent[] {
    return (this.#serialsByItem.get(item) ?? []).map((serial) => this.#events.get(serial)!)
  }

  /** The oldest text that an edit replaced. Null if none is known. */
  firstText(item: ItemId): string | null {
    return this.of(item).find(({ was }) => was !== null)?.was ?? null
  }

  /** When the newest change was made. Null if unknown. */
  get lastAt(): Minutes | null {
    const times = [...this.#addedAt.values(), ...[...this.#events.values()].flatMap(({ at }) => at ?? [])]
    return times.length === 0 ? null : times.reduce((a, b) => Math.max(a, b))
  }

  /** When this command added or changed the item. Null if unknown. */
  timeOf(by: CommandId, item: ItemId): Minutes | null {
    return by === item ? this.addedAt(item) : (this.of(item).findLast((event) => event.by === by)?.at ?? null)
  }

  /** True if the item's history is complete since it was added. */
  isWhole(item: ItemId): boolean {
    return this.#addedAt.has(item) && !this.#incomplete.has(item)
  }

  hasEvicted(item: ItemId): boolean {
    return this.#incomplete.has(item)
  }

  /**
   * True if `firstText` is the text with which the item was added. An item without a time may be older than the
   * history, so its edits are counted.
   */
  hasAllTexts({ id, revision }: Item): boolean {
    return this.isWhole(id) || this.of(id).filter(({ was }) => was !== null).length === revision - 1
  }

  add(item: ItemId, at: Minutes | null): void {
    if (at !== null) this.#addedAt.set(item, at)
  }

  /** Records the event, if any, by which command `by` turned `before` into `after`. */
  change(before: ItemState, after: ItemState, by: CommandId, at: Minutes | null): void {
    const eventType = eventBetween(before, after)
    if (eventType === null) return
    const event: HistoryEvent = {
      item: after.item.id,
      did: eventType,
      by,
      at,
      was: eventType === 'edited' ? before.item.text : null,
    }
    const coalescedSerial = eventType === 'edited' ? this.#coalescedWith(event) : null
    this.#append(coalescedSerial === null ? event : { ...event, was: this.#drop(coalescedSerial).was })
    // Texts have their own budget. Otherwise unticking a long list would evict them all.
    while (this.#usedBudget.text > LIMITS.pastText) this.#evictOldest('text')
    while (this.#usedBudget.other > LIMITS.historyEvents) this.#evictOldest('other')
  }

  /** Drops the history of an item that the list no longer has. */
  forget(item: ItemId): void {
    this.#addedAt.delete(item)
    this.#incomplete.delete(item)
    for (const serial of this.#serialsByItem.get(item) ?? []) this.#drop(serial)
  }

  /** The serial number of the edit with which this one is coalesced, or null. */
  #coalescedWith({ item, by, at }: HistoryEvent): number | null {
    const serial = this.#serialsByItem.get(item)?.findLast((other) => this.#events.get(other)!.was !== null)
    const last = serial === undefined ? null : this.#events.get(serial)!
    if (
      serial === undefined ||
      last === null ||
      last.at === null ||
      at === null ||
      Math.abs(at - last.at) > COALESCE_WITHIN
    ) {
      return null
    }
    return sessionOf(last.by)?.[0] === sessionOf(by)?.[0] ? serial : null
  }

  #append(event: HistoryEvent): void {
    const serial = this.#nextSerial++
    this.#events.set(serial, event)
    const serials = this.#serialsByItem.get(event.item)
    if (serials === undefined) this.#serialsByItem.set(event.item, [serial])
    else serials.push(serial)
    this.#usedBudget[kindOf(event)] += costOf(event)
  }

  #drop(serial: number): HistoryEvent {
    const event = this.#events.get(serial)!
    this.#events.delete(serial)
    const rest = this.#serialsByItem.get(event.item)!.filter((other) => other !== serial)
    if (rest.length > 0) this.#serialsByItem.set(event.item, rest)
    else this.#serialsByItem.delete(event.item)
    this.#usedBudget[kindOf(event)] -= costOf(event)
    return event
  }

  #evictOldest(kind: EventKind): void {
    const isOfKind = (event: HistoryEvent | undefined): boolean => event !== undefined && kindOf(event) === kind
    while (!isOfKind(this.#events.get(this.#evictFrom[kind]))) this.#evictFrom[kind] += 1
    this.#incomplete.add(this.#drop(this.#evictFrom[kind]).item)
  }

  /** `items` are all of the list's item ids in order, including deleted ones. Null if the history is empty. */
  snapshot(items: readonly ItemId[]): HistorySnapshot | null {
    if (this.#addedAt.size === 0 && this.#events.size === 0 && this.#incomplete.size === 0) return null
    const positions = new Map(items.map((id, at) => [id, at]))
    const sessions = new Map<string, number>()
    const numberOf = (session: string): number => {
      if (!sessions.has(session)) sessions.set(session, sessions.size)
      return sessions.get(session)!
    }
    const [itemTimes, eventTimes] = [new DeltaCoder(), new DeltaCoder()]
    const added = items.map((id) => itemTimes.to(this.addedAt(id)))
    const incomplete = items.flatMap((id, position) => (this.#incomplete.has(id) ? position : []))
    const events = [...this.#events.values()].map(({ item, did, by, at, was }): EventRecord => {
      const [session, seq] = sessionOf(by)!
      const record = [
        positions.get(item)!,
        EVENT_TYPES.indexOf(did),
        numberOf(session),
        seq,
        eventTimes.to(at),
      ] as const
      return was === null ? record : [...record, was]
    })
    return { added, sessions: [...sessions.keys()], deeds: events, incomplete }
  }

  /** Null if the value is not a valid history snapshot for these items. */
  static restore(value: unknown, items: readonly ItemId[]): ListHistory | null {
    if (!isFields(value)) return null
    const { added, sessions, deeds: events, incomplete } = value
    if (!Array.isArray(added) || added.length !== items.length || !Array.isArray(incomplete)) return null
    if (!Array.isArray(sessions) || !sessions.every(isId) || !Array.isArray(events)) return null
    const history = new ListHistory()
    for (const position of incomplete) {
      if (!isCount(position) || position >= items.length) return null
      history.#incomplete.add(items[position]!)
    }
    const [itemTimes, eventTimes] = [new DeltaCoder(), new DeltaCoder()]
    for (const [position, delta] of added.entries()) {
      const at = itemTimes.from(delta)
      if (at === undefined) return null
      history.add(items[position]!, at)
    }
    for (const record of events) {
      const event = readEvent(record, items, sessions, eventTimes)
      if (event === null) return null
      history.#append(event)
    }
    return history.#usedBudget.text <= LIMITS.pastText && history.#usedBudget.other <= LIMITS.historyEvents
      ? history
      : null
  }
}

const kindOf = ({ was }: HistoryEvent): EventKind => (was === null ? 'other' : 'text')
const costOf = ({ was }: HistoryEvent): number => (was === null ? 1 : was.length + TEXT_COST)

function eventBetween(before: ItemState, after: ItemState): HistoryEvent['did'] | null {
  if (before.deleted !== after.deleted) return after.deleted ? 'deleted' : 'restored'
  if (before.item.text !== after.item.text) return 'edited'
  if (before.item.done !== after.item.done) return after.item.done ? 'finished' : 'reopened'
  if (before.item.holder !== after.item.holder) return after.item.holder === undefined ? 'returned' : 'took'
  return null
}

export interface HistorySnapshot {
  /** When each item was added, in the order of the list, as the difference from the one before. Null if unknown. */
  readonly added: readonly (Minutes | null)[]
  /** The session names to which the event records refer by index. */
  readonly sessions: readonly string[]
  readonly deeds: readonly EventRecord[]
  /** The positions of the items that lost events to eviction. */
  readonly incomplete: readonly number[]
}

/**
 * An event in a snapshot: the indexes of item, event type and session; the seq; the time as a delta from the previous
 * event; and the text that an edit replaced.
 */
type EventRecord =
  | readonly [item: number, did: number, session: number, seq: number, at: Minutes | null]
  | readonly [item: number, did: number, session: number, seq: number, at: Minutes | null, was: string]

function readEvent(
  record: unknown,
  items: readonly ItemId[],
  sessions: readonly string[],
  eventTimes: DeltaCoder,
): HistoryEvent | null {
  if (!Array.isArray(record)) return null
  const [position, type, sessionIndex, seq, delta, was = null] = record as readonly unknown[]
  const at = eventTimes.from(delta)
  if (!isCount(position) || !isCount(type) || !isCount(sessionIndex) || !isCount(seq) || at === undefined) return null
  const [item, eventType, session] = [items[position], EVENT_TYPES[type], sessions[sessionIndex]]
  const isText = isUnicodeText(was) && was.length <= LIMITS.itemText
  if (
    item === undefined ||
    eventType === undefined ||
    session === undefined ||
    (eventType === 'edited' ? !isText : was !== null)
  ) {
    return null
  }
  return { item, did: eventType, by: commandId(session, seq), at, was: was as string | null }
}

/** Delta-encodes times, which makes most of them small. */
class DeltaCoder {
  #last: Minutes = 0

  to(at: Minutes | null): number | null {
    if (at === null) return null
    const delta = at - this.#last
    this.#last = at
    return delta
  }

  /** Decodes a delta. Undefined if it is invalid. */
  from(delta: unknown): Minutes | null | undefined {
    if (delta === null) return null
    const at = Number.isSafeInteger(delta) ? this.#last + (delta as number) : -1
    if (!isCount(at)) return undefined
    this.#last = at
    return at
  }
}
