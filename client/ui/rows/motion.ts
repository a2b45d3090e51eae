/**
 * Animates list changes. Moved rows slide to their new position, rows that others added or deleted fade, and the anchor
 * row keeps its position on screen.
 */
import { FOCUS_TARGET, rowElement, rowOf, rowsBelow } from './steady-order.svelte.ts'
import { reducedMotion } from '../browser/clipboard-and-files.ts'
import type { ItemId } from '../../view.ts'

const MOVE_MS = 180
const FADE_MS = 160
const ROWS_MAX = 30
const EASE = 'cubic-bezier(0.2, 0.7, 0.2, 1)'

/** After a change, row `id` must be where row `at` was before. They differ if `at` disappears. */
export interface AnchorRow {
  readonly id: ItemId
  readonly at: ItemId
}

export interface RowPositions {
  readonly rows: HTMLElement
  readonly at: readonly {
    readonly id: ItemId
    readonly element: HTMLElement
    readonly top: number
    readonly bottom: number
  }[]
  readonly anchor: { readonly id: ItemId; readonly element: HTMLElement | null; readonly top: number } | null
  /** The element below the list, if there is one. */
  readonly below: { readonly element: HTMLElement; readonly top: number } | null
  readonly focus: {
    readonly element: HTMLElement
    readonly row: ItemId | null
    readonly caret: readonly [number, number] | null
  } | null
}

/**
 * Call this before the rows change. Returns the positions of visible rows, the row to keep in place, and the focused
 * element.
 */
export function measureRows(rows: HTMLElement, anchor: AnchorRow | null): RowPositions {
  const at: { id: ItemId; element: HTMLElement; top: number; bottom: number }[] = []
  for (const element of rowsBelow(0, rows)) {
    const { top, bottom } = element.getBoundingClientRect()
    if (top > window.innerHeight || at.length === ROWS_MAX * 2) break
    const id = element.dataset['item']
    if (id !== undefined) at.push({ id, element, top, bottom })
  }
  return {
    rows,
    at,
    anchor: anchor === null ? null : findAnchor(rows, anchor, at),
    below: belowOf(),
    focus: focusIn(rows),
  }
}

function belowOf(): RowPositions['below'] {
  const element = document.querySelector<HTMLElement>('[data-below]')
  return element === null ? null : { element, top: element.getBoundingClientRect().top }
}

/** Checks the visible rows first, because querying thousands of rows is slow. */
function findAnchor(rows: HTMLElement, { id, at }: AnchorRow, visible: RowPositions['at']): RowPositions['anchor'] {
  const element = visible.find((place) => place.id === at)?.element ?? rowElement(rows, at)
  return element === null ? null : { id, element: id === at ? element : null, top: element.getBoundingClientRect().top }
}

/** False if only rows below the viewport changed, so that `animateChange` can be skipped. */
export function affectsViewport({ at, focus }: RowPositions, isAboveChanges: (row: ItemId) => boolean): boolean {
  const last = at.at(-1)
  return focus !== null || last === undefined || last.bottom < window.innerHeight || !isAboveChanges(last.id)
}

/**
 * Call after the rows have changed, in the same frame. Unless `moves` is set, it only restores focus and scroll
 * position.
 */
export function animateChange(before: RowPositions, moves: boolean, keepsAnchor: boolean): void {
  const { rows } = before
  keepFocus(before)
  if (keepsAnchor) keepAnchor(before)
  if (!moves || reducedMotion.matches) return
  const known = new Set(before.at.map(({ id }) => id))
  let moving = 0
  for (const place of before.at) {
    const element = rows.contains(place.element) ? place.element : rowElement(rows, place.id)
    if (element === null) fadeOut(rows, place)
    else if (moving < ROWS_MAX) moving += slide(element, place.top - element.getBoundingClientRect().top) ? 1 : 0
  }
  const { below } = before
  if (below?.element.isConnected === true) slide(below.element, below.top - below.element.getBoundingClientRect().top)
  for (const element of rowsBelow(before.at[0]?.top ?? 0, rows)) {
    const id = element.dataset['item']
    if (id === undefined || known.has(id)) continue
    if (element.getBoundingClientRect().top > window.innerHeight) break
    if (element.dataset['status'] === 'agreed') {
      element.animate({ opacity: [0, 1] }, { duration: FADE_MS, easing: 'ease-out' })
    }
  }
}

/**
 * Restores focus to an element that lost it by moving, or to its replacement if the row was recreated. Does nothing if
 * another element has been focused deliberately.
 */
function keepFocus({ rows, focus }: RowPositions): void {
  if (focus === null || (document.activeElement ?? document.body) !== document.body) return
  const { row, caret } = focus
  const selector = focus.element instanceof HTMLTextAreaElement ? 'textarea' : FOCUS_TARGET
  // A draft row has no item id.
  const recreated = row === null ? rows.querySelector('[data-draft]') : rowElement(rows, row)
  const element = focus.element.isConnected ? focus.element : recreated?.querySelector<HTMLElement>(selector)
  element?.focus({ preventScroll: true })
  if (caret !== null && element instanceof HTMLTextAreaElement) element.setSelectionRange(...caret)
}

function keepAnchor({ rows, anchor }: RowPositions): void {
  if (anchor === null) return
  const element = rows.contains(anchor.element) ? anchor.element : rowElement(rows, anchor.id)
  if (element === null) return
  const moved = element.getBoundingClientRect().top - anchor.top
  if (Math.abs(moved) >= 1) window.scrollBy({ top: moved, behavior: 'instant' })
}

function slide(element: HTMLElement, from: number): boolean {
  if (Math.abs(from) < 1) return false
  element.animate({ transform: [`translateY(${from}px)`, 'none'] }, { duration: MOVE_MS, easing: EASE })
  return true
}

/** Fades out a clone of a removed row, over the rows that close the gap. */
function fadeOut(rows: HTMLElement, place: RowPositions['at'][number]): void {
  const clone = place.element.cloneNode(true) as HTMLElement
  const box = rows.getBoundingClientRect()
  clone.inert = true
  clone.setAttribute('aria-hidden', 'true')
  clone.setAttribute('role', 'presentation')
  delete clone.dataset['item']
  clone.style.cssText = `position:absolute;left:0;right:0;top:${place.top - box.top}px;height:${place.bottom - place.top}px;pointer-events:none`
  const layer = rows.parentElement?.querySelector<HTMLElement>('[data-leaving]')
  if (layer === null || layer === undefined) return
  layer.append(clone)
  clone.animate({ opacity: [1, 0] }, { duration: FADE_MS, easing: 'ease-out', fill: 'forwards' }).finished.then(
    () => clone.remove(),
    () => clone.remove(),
  )
}

function focusIn(rows: HTMLElement): RowPositions['focus'] {
  const element = document.activeElement
  if (!(element instanceof HTMLElement) || !rows.contains(element)) return null
  const caret =
    element instanceof HTMLTextAreaElement ? ([element.selectionStart, element.selectionEnd] as const) : null
  return { element, row: rowOf(element), caret }
}
