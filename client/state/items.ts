/** The items as the page renders them: agreed, pending or refused. Unchanged items keep their object identity. */
import type { StoredIn } from '../../shared/list-client/queries.ts'
import type { Index } from '../../shared/raft/types.ts'
import { majorityOf } from '../../shared/raft/quorum.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import type { Item as ListItem } from '../../shared/list/list.ts'
import type { OptimisticList } from '../../shared/list/optimistic.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId } from '../../shared/list/commands.ts'
import type { Holder, Item, ItemId, Person, ItemStatus, Stored } from '../view.ts'

const AGREED: ItemStatus = { is: 'agreed' }

export interface OwnEdit {
  readonly item: ItemId
  readonly pending: PendingCommand
}

/** An item that was refused. It is still shown with the typed text, directly after `after`. */
export interface RefusedItem {
  readonly item: Item
  readonly after: ItemId | null
}

/** Resolves a take to its holder. `version` changes whenever a holder may render differently. */
interface Holders {
  readonly version: number
  holderBy(take: CommandId): Holder
}

export class Items {
  readonly #holders: Holders
  readonly #agreed = new WeakMap<ListItem, Item>()
  readonly #withOther = new WeakMap<Item, Item>()
  #pending = new Map<ItemId, Item>()
  /** The log index of each item's last change, for changes applied while the page was open. */
  readonly #changedAt = new Map<ItemId, Index>()
  /** Items that are not in `#changedAt` last changed at or before this index. */
  #replayed: Index
  #cache: { readonly of: readonly ListItem[]; readonly version: number; readonly items: readonly Item[] } | null = null

  /** `replayed`: the index up to which the log was applied before this object was created. */
  constructor(replayed: Index, holders: Holders) {
    this.#replayed = replayed
    this.#holders = holders
  }

  /** Resets the indexes after a cluster switch. The new log is applied up to `replayed`. */
  handleClusterSwitch(replayed: Index): void {
    this.#replayed = replayed
    this.#changedAt.clear()
  }

  /** Records the log index of an agreed change to an item. */
  recordChange(item: ItemId, index: Index): void {
    this.#changedAt.set(item, index)
  }

  /** A lower bound on the number of voters that store the item's last change. Null while the voters' progress is unknown. */
  stored(item: ItemId, log: StoredIn | null): Stored | null {
    if (log === null || log.upTo.length === 0) return null
    const index = this.#changedAt.get(item) ?? this.#replayed
    return { storedIn: votersWith(log, index), of: log.upTo.length }
  }

  build(overlay: OptimisticList, edits: readonly OwnEdit[], log: StoredIn | null, refused: readonly RefusedItem[]): readonly Item[] {
    // Usually nothing is pending. The same array is then returned, so that no rows are compared.
    const isAllAgreed = edits.length === 0 && refused.length === 0
    const { version } = this.#holders
    if (isAllAgreed && this.#cache?.of === overlay.items && this.#cache.version === version) return this.#cache.items
    const statuses = pendingStatuses(edits, log)
    const asked = new Set(edits.map(({ pending: { session, seq } }) => commandId(session, seq)))
    const pending = new Map<ItemId, Item>()
    const items = overlay.items.map((item) => {
      const standing = statuses.get(item.id)
      if (standing === undefined) return this.#agreedItem(item)
      const built = this.#pendingItem(this.#pending.get(item.id), item, standing, asked)
      pending.set(item.id, built)
      return built
    })
    this.#pending = pending
    if (isAllAgreed) this.#cache = { of: overlay.items, version, items }
    return withRefused(items, refused)
  }

  /** Attaches the user's overwritten texts to their items, as `other`. Unchanged items keep their object identity. */
  withOthers(
    items: readonly Item[],
    others: ReadonlyMap<ItemId, { readonly text: string; readonly session: string }>,
    personOf: (session: string) => Person | null,
  ): readonly Item[] {
    if (others.size === 0) return items
    return items.map((item) => {
      const other = others.get(item.id)
      if (other === undefined || other.text === item.text || item.standing.is === 'refused') return item
      const by = personOf(other.session)
      const before = this.#withOther.get(item)
      if (before?.other?.text === other.text && before.other.by?.name === by?.name) return before
      const built: Item = { ...item, other: { text: other.text, by } }
      this.#withOther.set(item, built)
      return built
    })
  }

  #agreedItem(item: ListItem): Item {
    const known = this.#agreed.get(item)
    const holder = item.holder === undefined ? undefined : this.#holders.holderBy(item.holder)
    if (known !== undefined && known.holder === holder) return known
    const { id, text, revision, done } = item
    const built = { id, text, revision, done, standing: AGREED, ...(holder !== undefined && { holder }) }
    this.#agreed.set(item, built)
    return built
  }

  /** Builds a pending item, reusing `before` if it is equal. `asked` holds the ids of commands that are not yet agreed. */
  #pendingItem(before: Item | undefined, item: ListItem, standing: ItemStatus, asked: ReadonlySet<CommandId>): Item {
    const { id, text, revision, done, holder: take } = item
    const holder = take === undefined ? {} : { holder: { ...this.#holders.holderBy(take), asked: asked.has(take) } }
    const built = { id, text, revision, done, standing, ...holder }
    return before !== undefined && JSON.stringify(before) === JSON.stringify(built) ? before : built
  }
}

/** The item that a command is about. Null for the list's name. */
export function subjectOf(command: Command, id: string): ItemId | null {
  if (command.type === 'add') return id
  return 'id' in command ? command.id : null
}

/** The status of each item with pending edits: since when it is pending, and how many voters store its newest edit. */
function pendingStatuses(edits: readonly OwnEdit[], log: StoredIn | null): ReadonlyMap<ItemId, ItemStatus> {
  const statuses = new Map<ItemId, ItemStatus>()
  if (edits.length === 0) return statuses
  const of = log?.voters ?? 1
  const places = log?.places()
  for (const { item, pending } of edits) {
    const index = places?.get(commandId(pending.session, pending.seq))
    // The edit is in no log yet, so it is stored only in this tab's outbox.
    const storedIn = log === null || index === undefined ? 1 : Math.max(votersWith(log, index), 1)
    const before = statuses.get(item)
    const since = before?.is === 'pending' ? before.since : pending.since
    statuses.set(item, { is: 'pending', since, storedIn, needed: majorityOf(of), of })
  }
  return statuses
}

const votersWith = ({ upTo }: StoredIn, index: Index): number => upTo.filter((stored) => stored >= index).length

/** The same items, with the refused texts at their places. */
export function withRefused<T extends Pick<Item, 'id'>>(
  items: readonly (T | Item)[],
  refused: readonly RefusedItem[],
): readonly (T | Item)[] {
  return refused.reduce((all, { item, after }) => insert(all, item, after), items)
}

function insert<T extends Pick<Item, 'id'>>(items: readonly T[], item: T, after: ItemId | null): readonly T[] {
  const rest = items.filter(({ id }) => id !== item.id)
  const at = after === null ? 0 : rest.findIndex(({ id }) => id === after) + 1
  return after !== null && at === 0 ? [...rest, item] : [...rest.slice(0, at), item, ...rest.slice(at)]
}
