/** The scroll position in a list. It is anchored to a row, because rows that were never rendered have no exact height. */
import { rowElement, rowOf, rowsBelow } from './steady-order.svelte.ts'
import type { ItemId } from '../../view.ts'

export interface RowPlace {
  readonly id: ItemId
  /** The distance of the row from the window's top, in px. */
  readonly top: number
}

export const listElement = (): HTMLElement | null => document.querySelector<HTMLElement>('[role=list]')

/** The first row below the header. Null if it is not rendered. */
export function firstRowPlace(rows: HTMLElement): RowPlace | null {
  const ceiling = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0
  const row = rowsBelow(Math.max(ceiling, 0), rows).next().value
  const id = rowOf(row ?? null)
  return row === undefined || id === null ? null : { id, top: row.getBoundingClientRect().top }
}

/** The row must be rendered. */
export function scrollToPlace({ id, top }: RowPlace): void {
  const scroll = (): void => {
    const rows = listElement()
    const row = rows === null ? null : rowElement(rows, id)
    if (row !== null) window.scrollBy({ top: row.getBoundingClientRect().top - top, behavior: 'instant' })
  }
  scroll()
  // Rows that scroll into view are rendered before the next frame, so correct the position again then.
  requestAnimationFrame(scroll)
}
