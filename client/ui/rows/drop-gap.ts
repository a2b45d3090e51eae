/**
 * While a row is dragged, an empty space opens where it will land, and the other rows move to make room. Positions are measured before any
 * row moves, because a row that made room is no longer at its own position.
 */
import { calmMotion } from '../browser/clipboard-and-files.ts'
import type { ItemId } from '../../view.ts'

interface RowPlace {
  readonly section: Element
  /** px below the top of its section. The section itself may move when rows above it are laid out. */
  readonly top: number
  readonly height: number
}

/** `top` and `bottom` in px from the top of the window. */
export interface SeenRow {
  readonly id: ItemId
  readonly element: HTMLElement
  readonly top: number
  readonly bottom: number
}

export class MakingRoom {
  readonly #rows: HTMLElement
  readonly #own: HTMLElement
  readonly #places = new Map<HTMLElement, RowPlace>()

  /** `own`: the row that will be dragged. */
  constructor(rows: HTMLElement, own: HTMLElement) {
    this.#rows = rows
    this.#own = own
    for (const _ of this.#inSight()); // Measures the rows.
  }

  /** The row whose own position is at this height. */
  at(y: number): SeenRow | null {
    for (const seen of this.#inSight()) if (seen.top <= y && y < seen.bottom) return seen
    return null
  }

  /**
   * `landing`: the height of the border between two rows where the dragged one would be inserted. Null if it would stay where it was.
   * Returns the position of the empty space, in px from the top of the list.
   */
  open(landing: number | null): { readonly top: number; readonly height: number } {
    const { top: own, bottom } = this.#seen(this.#own)
    const height = bottom - own
    for (const { element, top } of this.#inSight()) {
      if (element === this.#own) continue
      const isPassed = landing !== null && (top > own ? top < landing - 1 : top >= landing - 1)
      element.style.transition = calmMotion.matches ? '' : 'translate var(--move) var(--ease)'
      element.style.translate = isPassed ? `0 ${top > own ? -height : height}px` : ''
    }
    const top = landing === null ? own : landing > own ? landing - height : landing
    return { top: top - this.#rows.getBoundingClientRect().top, height }
  }

  close(): void {
    for (const { style } of this.#places.keys()) {
      style.transition = ''
      style.translate = ''
    }
  }

  *#inSight(): Generator<SeenRow> {
    for (const section of this.#rows.children) {
      const { top, bottom } = section.getBoundingClientRect()
      if (bottom < 0 || !section.hasAttribute('data-section')) continue
      if (top > window.innerHeight) return
      for (const row of section.children) if (row instanceof HTMLElement && row.dataset['item'] !== undefined) yield this.#seen(row)
    }
  }

  #seen(element: HTMLElement): SeenRow {
    const { section, top, height } = this.#placeOf(element)
    const from = section.getBoundingClientRect().top + top
    return { id: element.dataset['item'] ?? '', element, top: from, bottom: from + height }
  }

  #placeOf(element: HTMLElement): RowPlace {
    const known = this.#places.get(element)
    if (known !== undefined) return known
    const section = element.parentElement!
    const { top, height } = element.getBoundingClientRect()
    const place = { section, top: top - section.getBoundingClientRect().top, height }
    this.#places.set(element, place)
    return place
  }
}
