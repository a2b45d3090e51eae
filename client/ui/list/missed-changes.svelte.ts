/**
 * What others did while nobody looked at this tab, or while it was disconnected, for more than a minute. Each such item is marked until
 * it has been visible for a while. One line sums the changes up.
 */
import type { ActivityEntry, ItemId, Millis, PersonId, View } from '../../view.ts'
import { read, write } from '../../storage/web-storage.ts'

const AWAY_MS = 60_000
/** Changes that arrive within this time after the return were made before it. */
const CATCH_UP_MS = 3_000
const SEEN = 'flotilla-seen:'
/** After this long on the screen, a change counts as seen. */
export const SEEN_MS = 10_000

export class Meanwhile {
  /** The last change of each item. */
  changed = $state.raw<ReadonlyMap<ItemId, ActivityEntry>>(new Map())
  /** All changes since `since`, oldest first. */
  news = $state.raw<readonly ActivityEntry[]>([])
  since: Millis = 0
  readonly #key: string
  /** The number of the newest change that was processed. Null before the first. */
  #heard: number | null = null
  /** When somebody last looked at this tab while it was connected. Null if nobody was away. */
  #left: Millis | null
  #backAt: Millis | null = null
  #tookAt: Millis = 0
  #me: PersonId | null = null

  constructor(list: string) {
    this.#key = SEEN + list
    const seen = Number(read('localStorage', this.#key) ?? 0)
    this.#left = seen > 0 ? seen : null
  }

  receive({ list, fleet, news, me }: View, now = Date.now()): void {
    this.#me = me.id
    if (this.changed.size > 0 && 'items' in list) this.#prune(new Set(list.items.map(({ id }) => id)))
    else if (this.news.length > 0 && now - this.#tookAt > SEEN_MS) this.news = []
    if (this.#backAt !== null && now - this.#backAt > CATCH_UP_MS) this.#left = null
    const isHere = document.visibilityState === 'visible' && (fleet.mood === 'agree' || fleet.mood === 'alone')
    if (!isHere) {
      this.#left ??= now
      this.#backAt = null
    } else if (this.#left !== null) this.#backAt ??= now
    const newest = news.at(-1)?.number ?? this.#heard ?? 0
    const heard = this.#heard ?? 0
    this.#heard = Math.max(newest, heard)
    if (this.#left !== null && now - this.#left >= AWAY_MS)
      this.#take(
        news.filter(({ number }) => number > heard),
        this.#left,
      )
  }

  /** The user has seen the change. The line disappears with the last one. */
  seen(item: ItemId): void {
    this.#keep(new Map([...this.changed].filter(([id]) => id !== item)))
  }

  /** Removes all marks. */
  forget(): void {
    this.#keep(new Map())
  }

  /** Deleted items have no row. */
  #prune(items: ReadonlySet<ItemId>): void {
    const there = [...this.changed].filter(([id]) => items.has(id))
    if (there.length < this.changed.size) this.#keep(new Map(there))
  }

  #keep(changed: ReadonlyMap<ItemId, ActivityEntry>): void {
    this.changed = changed
    if (changed.size === 0) this.news = []
  }

  /** The page is hidden. */
  leave(now = Date.now()): void {
    // Somebody who was disconnected has not seen what others did since then.
    write('localStorage', this.#key, String(this.#left ?? now))
    this.#left ??= now
    this.#backAt = null
  }

  #take(all: readonly ActivityEntry[], left: Millis): void {
    const news = all.filter(({ by }) => by?.id !== this.#me)
    if (news.length === 0) return
    if (this.news.length === 0) this.since = left
    this.#tookAt = Date.now()
    this.news = [...this.news, ...news]
    this.changed = new Map([
      ...this.changed,
      ...news.flatMap((one) => (one.item === null || one.did === 'deleted' ? [] : [[one.item, one] as const])),
    ])
  }
}

/** Scrolls to the next change that is not visible. If there is none, removes the line. */
export function lookAtChanged(meanwhile: Meanwhile): void {
  const rows = [...meanwhile.changed.keys()].flatMap((id) => document.querySelector(`[data-item="${CSS.escape(id)}"]`) ?? [])
  const byPlace = rows.map((row) => ({ row, top: row.getBoundingClientRect().top })).toSorted((a, b) => a.top - b.top)
  const next = byPlace.find(({ top }) => top > window.innerHeight) ?? byPlace.find(({ top }) => top < 0)
  if (next === undefined) meanwhile.forget()
  else next.row.scrollIntoView({ block: 'center' })
}
