/** Opens and closes the search field. Closing restores the previous scroll position and focus. */
import { tick } from 'svelte'
import { rowElement, rowOf, rowsBelow } from '../rows/steady-order.svelte.ts'
import type { Controls } from './controls.svelte.ts'
import type { ItemId } from '../../view.ts'

interface PositionBeforeSearch {
  readonly scroll: number
  readonly focus: Element | null
  /** The row that contained the focus. Stored by id, because rows that do not match are destroyed and recreated. */
  readonly row: ItemId | null
  /** The first visible row and its position, as a scroll anchor: rows above it may not be laid out yet when the search closes. */
  readonly first: { readonly id: ItemId; readonly top: number } | null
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
    const focus = document.activeElement
    this.#from = { scroll: window.scrollY, focus, row: rowOf(focus), first: firstVisibleRow() }
    this.#controls.search = ''
  }

  /** If the user has moved focus to a result row, focus and scroll position stay there. */
  async close(): Promise<void> {
    const from = rowOf(document.activeElement) === null ? this.#from : null
    this.#from = null
    // Making the row current renders it immediately, even if it is off screen.
    if (from?.row != null) this.#controls.current = from.row
    this.#controls.revealed = from?.first?.id ?? null
    this.#controls.search = null
    if (from === null) return
    await tick()
    restoreFocus(from)
    window.scrollTo({ top: from.scroll, behavior: 'instant' })
    restoreScroll(from)
    // Rows that scroll into view are rendered before the next frame, so correct the position again then.
    requestAnimationFrame(() => restoreScroll(from))
  }
}

function firstVisibleRow(): PositionBeforeSearch['first'] {
  const rows = list()
  const ceiling = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0
  if (rows === null || rows.getBoundingClientRect().top >= ceiling) return null
  const first = rowsBelow(ceiling, rows).next()
  const id = first.done === true ? null : rowOf(first.value)
  return first.done === true || id === null ? null : { id, top: first.value.getBoundingClientRect().top }
}

function restoreFocus({ focus, row }: PositionBeforeSearch): void {
  const rows = list()
  const recreated = row === null || rows === null ? null : rowElement(rows, row)?.querySelector('input')
  const element = focus?.isConnected === true ? focus : recreated
  if (element instanceof HTMLElement) element.focus({ preventScroll: true })
}

function restoreScroll({ first }: PositionBeforeSearch): void {
  const rows = list()
  const row = first === null || rows === null ? null : rowElement(rows, first.id)
  if (row !== null) window.scrollBy({ top: row.getBoundingClientRect().top - first!.top, behavior: 'instant' })
}

const list = (): HTMLElement | null => document.querySelector<HTMLElement>('[role=list]')
