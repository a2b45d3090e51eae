/**
 * Opens a gap at a dragged row's drop position by shifting the other rows. Each row's position is measured once, before
 * it is shifted.
 */
import { reducedMotion } from '../browser/clipboard-and-files.ts'
import { rowElement } from './steady-order.svelte.ts'
import type { ItemId } from '../../view.ts'

interface RowPlace {
  readonly chunk: Element
  /** In px from the top of the row's chunk, because the chunk may move when rows above it are laid out. */
  readonly top: number
  readonly height: number
}

/** A row's unshifted position, in px from the top of the window. */
export interface MeasuredRow {
  readonly id: ItemId
  readonly element: HTMLElement
  readonly top: number
  readonly bottom: number
}

export class DropGap {
  readonly #rows: HTMLElement
  readonly #dragged: HTMLElement
  readonly #moving: ReadonlySet<ItemId>
  readonly #places = new Map<HTMLElement, RowPlace>()

  /**
   * `own`: the row that will be dragged. `moving`: the rows that will follow it when it is dropped, which are dimmed.
   */
  constructor(rows: HTMLElement, own: HTMLElement, moving: ReadonlySet<ItemId>) {
    this.#moving = moving
    this.#rows = rows
    this.#dragged = own
    for (const _ of this.#visibleRows()); // Measures the rows.
  }

  /** The dragged row's unshifted position, in px from the top of the window. */
  get origin(): number {
    return this.#measure(this.#dragged).top
  }

  /** A row's unshifted position, in px from the top of the window. Null if it is not rendered. */
  topOf(id: ItemId | undefined): number | null {
    const element = id === undefined ? null : rowElement(this.#rows, id)
    return element === null ? null : this.#measure(element).top
  }

  /** The row whose unshifted position contains `y`. */
  at(y: number): MeasuredRow | null {
    for (const row of this.#visibleRows()) if (row.top <= y && y < row.bottom) return row
    return null
  }

  /**
   * `landing`: the y coordinate of the row boundary at which the dragged row would be inserted, or null if it would not
   * move. Returns the gap's position in px from the top of the list.
   */
  open(landing: number | null): { readonly top: number; readonly height: number } {
    const { top: own, bottom } = this.#measure(this.#dragged)
    const height = bottom - own
    for (const { id, element, top } of this.#visibleRows()) {
      if (element === this.#dragged) continue
      if (this.#moving.has(id)) element.style.opacity = '0.4'
      const isPassed = landing !== null && (top > own ? top < landing - 1 : top >= landing - 1)
      element.style.transition = reducedMotion.matches ? '' : 'translate var(--move) var(--ease)'
      element.style.translate = isPassed ? `0 ${top > own ? -height : height}px` : ''
    }
    const top = landing === null ? own : landing > own ? landing - height : landing
    return { top: top - this.#rows.getBoundingClientRect().top, height }
  }

  close(): void {
    for (const { style } of this.#places.keys()) {
      style.transition = ''
      style.translate = ''
      style.opacity = ''
    }
  }

  *#visibleRows(): Generator<MeasuredRow> {
    for (const chunk of this.#rows.children) {
      const { top, bottom } = chunk.getBoundingClientRect()
      if (bottom < 0) continue
      if (top > window.innerHeight) return
      for (const row of chunk.children) {
        if (row instanceof HTMLElement && row.dataset['item'] !== undefined) yield this.#measure(row)
      }
    }
  }

  #measure(element: HTMLElement): MeasuredRow {
    const { chunk, top, height } = this.#placeOf(element)
    const from = chunk.getBoundingClientRect().top + top
    return { id: element.dataset['item'] ?? '', element, top: from, bottom: from + height }
  }

  #placeOf(element: HTMLElement): RowPlace {
    const known = this.#places.get(element)
    if (known !== undefined) return known
    const chunk = element.parentElement!
    const { top, height } = element.getBoundingClientRect()
    const place = { chunk, top: top - chunk.getBoundingClientRect().top, height }
    this.#places.set(element, place)
    return place
  }
}
