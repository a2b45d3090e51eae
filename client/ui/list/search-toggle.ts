/** Opens and closes search. Closing it restores the scroll position and the focus from before. */
import { tick } from 'svelte'
import { rowElement, rowOf, rowsBelow } from '../rows/steady-order.svelte.ts'
import type { Controls } from './controls.svelte.ts'
import type { ItemId } from '../../view.ts'

interface SearchPlace {
  readonly scroll: number
  readonly focus: Element | null
  /** The row whose checkbox or button had the focus. Rows that do not match are removed and created again. */
  readonly row: ItemId | null
  /** The first visible row and its position. Rows above it may not be laid out when all rows are shown again. */
  readonly first: { readonly id: ItemId; readonly top: number } | null
}

export class Seek {
  readonly #controls: Controls
  #from: SearchPlace | null = null

  constructor(controls: Controls) {
    this.#controls = controls
  }

  open(): void {
    if (this.#controls.search !== null) return document.querySelector<HTMLElement>('[type=search]')?.focus()
    this.#controls.keep()
    const focus = document.activeElement
    this.#from = { scroll: window.scrollY, focus, row: rowOf(focus), first: firstInSight() }
    this.#controls.search = ''
  }

  /** Whoever went down to a row that was found stays there. */
  async close(): Promise<void> {
    const from = rowOf(document.activeElement) === null ? this.#from : null
    this.#from = null
    // Draws this row at once, wherever it is.
    if (from?.row != null) this.#controls.current = from.row
    this.#controls.search = null
    if (from === null) return
    await tick()
    focusOn(from)
    window.scrollTo({ top: from.scroll, behavior: 'instant' })
    // Draws rows that become visible before the next frame.
    requestAnimationFrame(() => keepPlace(from))
  }
}

function firstInSight(): SearchPlace['first'] {
  const rows = list()
  const ceiling = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0
  if (rows === null || rows.getBoundingClientRect().top >= ceiling) return null
  const first = rowsBelow(ceiling, rows).next()
  const id = first.done === true ? null : rowOf(first.value)
  return first.done === true || id === null ? null : { id, top: first.value.getBoundingClientRect().top }
}

function focusOn({ focus, row }: SearchPlace): void {
  const rows = list()
  const made = row === null || rows === null ? null : rowElement(rows, row)?.querySelector('input')
  const element = focus?.isConnected === true ? focus : made
  if (element instanceof HTMLElement) element.focus({ preventScroll: true })
}

function keepPlace({ first }: SearchPlace): void {
  const rows = list()
  const row = first === null || rows === null ? null : rowElement(rows, first.id)
  if (row !== null) window.scrollBy({ top: row.getBoundingClientRect().top - first!.top, behavior: 'instant' })
}

const list = (): HTMLElement | null => document.querySelector<HTMLElement>('[role=list]')
