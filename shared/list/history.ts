/**
 * What happened to the items of a list: who did what, when, and which texts were replaced. All machines that applied the same log remember
 * the same, and forget the oldest first. Moves are not remembered.
 */
import { LIMITS } from '../limits.ts'
import { commandId, sessionOf } from './commands.ts'
import type { CommandId, ItemId, Minutes } from './commands.ts'
import type { Item } from './order.ts'
import { isCount, isFields, isId, isWellFormed } from './parse.ts'

/** In the order of their numbers in a snapshot. New ones come last. */
const DEEDS = ['edited', 'finished', 'reopened', 'deleted', 'restored', 'took', 'returned'] as const

export interface HistoryEvent {
  readonly item: ItemId
  readonly did: (typeof DEEDS)[number]
  readonly by: CommandId
  /** Null if unknown. */
  readonly at: Minutes | null
  /** The text that an edit replaced. Null for all other deeds. */
  readonly was: string | null
}

/** What can change about an item, apart from its place. */
export interface SeenItem {
  readonly item: Item
  readonly deleted: boolean
}

/** Edits of one text by one page count as one if no more time than this is between them. */
const PAUSE: Minutes = 1
/** What a replaced text costs besides its length, so that the number of short texts is limited, too. */
const TEXT_COST = 16

type DeedKind = 'text' | 'other'

export class ListHistory {
  readonly #added = new Map<ItemId, Minutes>()
  /** By number, in the order of the log. */
  readonly #deeds = new Map<number, HistoryEvent>()
  #next = 0
  /** The numbers of the deeds of each item. */
  readonly #ofItem = new Map<ItemId, number[]>()
  /** How much room is in use, and from which number on to look for the oldest deed. */
  readonly #used = { text: 0, other: 0 }
  readonly #from = { text: 0, other: 0 }
  /** Items of which something was forgotten for lack of room. */
  readonly #incomplete = new Set<ItemId>()

  /** When an item was added. Null if unknown. */
  addedAt(item: ItemId): Minutes | null {
    return this.#added.get(item) ?? null
  }

  /** What happened to an item, the oldest first. */
  of(item: ItemId): readonly HistoryEvent[] {
    return (this.#ofItem.get(item) ?? []).map((n) => this.#deeds.get(n)!)
  }

  /** The oldest text that an edit replaced. Null if none is known. */
  firstText(item: ItemId): string | null {
    return this.of(item).find(({ was }) => was !== null)?.was ?? null
  }

  /** When the newest change was made. Null if unknown. */
  get lastAt(): Minutes | null {
    const times = [...this.#added.values(), ...[...this.#deeds.values()].flatMap(({ at }) => at ?? [])]
    return times.length === 0 ? null : times.reduce((one, other) => Math.max(one, other))
  }

  /** When this command added or changed the item. Null if unknown. */
  timeOf(by: CommandId, item: ItemId): Minutes | null {
    return by === item ? this.addedAt(item) : (this.of(item).findLast((deed) => deed.by === by)?.at ?? null)
  }

  /** True if nothing that happened to the item since it was added was forgotten. */
  isWhole(item: ItemId): boolean {
    return this.#added.has(item) && !this.#incomplete.has(item)
  }

  add(item: ItemId, at: Minutes | null): void {
    if (at !== null) this.#added.set(item, at)
  }

  /** Command `by` changed an item. */
  change(before: SeenItem, now: SeenItem, by: CommandId, at: Minutes | null): void {
    const did = deedBetween(before, now)
    if (did === null) return
    const deed: HistoryEvent = { item: now.item.id, did, by, at, was: did === 'edited' ? before.item.text : null }
    const begun = did === 'edited' ? this.#begunBy(deed) : null
    this.#remember(begun === null ? deed : { ...deed, was: this.#drop(begun).was })
    // Texts have room of their own. Otherwise, whoever unticks a long list would make everybody forget them.
    while (this.#used.text > LIMITS.pastText) this.#forgetFirst('text')
    while (this.#used.other > LIMITS.pastDeeds) this.#forgetFirst('other')
  }

  /** The list no longer has this item. */
  forget(item: ItemId): void {
    this.#added.delete(item)
    this.#incomplete.delete(item)
    for (const n of this.#ofItem.get(item) ?? []) this.#drop(n)
  }

  /** The number of the edit that this one continues. */
  #begunBy({ item, by, at }: HistoryEvent): number | null {
    const n = this.#ofItem.get(item)?.findLast((one) => this.#deeds.get(one)!.was !== null)
    const last = n === undefined ? null : this.#deeds.get(n)!
    if (n === undefined || last === null || last.at === null || at === null || Math.abs(at - last.at) > PAUSE) return null
    return sessionOf(last.by)?.[0] === sessionOf(by)?.[0] ? n : null
  }

  #remember(deed: HistoryEvent): void {
    const n = this.#next++
    this.#deeds.set(n, deed)
    const others = this.#ofItem.get(deed.item)
    if (others === undefined) this.#ofItem.set(deed.item, [n])
    else others.push(n)
    this.#used[kindOf(deed)] += costOf(deed)
  }

  #drop(n: number): HistoryEvent {
    const deed = this.#deeds.get(n)!
    this.#deeds.delete(n)
    const rest = this.#ofItem.get(deed.item)!.filter((one) => one !== n)
    if (rest.length > 0) this.#ofItem.set(deed.item, rest)
    else this.#ofItem.delete(deed.item)
    this.#used[kindOf(deed)] -= costOf(deed)
    return deed
  }

  #forgetFirst(kind: DeedKind): void {
    const isMeant = (deed: HistoryEvent | undefined): boolean => deed !== undefined && kindOf(deed) === kind
    while (!isMeant(this.#deeds.get(this.#from[kind]))) this.#from[kind] += 1
    this.#incomplete.add(this.#drop(this.#from[kind]).item)
  }

  /** `items`: all that the list remembers, in order. Null if there is nothing to tell. */
  snapshot(items: readonly ItemId[]): PastSnapshot | null {
    if (this.#added.size === 0 && this.#deeds.size === 0 && this.#incomplete.size === 0) return null
    const places = new Map(items.map((id, at) => [id, at]))
    const sessions = new Map<string, number>()
    const numberOf = (session: string): number => {
      if (!sessions.has(session)) sessions.set(session, sessions.size)
      return sessions.get(session)!
    }
    const [sinceItem, sinceDeed] = [new Steps(), new Steps()]
    const added = items.map((id) => sinceItem.to(this.addedAt(id)))
    const incomplete = items.flatMap((id, place) => (this.#incomplete.has(id) ? place : []))
    const deeds = [...this.#deeds.values()].map(({ item, did, by, at, was }): DeedRecord => {
      const [session, seq] = sessionOf(by)!
      const record = [places.get(item)!, DEEDS.indexOf(did), numberOf(session), seq, sinceDeed.to(at)] as const
      return was === null ? record : [...record, was]
    })
    return { added, sessions: [...sessions.keys()], deeds, incomplete }
  }

  /** Null if the value is not a past of these items. */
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
    const [sinceItem, sinceDeed] = [new Steps(), new Steps()]
    for (const [place, step] of added.entries()) {
      const at = sinceItem.from(step)
      if (at === undefined) return null
      past.add(items[place]!, at)
    }
    for (const record of deeds) {
      const deed = readDeed(record, items, sessions, sinceDeed)
      if (deed === null) return null
      past.#remember(deed)
    }
    return past.#used.text <= LIMITS.pastText && past.#used.other <= LIMITS.pastDeeds ? past : null
  }
}

const kindOf = ({ was }: HistoryEvent): DeedKind => (was === null ? 'other' : 'text')
const costOf = ({ was }: HistoryEvent): number => (was === null ? 1 : was.length + TEXT_COST)

function deedBetween(before: SeenItem, now: SeenItem): HistoryEvent['did'] | null {
  if (before.deleted !== now.deleted) return now.deleted ? 'deleted' : 'restored'
  if (before.item.text !== now.item.text) return 'edited'
  if (before.item.done !== now.item.done) return now.item.done ? 'finished' : 'reopened'
  if (before.item.holder !== now.item.holder) return now.item.holder === undefined ? 'returned' : 'took'
  return null
}

export interface PastSnapshot {
  /** When each item was added, in the order of the list, as the difference from the one before. Null if unknown. */
  readonly added: readonly (Minutes | null)[]
  /** The sessions of those who did something. */
  readonly sessions: readonly string[]
  readonly deeds: readonly DeedRecord[]
  /** The places of items of which something was forgotten. */
  readonly incomplete: readonly number[]
}

/** The places of item, deed and session; seq; the difference from the time before; and the text that an edit replaced. */
type DeedRecord =
  | readonly [item: number, did: number, session: number, seq: number, at: Minutes | null]
  | readonly [item: number, did: number, session: number, seq: number, at: Minutes | null, was: string]

function readDeed(record: unknown, items: readonly ItemId[], sessions: readonly string[], since: Steps): HistoryEvent | null {
  if (!Array.isArray(record)) return null
  const [place, did, session, seq, step, was = null] = record as readonly unknown[]
  const at = since.from(step)
  if (!isCount(place) || !isCount(did) || !isCount(session) || !isCount(seq) || at === undefined) return null
  const [item, deed, by] = [items[place], DEEDS[did], sessions[session]]
  const isText = isWellFormed(was) && was.length <= LIMITS.itemText
  if (item === undefined || deed === undefined || by === undefined || (deed === 'edited' ? !isText : was !== null)) return null
  return { item, did: deed, by: commandId(by, seq), at, was: was as string | null }
}

/** Times as differences from the one before. Most are short then. */
class Steps {
  #last: Minutes = 0

  to(at: Minutes | null): number | null {
    if (at === null) return null
    const step = at - this.#last
    this.#last = at
    return step
  }

  /** Undefined if this is no such difference. */
  from(step: unknown): Minutes | null | undefined {
    if (step === null) return null
    const at = Number.isSafeInteger(step) ? this.#last + (step as number) : -1
    if (!isCount(at)) return undefined
    this.#last = at
    return at
  }
}
