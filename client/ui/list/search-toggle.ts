/** Opens and closes the search field. Closing restores the previous scroll position and focus. */
import { tick } from 'svelte'
import { rememberFocus } from '../browser/focus-recovery.ts'
import { nearestRemaining } from '../rows/order.ts'
import { listElement, scrollToPlace, type RowPlace } from '../rows/place.ts'
import { rowOf, scrolledRows } from '../rows/steady-order.svelte.ts'
import type { Controls } from './controls.svelte.ts'
import type { Item, ItemId } from '../../view.ts'

interface PositionBeforeSearch {
  readonly scroll: number
  /** The rows before the search, for finding the neighbour of one that is deleted or hidden meanwhile. */
  readonly rows: readonly Item[]
  readonly restoreFocus: () => void
  /** The row that contained the focus. Stored by id, because rows that do not match are destroyed and recreated. */
  readonly row: ItemId | null
  /**
   * The first visible row and its position, as a scroll anchor: rows above it may not be laid out yet when the search
   * closes.
   */
  readonly first: RowPlace | null
}

export class SearchToggle {
  readonly #controls: Controls
  #from: PositionBeforeSearch | null = null

  constructor(controls: Controls) {
    this.#controls = controls
  }

  open(): void {
    if (this.#controls.search !== null) return document.querySelector<HTMLElement>('[type=search]')?.focus()
    this.#controls.finishEditing()
    this.#from = {
      scroll: window.scrollY,
      rows: this.#controls.visible,
      restoreFocus: rememberFocus(),
      row: rowOf(document.activeElement),
      first: firstVisibleRow(),
    }
    this.#controls.search = ''
  }

  /** If the user has moved focus to a result row, focus and scroll position stay there. */
  async close(): Promise<void> {
    const from = rowOf(document.activeElement) === null ? this.#from : null
    this.#from = null
    this.#controls.unfoldTo(rowOf(document.activeElement))
    this.#controls.search = null
    this.#controls.revealed = null
    if (from === null) return
    const visible = new Set(this.#controls.visible.map(({ id }) => id))
    const remaining = (id: ItemId): ItemId | null =>
      visible.has(id) ? id : nearestRemaining(from.rows, id, (other) => visible.has(other))
    // Making a row current or revealing it renders it immediately, even if it is off screen.
    if (from.row !== null) this.#controls.current = remaining(from.row)
    const anchor = from.first === null ? null : remaining(from.first.id)
    this.#controls.revealed = anchor
    await tick()
    window.scrollTo({ top: from.scroll, behavior: 'instant' })
    if (anchor !== null && from.first !== null) scrollToPlace({ id: anchor, top: from.first.top })
    from.restoreFocus()
  }
}

function firstVisibleRow(): PositionBeforeSearch['first'] {
  const rows = listElement()
  const first = rows === null ? undefined : scrolledRows(rows).next().value
  const id = rowOf(first ?? null)
  return first === undefined || id === null ? null : { id, top: first.getBoundingClientRect().top }
}
