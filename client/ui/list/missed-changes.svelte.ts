/**
 * Collects other users' changes made while this tab was hidden or disconnected for over a minute. Each changed item
 * stays marked until it has been visible for a while, and one line summarizes the changes.
 */
import type { ActivityEntry, ItemId, Millis, PersonId, View } from '../../view.ts'
import { read, write } from '../../storage/web-storage.ts'

const AWAY_MS = 60_000
/** Changes that arrive within this time after the tab returns count as missed. */
const CATCH_UP_MS = 3_000
const SEEN_KEY_PREFIX = 'flotilla-seen:'
/** How long a change must be on screen to count as seen. */
export const SEEN_MS = 10_000

export class MissedChanges {
  /** The last change of each item. */
  changed = $state.raw<ReadonlyMap<ItemId, ActivityEntry>>(new Map())
  /** All changes since `since`, oldest first. */
  activity = $state.raw<readonly ActivityEntry[]>([])
  since: Millis = 0
  readonly #key: string
  /** The number of the newest change that was processed. Null before the first. */
  #lastNumber: number | null = null
  /** When this tab was last both visible and connected. Null while it is not away. */
  #awaySince: Millis | null
  #backAt: Millis | null = null
  #recordedAt: Millis = 0
  #me: PersonId | null = null

  constructor(list: string) {
    this.#key = SEEN_KEY_PREFIX + list
    const seen = Number(read('localStorage', this.#key) ?? 0)
    this.#awaySince = seen > 0 ? seen : null
  }

  receive({ list, clusterView, activity, me }: View, now = Date.now()): void {
    this.#me = me.id
    if (this.changed.size > 0 && 'items' in list) this.#prune(new Set(list.items.map(({ id }) => id)))
    else if (this.activity.length > 0 && now - this.#recordedAt > SEEN_MS) this.activity = []
    if (this.#backAt !== null && now - this.#backAt > CATCH_UP_MS) this.#awaySince = null
    const isHere =
      document.visibilityState === 'visible' && (clusterView.health === 'healthy' || clusterView.health === 'alone')
    if (!isHere) {
      this.#awaySince ??= now
      this.#backAt = null
    } else if (this.#awaySince !== null) this.#backAt ??= now
    const newest = activity.at(-1)?.number ?? this.#lastNumber ?? 0
    const lastNumber = this.#lastNumber ?? 0
    this.#lastNumber = Math.max(newest, lastNumber)
    if (this.#awaySince !== null && now - this.#awaySince >= AWAY_MS) {
      this.#record(
        activity.filter(({ number }) => number > lastNumber),
        this.#awaySince,
      )
    }
  }

  /** Unmarks a change that the user has seen. The summary line disappears with the last mark. */
  seen(item: ItemId): void {
    this.#setChanged(new Map([...this.changed].filter(([id]) => id !== item)))
  }

  /** Removes all marks. */
  forget(): void {
    this.#setChanged(new Map())
  }

  /** Drops the marks of deleted items, which have no row in which to be seen. */
  #prune(items: ReadonlySet<ItemId>): void {
    const remaining = [...this.changed].filter(([id]) => items.has(id))
    if (remaining.length < this.changed.size) this.#setChanged(new Map(remaining))
  }

  #setChanged(changed: ReadonlyMap<ItemId, ActivityEntry>): void {
    this.changed = changed
    if (changed.size === 0) this.activity = []
  }

  /** Call when the page is hidden. Stores when the user last saw the list. */
  leave(now = Date.now()): void {
    // If the tab was already disconnected, store that earlier time: the user has seen no changes since.
    write('localStorage', this.#key, String(this.#awaySince ?? now))
    this.#awaySince ??= now
    this.#backAt = null
  }

  #record(all: readonly ActivityEntry[], left: Millis): void {
    const activity = all.filter(({ by }) => by?.id !== this.#me)
    if (activity.length === 0) return
    if (this.activity.length === 0) this.since = left
    this.#recordedAt = Date.now()
    this.activity = [...this.activity, ...activity]
    this.changed = new Map([
      ...this.changed,
      ...activity.flatMap((one) => (one.item === null || one.did === 'deleted' ? [] : [[one.item, one] as const])),
    ])
  }
}
