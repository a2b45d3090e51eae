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
  readonly #added = new Map<ItemId, Minutes>()
  /** The events by serial number, in log order. */
  readonly #events = new Map<number, HistoryEvent>()
  #next = 0
  /** The serial numbers of each item's events. */
  readonly #ofItem = new Map<ItemId, number[]>()
  /** Per event kind: the used budget, and the serial number from which to search for the oldest event. */
  readonly #used = { text: 0, other: 0 }
  readonly #from = { text: 0, other: 0 }
  /** Items that lost events to eviction. */
  readonly #incomplete = new Set<ItemId>()

  /** When an item was added. Null if unknown. */
  addedAt(item: ItemId): Minutes | null {
    return this.#added.get(item) ?? null
  }

  /** What happened to an item, the oldest first. */
  of(item: ItemId): readonly HistoryEvent[] {
    return (this.#ofItem.get(item) ?? []).map((n) => this.#events.get(n)!)
  }

  /** The oldest text that an edit replaced. Null if none is known. */
  firstText(item: ItemId): string | null {
    return this.of(item).find(({ was }) => was !== null)?.was ?? null
  }

  /** When the newest change was made. Null if unknown. */
  get lastAt(): Minutes | null {
    const times = [...this.#added.values(), ...[...this.#events.values()].flatMap(({ at }) => at ?? [])]
    return times.length === 0 ? null : times.reduce((one, other) => Math.max(one, other))
  }

  /** When this command added or changed the item. Null if unknown. */
  timeOf(by: CommandId, item: ItemId): Minutes | null {
    return by === item ? this.addedAt(item) : (this.of(item).findLast((event) => event.by === by)?.at ?? null)
  }

  /** True if the item's history is complete since it was added. */
  isWhole(item: ItemId): boolean {
    return this.#added.has(item) && !this.#incomplete.has(item)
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
    if (at !== null) this.#added.set(item, at)
  }

  /** Records the event, if any, by which command `by` turned `before` into `now`. */
  change(before: ItemState, now: ItemState, by: CommandId, at: Minutes | null): void {
    const did = eventBetween(before, now)
    if (did === null) return
    const event: HistoryEvent = { item: now.item.id, did, by, at, was: did === 'edited' ? before.item.text : null }
    const begun = did === 'edited' ? this.#coalescedWith(event) : null
    this.#remember(begun === null ? event : { ...event, was: this.#drop(begun).was })
    // Texts have their own budget. Otherwise unticking a long list would evict them all.
    while (this.#used.text > LIMITS.pastText) this.#evictOldest('text')
    while (this.#used.other > LIMITS.historyEvents) this.#evictOldest('other')
  }

  /** Drops the history of an item that the list no longer has. */
  forget(item: ItemId): void {
    this.#added.delete(item)
    this.#incomplete.delete(item)
    for (const n of this.#ofItem.get(item) ?? []) this.#drop(n)
  }

  /** The serial number of the edit with which this one is coalesced, or null. */
  #coalescedWith({ item, by, at }: HistoryEvent): number | null {
    const n = this.#ofItem.get(item)?.findLast((one) => this.#events.get(one)!.was !== null)
    const last = n === undefined ? null : this.#events.get(n)!
    if (
      n === undefined ||
      last === null ||
      last.at === null ||
      at === null ||
      Math.abs(at - last.at) > COALESCE_WITHIN
    ) {
      return null
    }
    return sessionOf(last.by)?.[0] === sessionOf(by)?.[0] ? n : null
  }

  #remember(event: HistoryEvent): void {
    const n = this.#next++
    this.#events.set(n, event)
    const others = this.#ofItem.get(event.item)
    if (others === undefined) this.#ofItem.set(event.item, [n])
    else others.push(n)
    this.#used[kindOf(event)] += costOf(event)
  }

  #drop(n: number): HistoryEvent {
    const event = this.#events.get(n)!
    this.#events.delete(n)
    const rest = this.#ofItem.get(event.item)!.filter((one) => one !== n)
    if (rest.length > 0) this.#ofItem.set(event.item, rest)
    else this.#ofItem.delete(event.item)
    this.#used[kindOf(event)] -= costOf(event)
    return event
  }

  #evictOldest(kind: EventKind): void {
    const isOfKind = (event: HistoryEvent | undefined): boolean => event !== undefined && kindOf(event) === kind
    while (!isOfKind(this.#events.get(this.#from[kind]))) this.#from[kind] += 1
    this.#incomplete.add(this.#drop(this.#from[kind]).item)
  }

  /** `items` are all of the list's item ids in order, including deleted ones. Null if the history is empty. */
  snapshot(items: readonly ItemId[]): HistorySnapshot | null {
    if (this.#added.size === 0 && this.#events.size === 0 && this.#incomplete.size === 0) return null
    const places = new Map(items.map((id, at) => [id, at]))
    const sessions = new Map<string, number>()
    const numberOf = (session: string): number => {
      if (!sessions.has(session)) sessions.set(session, sessions.size)
      return sessions.get(session)!
    }
    const [sinceItem, sinceEvent] = [new DeltaCoder(), new DeltaCoder()]
    const added = items.map((id) => sinceItem.to(this.addedAt(id)))
    const incomplete = items.flatMap((id, place) => (this.#incomplete.has(id) ? place : []))
    const deeds = [...this.#events.values()].map(({ item, did, by, at, was }): EventRecord => {
      const [session, seq] = sessionOf(by)!
      const record = [places.get(item)!, EVENT_TYPES.indexOf(did), numberOf(session), seq, sinceEvent.to(at)] as const
      return was === null ? record : [...record, was]
    })
    return { added, sessions: [...sessions.keys()], deeds, incomplete }
  }

  /** Null if the value is not a valid history snapshot for these items. */
  static restore(value: unknown, items: readonly ItemId[]): ListHistory | null {
    if (!isFields(value)) return null
    const { added, sessions, deeds, incomplete } = value
    if (!Array.isArray(added) || added.length !== items.length || !Array.isArray(incomplete)) return null
    if (!Array.isArray(sessions) || !sessions.every(isId) || !Array.isArray(deeds)) return null
    const past = new ListHistory()
    for (const place of incomplete) {
      if (!isCount(place) || place >= items.length) return null
      past.#incomplete.add(items[place]!)
    }
    const [sinceItem, sinceEvent] = [new DeltaCoder(), new DeltaCoder()]
    for (const [place, step] of added.entries()) {
      const at = sinceItem.from(step)
      if (at === undefined) return null
      past.add(items[place]!, at)
    }
    for (const record of deeds) {
      const event = readEvent(record, items, sessions, sinceEvent)
      if (event === null) return null
      past.#remember(event)
    }
    return past.#used.text <= LIMITS.pastText && past.#used.other <= LIMITS.historyEvents ? past : null
  }
}

const kindOf = ({ was }: HistoryEvent): EventKind => (was === null ? 'other' : 'text')
const costOf = ({ was }: HistoryEvent): number => (was === null ? 1 : was.length + TEXT_COST)

function eventBetween(before: ItemState, now: ItemState): HistoryEvent['did'] | null {
  if (before.deleted !== now.deleted) return now.deleted ? 'deleted' : 'restored'
  if (before.item.text !== now.item.text) return 'edited'
  if (before.item.done !== now.item.done) return now.item.done ? 'finished' : 'reopened'
  if (before.item.holder !== now.item.holder) return now.item.holder === undefined ? 'returned' : 'took'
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
  since: DeltaCoder,
): HistoryEvent | null {
  if (!Array.isArray(record)) return null
  const [place, did, session, seq, step, was = null] = record as readonly unknown[]
  const at = since.from(step)
  if (!isCount(place) || !isCount(did) || !isCount(session) || !isCount(seq) || at === undefined) return null
  const [item, event, by] = [items[place], EVENT_TYPES[did], sessions[session]]
  const isText = isUnicodeText(was) && was.length <= LIMITS.itemText
  if (item === undefined || event === undefined || by === undefined || (event === 'edited' ? !isText : was !== null)) {
    return null
  }
  return { item, did: event, by: commandId(by, seq), at, was: was as string | null }
}

/** Delta-encodes times, which makes most of them small. */
class DeltaCoder {
  #last: Minutes = 0

  to(at: Minutes | null): number | null {
    if (at === null) return null
    const step = at - this.#last
    this.#last = at
    return step
  }

  /** Decodes a delta. Undefined if it is invalid. */
  from(step: unknown): Minutes | null | undefined {
    if (step === null) return null
    const at = Number.isSafeInteger(step) ? this.#last + (step as number) : -1
    if (!isCount(at)) return undefined
    this.#last = at
    return at
  }
}
