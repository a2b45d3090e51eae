/**
 * The markers of replaced links that a signaling server holds (G26). Anyone can invent links and replace them, so each
 * marker counts against its source, and a full store evicts from the source that has most.
 */
import { idOfMarker, type LinkMarker } from './wire/link-marker.ts'

interface MarkerLimits {
  readonly total: number
  readonly perSource: number
}

const MARKER_LIMITS: MarkerLimits = { total: 20_000, perSource: 1_000 }

export interface StoredMarker {
  readonly marker: LinkMarker
  /** Who published it, usually an IP address. */
  readonly source: string
  /** When it was last published, in wall time, to within a day. */
  readonly at: number
}

const DAY_MS = 24 * 60 * 60 * 1_000
/** Markers that nobody has published for this long are deleted once a limit is reached. */
const STALE_MS = 90 * DAY_MS

export class MarkerStore {
  readonly #limits: MarkerLimits
  readonly #now: () => number
  readonly #markers = new Map<string, StoredMarker>()
  /** Each source's marker ids, oldest first. */
  readonly #idsBySource = new Map<string, readonly string[]>()
  /** At index n, the sources with n + 1 markers, least recently changed first. The last set is never empty. */
  readonly #sourcesByCount: Set<string>[] = []
  readonly #watchers = new Map<string, Set<(marker: LinkMarker) => void>>()
  readonly #listeners: ((stored: StoredMarker) => void)[] = []
  readonly #arrivalListeners = new Set<(id: string) => void>()
  #sweptAt = -Infinity

  /** `now` returns wall time in milliseconds. */
  constructor(now: () => number, limits = MARKER_LIMITS) {
    this.#now = now
    this.#limits = limits
  }

  get all(): readonly StoredMarker[] {
    return [...this.#markers.values()]
  }

  get(id: string): LinkMarker | undefined {
    return this.#markers.get(id)?.marker
  }

  /** Calls `found` when the marker arrives, even if there is no space for it, until the returned function is called. */
  watch(id: string, found: (marker: LinkMarker) => void): () => void {
    const watchers = this.#watchers.get(id) ?? new Set()
    this.#watchers.set(id, watchers.add(found))
    return () => {
      if (watchers.delete(found) && watchers.size === 0) this.#watchers.delete(id)
    }
  }

  /** Like `watch`, for all markers. */
  onArrived(listener: (id: string) => void): () => void {
    this.#arrivalListeners.add(listener)
    return () => void this.#arrivalListeners.delete(listener)
  }

  /** Calls `listener` whenever a marker is stored or renewed. */
  onStored(listener: (stored: StoredMarker) => void): void {
    this.#listeners.push(listener)
  }

  /** A link's first marker stays, because any marker with its key ends it. */
  add(marker: LinkMarker, source: string, at = this.#now()): void {
    const id = idOfMarker(marker)
    if (id === '') return
    const known = this.#markers.get(id)
    if (known === undefined) {
      this.#insert(id, { marker, source, at })
      this.#enforceLimits(source)
      for (const found of this.#watchers.get(id) ?? []) found(marker)
      for (const listener of this.#arrivalListeners) listener(id)
    } else this.#renew(id, known, source, at)
    const stored = this.#markers.get(id)
    if (stored !== undefined && stored !== known) for (const listener of this.#listeners) listener(stored)
  }

  /**
   * The marker moves to a source where it is safer. Otherwise a flooder could publish it first, to have it evicted with
   * its junk.
   */
  #renew(id: string, known: StoredMarker, source: string, at: number): void {
    if (this.#idsOf(source).length < this.#idsOf(known.source).indexOf(id)) {
      this.#delete(id)
      this.#insert(id, { ...known, source, at: Math.max(at, known.at) })
    } else if (at - known.at >= DAY_MS) {
      this.#markers.set(id, { ...known, at })
      this.#setIds(known.source, this.#idsOf(known.source))
    }
  }

  /** Evicts a source's newest marker, so that a flood does not even displace earlier markers from its own address. */
  #enforceLimits(source: string): void {
    const surplus = (): string | undefined => {
      if (this.#idsOf(source).length <= this.#limits.perSource && this.#markers.size <= this.#limits.total) {
        return undefined
      }
      const [largest = source] = this.#sourcesByCount.at(-1) ?? []
      return this.#idsOf(largest).at(-1)
    }
    if (surplus() !== undefined) this.#deleteStale()
    const id = surplus()
    if (id !== undefined) this.#delete(id)
  }

  #deleteStale(): void {
    const now = this.#now()
    if (now - this.#sweptAt < DAY_MS) return
    this.#sweptAt = now
    for (const [id, { at }] of this.#markers) if (now - at >= STALE_MS) this.#delete(id)
  }

  #insert(id: string, stored: StoredMarker): void {
    this.#markers.set(id, stored)
    this.#setIds(stored.source, [...this.#idsOf(stored.source), id])
  }

  #delete(id: string): void {
    const stored = this.#markers.get(id)
    if (stored === undefined) return
    this.#markers.delete(id)
    const others = this.#idsOf(stored.source).filter((one) => one !== id)
    this.#setIds(stored.source, others)
  }

  #idsOf(source: string): readonly string[] {
    return this.#idsBySource.get(source) ?? []
  }

  #setIds(source: string, ids: readonly string[]): void {
    const byCount = this.#sourcesByCount
    byCount[this.#idsOf(source).length - 1]?.delete(source)
    if (ids.length === 0) this.#idsBySource.delete(source)
    else {
      this.#idsBySource.set(source, ids)
      byCount[ids.length - 1] = (byCount[ids.length - 1] ?? new Set()).add(source)
    }
    while (byCount.at(-1)?.size === 0) byCount.pop()
  }
}
