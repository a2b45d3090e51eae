/**
 * Renders rows incrementally. When hundreds arrive at once, the first screenful renders immediately. The rest render when they near the
 * viewport, or in batches while the browser is idle. Until then, gap placeholders stand in for them.
 */
import type { ItemId } from '../../view.ts'

/**
 * Above this many rows, rendering is incremental and the browser lays out only rows near the viewport. Every other row, including those in
 * gaps, counts as one line high.
 */
export const MANY = 300
/** The minimum height of a row, in px. */
const ROW_MIN = 24
/** Rows per batch: few enough not to delay other work noticeably. */
const BATCH_SIZE = 120
/** If the browser is never idle, a batch renders this often, in ms. */
const BATCH_INTERVAL_MS = 100
/** For this many ms after a burst of new rows, only visible ones render, which leaves the CPU to replication. */
const BURST_MS = 500

interface RowEntry {
  readonly id: ItemId
}

/** A run of consecutive rows that are not rendered yet. */
export interface Gap {
  /** Item ids never begin with a space. */
  readonly id: ` gap ${number}`
  readonly missing: readonly ItemId[]
}

export class GradualRows {
  /** Incremented to render more rows when the list itself has not changed. */
  #batches = $state(0)
  #entries: readonly RowEntry[] = []
  /** Rows that are not rendered yet. */
  readonly #deferred = new Set<ItemId>()
  #deferredAt = -Infinity
  /** In list order. */
  #gaps: readonly Gap[] = []

  /**
   * The entries and gaps to render, or the same array if there are no gaps. The row `needed` is always rendered. Call it from a $derived: a
   * row counts as new if the previous call did not have it.
   */
  rows<E extends RowEntry>(entries: readonly E[], needed: ItemId | null): readonly (E | Gap)[] {
    void this.#batches
    const coming = entries.length - this.#entries.length
    if (coming > MANY || (entries.length > MANY && coming > screenful())) this.#defer(entries)
    this.#entries = entries
    if (needed !== null) this.#deferred.delete(needed)
    const rows = this.#deferred.size === 0 ? [] : withGaps(entries, this.#deferred)
    this.#gaps = rows.filter((row) => isGap(row))
    if (this.#gaps.length > 0) return rows
    this.#deferred.clear()
    return entries
  }

  /** Renders batches until no gaps remain. Returns a function that cancels it. */
  renderInBatches(list: HTMLElement): () => void {
    const next = (): void => {
      const isBurst = performance.now() - this.#deferredAt < BURST_MS
      if (!this.renderVisible(list) && !isBurst) this.#render(this.#gaps[0]?.missing.slice(0, BATCH_SIZE) ?? [])
      cancel = isBurst ? later(next, BURST_MS) : whenIdle(next)
    }
    let cancel = whenIdle(next)
    return () => cancel()
  }

  /**
   * Renders the visible rows, plus two screens above and below. Returns false if they are already rendered. Browsers lay out rows at that
   * distance, so rendering one later would shift the visible rows.
   */
  renderVisible(list: HTMLElement): boolean {
    const [from, to] = [-2 * window.innerHeight, 3 * window.innerHeight]
    const places = [...list.children].filter((part) => part.hasAttribute('data-gap'))
    for (const [at, { missing }] of this.#gaps.entries()) {
      const { top, bottom, height } = places[at]!.getBoundingClientRect()
      if (bottom <= from || top >= to) continue
      const rowAt = (y: number): number => Math.floor(((y - top) / height) * missing.length)
      this.#render(missing.slice(Math.max(rowAt(from), 0), rowAt(to) + 1))
      return true
    }
    return false
  }

  renderAll(): void {
    this.#render([...this.#deferred])
  }

  /** Defers all new rows beyond the first screenful. */
  #defer(entries: readonly RowEntry[]): void {
    const before = new Set(this.#entries.map(({ id }) => id))
    let left = screenful() - before.size
    for (const { id } of entries) if (!before.has(id) && left-- <= 0) this.#deferred.add(id)
    this.#deferredAt = performance.now()
  }

  #render(ids: readonly ItemId[]): void {
    if (ids.length === 0) return
    for (const id of ids) this.#deferred.delete(id)
    this.#batches++
  }
}

export function isGap(part: object): part is Gap {
  return 'missing' in part
}

function withGaps<E extends RowEntry>(entries: readonly E[], deferred: ReadonlySet<ItemId>): readonly (E | Gap)[] {
  const rows: (E | Gap)[] = []
  let missing: ItemId[] = []
  let gaps = 0
  const close = (): void => {
    if (missing.length === 0) return
    const gap: Gap = { id: ` gap ${gaps++}`, missing }
    rows.push(gap)
    missing = []
  }
  for (const entry of entries) {
    if (deferred.has(entry.id)) missing.push(entry.id)
    else {
      close()
      rows.push(entry)
    }
  }
  close()
  return rows
}

/** Safari does not have requestIdleCallback. */
function whenIdle(work: () => void): () => void {
  if ('requestIdleCallback' in window) {
    const request = requestIdleCallback(work, { timeout: BATCH_INTERVAL_MS })
    return () => cancelIdleCallback(request)
  }
  return later(work, BATCH_INTERVAL_MS / 4)
}

function later(work: () => void, delay: number): () => void {
  const timer = setTimeout(work, delay)
  return () => clearTimeout(timer)
}

/** The most rows that fit on the screen. */
function screenful(): number {
  return Math.ceil(window.innerHeight / ROW_MIN)
}
