/**
 * Decides which rows are drawn. If hundreds arrive at once, the first ones are drawn immediately. The others follow where the user looks,
 * and in pieces while the browser is idle. Until then, gaps take their places.
 */
import type { ItemId } from '../../view.ts'

/**
 * With more rows than this, they are drawn in pieces. The browser then lays out only those near the screen; each of the others counts as
 * one line high, and so do the rows of a gap.
 */
export const MANY = 300
/** The least height of a row, in px. */
const ROW_MIN = 24
/** How many rows are drawn at a time: few enough that other work is not delayed noticeably. */
const PIECE = 120
/** If the browser is never idle, a piece is drawn this often, in ms. */
const PIECE_EVERY = 100
/** While many rows keep arriving, only visible ones are drawn, so that agreement has the processor. In ms. */
const POURING = 500

interface RowEntry {
  readonly id: ItemId
}

/** Neighbouring rows that are not drawn yet. */
export interface Gap {
  /** Item ids never begin with a space. */
  readonly id: ` gap ${number}`
  readonly missing: readonly ItemId[]
}

export class GradualRows {
  /** Increased to draw more rows although the list did not change. */
  #pieces = $state(0)
  #entries: readonly RowEntry[] = []
  /** Rows that are not drawn yet. */
  readonly #owed = new Set<ItemId>()
  #owedAt = -Infinity
  /** In the order of the list. */
  #gaps: readonly Gap[] = []

  /**
   * The entries to draw; the same array if none is missing. `needed` is always drawn. Use it in a $derived. Rows are new if the previous
   * call did not have them.
   */
  rows<E extends RowEntry>(entries: readonly E[], needed: ItemId | null): readonly (E | Gap)[] {
    void this.#pieces
    const coming = entries.length - this.#entries.length
    if (coming > MANY || (entries.length > MANY && coming > screenful())) this.#owe(entries)
    this.#entries = entries
    if (needed !== null) this.#owed.delete(needed)
    const rows = this.#owed.size === 0 ? [] : withGaps(entries, this.#owed)
    this.#gaps = rows.filter((row) => isGap(row))
    if (this.#gaps.length > 0) return rows
    this.#owed.clear()
    return entries
  }

  /** Continues until all rows are drawn. Returns a function that stops it. */
  inPieces(list: HTMLElement): () => void {
    const next = (): void => {
      const isPouring = performance.now() - this.#owedAt < POURING
      if (!this.inSight(list) && !isPouring) this.#draw(this.#gaps[0]?.missing.slice(0, PIECE) ?? [])
      cancel = isPouring ? later(next, POURING) : whenIdle(next)
    }
    let cancel = whenIdle(next)
    return () => cancel()
  }

  /**
   * Draws the rows that the user sees, and two screens above and below. Returns false if they are drawn already. Browsers lay out rows at
   * that distance, so one that is drawn later would move the visible ones.
   */
  inSight(list: HTMLElement): boolean {
    const [from, to] = [-2 * window.innerHeight, 3 * window.innerHeight]
    const places = [...list.children].filter((part) => part.hasAttribute('data-gap'))
    for (const [at, { missing }] of this.#gaps.entries()) {
      const { top, bottom, height } = places[at]!.getBoundingClientRect()
      if (bottom <= from || top >= to) continue
      const rowAt = (y: number): number => Math.floor(((y - top) / height) * missing.length)
      this.#draw(missing.slice(Math.max(rowAt(from), 0), rowAt(to) + 1))
      return true
    }
    return false
  }

  all(): void {
    this.#draw([...this.#owed])
  }

  /** Of new rows, the first ones are drawn at once, until there are as many as a screen may show. */
  #owe(entries: readonly RowEntry[]): void {
    const before = new Set(this.#entries.map(({ id }) => id))
    let left = screenful() - before.size
    for (const { id } of entries) if (!before.has(id) && left-- <= 0) this.#owed.add(id)
    this.#owedAt = performance.now()
  }

  #draw(ids: readonly ItemId[]): void {
    if (ids.length === 0) return
    for (const id of ids) this.#owed.delete(id)
    this.#pieces++
  }
}

export function isGap(part: object): part is Gap {
  return 'missing' in part
}

function withGaps<E extends RowEntry>(entries: readonly E[], owed: ReadonlySet<ItemId>): readonly (E | Gap)[] {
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
    if (owed.has(entry.id)) missing.push(entry.id)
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
    const request = requestIdleCallback(work, { timeout: PIECE_EVERY })
    return () => cancelIdleCallback(request)
  }
  return later(work, PIECE_EVERY / 4)
}

function later(work: () => void, delay: number): () => void {
  const timer = setTimeout(work, delay)
  return () => clearTimeout(timer)
}

/** The most rows that a screen may show. */
function screenful(): number {
  return Math.ceil(window.innerHeight / ROW_MIN)
}
