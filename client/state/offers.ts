/**
 * Offers: the user's texts, list names and deletes that were refused because the value had changed (C39). They stay in
 * localStorage until the user decides, and all tabs of the browser share them. Their number has no limit, because each
 * may be the only copy of what the user wrote.
 */
import type { AppliedCommand } from '../../shared/list-client/applied-reporter.ts'
import { ownerSession, type Command, type ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { visibleItem } from '../../shared/list/optimistic.ts'
import { changedBy } from '../../shared/list/order.ts'
import type { Index } from '../../shared/raft/types.ts'
import { NAME } from '../view.ts'
import { BufferedValue } from './buffered-value.ts'

const KEY = 'flotilla:replaced:'

/** What a command makes of an item, or of the list's name. */
export interface Version {
  /** `NAME` for the name. */
  readonly item: ItemId
  /** Null if the item is deleted. */
  readonly text: string | null
}

export interface OfferedVersion extends Version {
  /** The session of the change that came first. Empty if unknown. */
  readonly session: string
  /** For a delete: the offered text that it has replaced, which an undo of the delete offers again. */
  readonly earlierText?: string
}

/** The stored format. */
interface StoredOffers {
  /** The log index at which the newest offer was made. Commands up to it are older, so they end no offer. */
  readonly index: Index
  readonly words: readonly OfferedVersion[]
}

export class Offers {
  readonly #stored: BufferedValue<StoredOffers>

  /** `room` is the list's room id. With null, nothing is persisted. */
  constructor(room: string | null) {
    this.#stored = new BufferedValue(room === null ? null : KEY + room, fromStored, (stored) => stored)
  }

  /** At most one for each value, the oldest first. */
  get all(): readonly OfferedVersion[] {
    return this.#stored.value.words
  }

  /** True if some offers would be lost with this page, because localStorage is full or blocked. */
  get isUnsaved(): boolean {
    return this.#stored.isUnsaved && this.all.length > 0
  }

  /** Replaces the earlier offers for these values. The log is applied up to `index`. */
  add(offers: readonly OfferedVersion[], index: Index): void {
    const items = new Set(offers.map(({ item }) => item))
    this.#stored.update((stored) => ({
      index: Math.max(stored.index, index),
      words: [...without(stored.words, items), ...offers],
    }))
  }

  /** Adds dismissed offers again, except where a newer one has taken their place. */
  restore(offers: readonly OfferedVersion[], index: Index): void {
    this.add(without(offers, new Set(this.all.map(({ item }) => item))), index)
  }

  delete(...ids: readonly ItemId[]): void {
    const items = new Set(ids)
    if (!this.all.some(({ item }) => items.has(item))) return
    this.#stored.update(({ index, words }) => ({ index, words: without(words, items) }))
  }

  /** An offer ends once anybody writes its version. */
  handleApplied({ command, result, index }: AppliedCommand): void {
    const written = result.ok ? versionOf(command) : null
    if (written === null || index <= this.#stored.value.index) return
    if (this.all.some(({ item, text }) => item === written.item && text === written.text)) this.delete(written.item)
  }

  /** The new cluster's log has other indexes, and is applied up to `index`. */
  handleClusterSwitch(index: Index): void {
    this.#stored.update(({ words }) => ({ index, words }))
  }

  /** Moves all offers to the list that continues this one. */
  moveTo(other: Offers): void {
    const { all } = this
    if (all.length === 0) return
    // Deleted first, so that a nearly full storage has room for the copy.
    this.#stored.update(({ index }) => ({ index, words: [] }))
    other.add(all, 0)
  }
}

/** Null for a command that sets neither a text nor the name, and deletes nothing. */
export function versionOf(command: Command): Version | null {
  if (command.type === 'rename') return { item: NAME, text: command.name }
  if (command.type === 'edit') return { item: command.id, text: command.text }
  return command.type === 'delete' ? { item: command.id, text: null } : null
}

/** The name, or the text of an item. Null if the item is deleted. */
export function textIn(list: List, item: ItemId): string | null {
  return item === NAME ? list.name : (visibleItem(list, item)?.text ?? null)
}

/** The offer of a version that lost to the value in `list`. */
export function offerOf(version: Version, list: List): OfferedVersion {
  const slot = list.order.find(version.item)
  const by = slot === null ? (list.nameWentBackBy ?? list.namedBy) : changedBy(slot, 'text')
  return { ...version, session: by === null ? '' : ownerSession(by) }
}

/** The offer for a deleted item is hidden until the item is restored. */
export function isShownIn(list: List, { item, text }: Version): boolean {
  const current = textIn(list, item)
  return current !== null && current !== text
}

const without = (offers: readonly OfferedVersion[], items: ReadonlySet<ItemId>): readonly OfferedVersion[] =>
  offers.filter(({ item }) => !items.has(item))

function fromStored(stored: unknown): StoredOffers {
  const { index, words } = (stored ?? {}) as Record<string, unknown>
  if (typeof index !== 'number' || !Array.isArray(words)) return { index: 0, words: [] }
  return { index, words: words.filter(isOffer) }
}

function isOffer(one: Partial<OfferedVersion> | null): one is OfferedVersion {
  const isText = typeof one?.text === 'string' || one?.text === null
  return isText && typeof one.item === 'string' && typeof one.session === 'string'
}
