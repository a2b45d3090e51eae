/**
 * Drag-and-drop reordering: by the handle with a mouse or pen, or by long press on touch. The row follows the pointer,
 * a gap opens at the drop position, and the page scrolls near its edges. Esc cancels. A long press without movement
 * opens the row's menu.
 */
import { rowElement, rowOf } from './steady-order.svelte.ts'
import { DropGap } from './drop-gap.ts'
import type { Controls } from '../list/controls.svelte.ts'
import { dropTarget } from './moves.ts'
import { headingOf, movedWith } from './sections.ts'
import type { ItemId } from '../../view.ts'

const LONG_PRESS_MS = 300
/** In px: how far a finger may move during a long press, and how far a mouse must move to start a drag. */
const TOUCH_SLOP = 8
const DRAG_THRESHOLD = 3
const EDGE = 72

export class Drag {
  id = $state.raw<ItemId | null>(null)
  /** The dragged row's vertical offset, in px. */
  lift = $state(0)
  /** The drop gap, in px from the top of the list. */
  dropGap = $state.raw<{ readonly top: number; readonly height: number } | null>(null)
  /** The item above the drop position. Undefined if the row would not move. */
  #after: ItemId | null | undefined = undefined
  #gap: DropGap | null = null
  #scrolled = 0
  /** Where the press began: in px from the top of the window, and from the top of the row. */
  #from = { y: 0, inRow: 0 }
  #y = 0
  #pointer: { readonly id: number; readonly item: ItemId; readonly byGrip: boolean } | null = null
  #press: ReturnType<typeof setTimeout> | null = null
  #frame = 0
  #suppressClick = false
  readonly #controls: Controls
  readonly #onmenu: (id: ItemId) => void
  #rows: HTMLElement | null = null

  constructor(controls: Controls, onmenu: (id: ItemId) => void) {
    this.#controls = controls
    this.#onmenu = onmenu
  }

  /** Adds the listeners to the list element. Returns a function that removes them. */
  on(rows: HTMLElement): () => void {
    this.#rows = rows
    const controller = new AbortController()
    const { signal } = controller
    rows.addEventListener('pointerdown', (event) => this.#down(event), { signal })
    window.addEventListener('pointermove', (event) => this.#move(event), { signal })
    window.addEventListener('pointerup', (event) => this.#up(event), { signal })
    window.addEventListener('pointercancel', () => this.cancel(), { signal })
    // While a finger drags a row, the page must not scroll. Only a non-passive listener can prevent that.
    rows.addEventListener('touchmove', (event) => this.id !== null && event.cancelable && event.preventDefault(), {
      passive: false,
      signal,
    })
    // Suppress the synthetic click, which could hit the menu that is about to open.
    rows.addEventListener('touchend', (event) => this.#suppressClick && event.cancelable && event.preventDefault(), {
      passive: false,
      signal,
    })
    rows.addEventListener('contextmenu', (event) => event.pointerType === 'touch' && event.preventDefault(), { signal })
    rows.addEventListener('click', (event) => this.#click(event), { capture: true, signal })
    window.addEventListener('keydown', (event) => this.#escape(event), { capture: true, signal })
    return () => {
      controller.abort()
      this.cancel()
      this.#rows = null
    }
  }

  /** Moves the other rows back. After a drop, call it once the rows are rendered in their new order. */
  closeGap(): void {
    this.#gap?.close()
    this.#gap = null
  }

  cancel(): void {
    this.#releasePointer()
    this.lift = 0
    this.dropGap = null
    this.closeGap()
    if (this.id === null) return
    this.id = null
    this.#controls.order.dragging = false
  }

  #down(event: PointerEvent): void {
    this.#suppressClick = false
    const target = event.target as Element
    const item = rowOf(target)
    if (item === null || event.button !== 0 || this.#pointer !== null || !event.isPrimary) return
    const byGrip = target.closest('.grip') !== null
    const byFinger = event.pointerType === 'touch' && target.closest('button:not([data-fold]), textarea') === null
    if (!byGrip && !byFinger) return
    if (this.#rows?.closest('[data-locked]') != null) return
    this.#pointer = { id: event.pointerId, item, byGrip }
    this.#from = { y: event.clientY, inRow: event.clientY - target.closest('[data-item]')!.getBoundingClientRect().top }
    this.#y = event.clientY
    if (byFinger) this.#press = setTimeout(() => this.#begin(), LONG_PRESS_MS)
  }

  #move(event: PointerEvent): void {
    if (this.#pointer === null || event.pointerId !== this.#pointer.id) return
    this.#y = event.clientY
    const moved = Math.abs(event.clientY - this.#from.y)
    if (this.id !== null) this.#follow()
    else if (this.#pointer.byGrip && moved > DRAG_THRESHOLD) this.#begin()
    else if (!this.#pointer.byGrip && moved > TOUCH_SLOP) this.#releasePointer()
  }

  #begin(): void {
    const row = this.#pointer === null || this.#rows === null ? null : rowElement(this.#rows, this.#pointer.item)
    if (this.#pointer === null || row === null) return
    this.#controls.finishEditing()
    this.#gap = new DropGap(
      this.#rows!,
      row,
      new Set(movedWith(this.#controls.visible, this.#pointer.item).map(({ id }) => id)),
    )
    this.#controls.order.dragging = true
    this.#controls.current = this.#pointer.item
    this.id = this.#pointer.item
    this.#suppressClick = true
    if (!this.#pointer.byGrip) navigator.vibrate?.(10)
    this.#follow()
    this.#frame = requestAnimationFrame(() => this.#scrollNearEdges())
  }

  #follow(): void {
    const { id } = this
    if (id === null || this.#rows === null || this.#gap === null) return
    this.#scrolled = window.scrollY
    // Not derived from the scroll position, which also changes when chunks above are rendered.
    this.lift = this.#y - this.#from.inRow - this.#gap.origin
    const list = this.#rows.getBoundingClientRect()
    const y = Math.min(Math.max(this.#y, list.top + 1), list.bottom - 1)
    const over = this.#gap.at(y)
    // The pointer is over rows that are not rendered yet.
    if (over === null) return
    const row = this.#controls.item(id)
    const to = this.#controls.positionOf(over.id)
    const drop =
      row === undefined
        ? null
        : dropTarget(this.#controls.arrangementFor(row), row, to, y > (over.top + over.bottom) / 2)
    this.#after = drop?.after
    if (drop === null) this.dropGap = this.#gap.open(null)
    else if (drop.gap === to || drop.gap === to + 1) {
      this.dropGap = this.#gap.open(drop.gap === to ? over.top : over.bottom)
    }
    // A row that is not rendered is far from the viewport, so the list's edge on that side can stand in for it.
    else {
      this.dropGap = this.#gap.open(
        this.#gap.topOf(this.#controls.visible[drop.gap]?.id) ?? (drop.gap > to ? list.bottom : list.top),
      )
    }
  }

  #scrollNearEdges(): void {
    if (this.id === null) return
    const below = this.#y - (window.innerHeight - EDGE)
    const above = EDGE + 56 - this.#y
    const by = below > 0 ? below / 6 : above > 0 ? -above / 6 : 0
    if (by !== 0) window.scrollBy({ top: by, behavior: 'instant' })
    if (window.scrollY !== this.#scrolled) this.#follow()
    this.#frame = requestAnimationFrame(() => this.#scrollNearEdges())
  }

  #up(event: PointerEvent): void {
    if (this.#pointer === null || event.pointerId !== this.#pointer.id) return
    const { id } = this
    const isPressed = !this.#pointer.byGrip && Math.abs(this.lift) <= TOUCH_SLOP
    this.#releasePointer()
    if (id === null) return
    // Drops the row and moves it to its new place in the same frame.
    this.id = null
    this.lift = 0
    this.dropGap = null
    this.#controls.order.dragging = false
    if (this.#after === undefined) {
      this.closeGap()
      // Wait a frame, because the browser dismisses popovers at the end of a press.
      if (isPressed) requestAnimationFrame(() => this.#onmenu(id))
      return
    }
    this.#controls.order.dropped = id
    this.#controls.move(id, this.#after)
    // An item that was dropped into a folded section leaves the focus to its heading.
    if (this.#controls.positionOf(id) < 0) this.#controls.focus(headingOf(this.#controls.order.shown, id)?.id ?? id)
  }

  #releasePointer(): void {
    if (this.#press !== null) clearTimeout(this.#press)
    cancelAnimationFrame(this.#frame)
    this.#press = null
    this.#pointer = null
  }

  /** Ignore the click that follows a drag. */
  #click(event: Event): void {
    if (!this.#suppressClick) return
    this.#suppressClick = false
    event.preventDefault()
    event.stopPropagation()
  }

  #escape(event: KeyboardEvent): void {
    if (this.id === null || event.key !== 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    this.cancel()
  }
}
