/**
 * The display order of rows. A remote change must not move rows under the pointer. It is shown immediately if the row under the pointer
 * stays in place, or scrolling can keep it there. Otherwise it waits until the pointer is idle, for at most 3 s. Only the order is delayed,
 * never the text.
 */
import { tick } from 'svelte'
import { diffRows } from './diff.ts'
import { ItemIndex } from '../list/item-index.ts'
import { heldBack, inPlace, moved, shiftOf } from './order.ts'
import type { Item, ItemId } from '../../view.ts'

const POINTER_IDLE_MS = 600
const WAIT_MAX_MS = 3_000
/** A click within this time after rows moved applies to the row that was there before. */
const PRESS_MS = 200

interface RowSpan {
  readonly id: ItemId
  readonly top: number
  readonly bottom: number
}

export class SteadyOrder {
  shown = $state.raw<readonly Item[]>([])
  /** Items that the user is moving elsewhere. They are not used as the scroll anchor. */
  leaving: ReadonlySet<ItemId> = new Set()
  readonly #index = new ItemIndex()
  #latest: readonly Item[] = []
  #isOwnChange = false
  #dragging = false
  #composing = false
  #waitingSince: number | null = null
  #timer: ReturnType<typeof setTimeout> | null = null
  #pointer = { at: -Infinity, x: -1, y: -1, down: false }
  #before: { readonly at: number; readonly scroll: number; readonly places: readonly RowSpan[] } | null = null
  #rows: () => HTMLElement | null = () => null

  /** Sets the getter for the list element, which returns null until the element exists. */
  watch(rows: () => HTMLElement | null): void {
    this.#rows = rows
  }

  /** The newest items, even if their order is not shown yet. */
  get latest(): readonly Item[] {
    return this.#latest
  }

  /** The index of the shown items. */
  get index(): ItemIndex {
    return this.#index.of(this.shown)
  }

  receive(next: readonly Item[]): void {
    this.#latest = next
    if (diffRows(this.shown, next).isSameOrder) this.#show(next)
    else if (this.#dragging) this.shown = heldBack(this.shown, next)
    else if (this.#composing) this.shown = inPlace(this.shown, next)
    else if (this.#isOwnChange || !this.#disturbs(next)) this.#show(next)
    else this.#hold(next)
  }

  /** Marks the next order change as this user's own, so that it is shown immediately. */
  expectOwn(): void {
    this.#isOwnChange = true
  }

  /** Shows a move before the view has it, so that a dropped row does not jump back for a frame. */
  move(id: ItemId, after: ItemId | null): void {
    this.#isOwnChange = true
    this.shown = moved(this.shown, id, after)
  }

  set dragging(on: boolean) {
    this.#dragging = on
    if (!on) this.receive(this.#latest)
  }

  /** Set during IME composition in a row, which moving the row would interrupt. */
  set composing(on: boolean) {
    if (on === this.#composing) return
    this.#composing = on
    if (!on) this.receive(this.#latest)
  }

  pointer(event: PointerEvent, down: boolean): void {
    this.#pointer = { at: performance.now(), x: event.clientX, y: event.clientY, down }
  }

  /** Runs `callback` once the pointer is released and the click has been handled, or immediately if it is not pressed. */
  afterPress(callback: () => void): void {
    if (!this.#pointer.down) return callback()
    const controller = new AbortController()
    const end = (): void => {
      controller.abort()
      setTimeout(callback)
    }
    for (const type of ['pointerup', 'pointercancel']) window.addEventListener(type, end, { capture: true, signal: controller.signal })
  }

  /** The item that a click was aimed at, if rows have just moved. Null otherwise, or if the user has scrolled since. */
  intendedRow({ clientY, timeStamp }: MouseEvent): ItemId | null {
    if (this.#before === null || timeStamp - this.#before.at > PRESS_MS || window.scrollY !== this.#before.scroll) return null
    return this.#before.places.find((place) => place.top <= clientY && clientY < place.bottom)?.id ?? null
  }

  /** Records the rows' positions before a remote change moved them. */
  remember(places: readonly RowSpan[]): void {
    this.#before = { at: performance.now(), scroll: window.scrollY, places }
  }

  /** The row that must keep its screen position: the one under the pointer, else the focused one if visible, else the first visible one. */
  anchor(): ItemId | null {
    const rows = this.#rows()
    if (rows === null) return null
    const under = document.elementFromPoint(this.#pointer.x, this.#pointer.y)
    const focused = rows.contains(document.activeElement) ? document.activeElement : null
    const row = rowOf(under) ?? (focused !== null && isInViewport(focused) ? rowOf(focused) : null)
    if (row !== null && !this.leaving.has(row)) return row
    // While the title is visible, it is the anchor instead of a row.
    const ceiling = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0
    if (rows.getBoundingClientRect().top >= ceiling) return null
    const first = rowsBelow(ceiling, rows).next()
    return first.done === true ? null : rowOf(first.value)
  }

  end(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
  }

  #show(next: readonly Item[]): void {
    this.#isOwnChange = false
    this.#waitingSince = null
    this.shown = next
  }

  #hold(next: readonly Item[]): void {
    this.shown = heldBack(this.shown, next)
    const now = performance.now()
    this.#waitingSince ??= now
    if (this.#timer !== null) clearTimeout(this.#timer)
    const untilIdle = this.#pointer.down ? POINTER_IDLE_MS : this.#pointer.at + POINTER_IDLE_MS - now
    const wait = Math.min(untilIdle, this.#waitingSince + WAIT_MAX_MS - now)
    this.#timer = setTimeout(() => this.receive(this.#latest), Math.max(0, wait) + 1)
  }

  #disturbs(next: readonly Item[]): boolean {
    const now = performance.now()
    const busy = this.#pointer.down || now - this.#pointer.at < POINTER_IDLE_MS
    if (!busy || (this.#waitingSince !== null && now - this.#waitingSince >= WAIT_MAX_MS)) return false
    const anchor = this.anchor()
    const rows = this.#rows()
    if (anchor === null || rows === null || this.index.get(anchor) === undefined) return false
    const usual = rows.querySelector<HTMLElement>('[data-item]')?.offsetHeight ?? 40
    const shift = shiftOf(this.shown, next, anchor, (id) => rowElement(rows, id)?.offsetHeight ?? usual)
    if (!shift.stays) return true
    if (shift.px === 0) return false
    const scroll = window.scrollY + shift.px
    const end = document.documentElement.scrollHeight + Math.min(0, shift.px) - window.innerHeight
    return scroll < 0 || scroll > end
  }
}

/** After the next render, focuses this item's checkbox, or else the add box. */
export async function focusOn(id: ItemId | null): Promise<void> {
  await tick()
  const row = id === null ? null : document.querySelector<HTMLElement>(`[data-item="${CSS.escape(id)}"] input[type=checkbox]`)
  const place = row ?? document.querySelector<HTMLElement>('[data-add]')
  place?.focus()
}

export function rowElement(rows: HTMLElement, id: ItemId): HTMLElement | null {
  return rows.querySelector<HTMLElement>(`[data-item="${CSS.escape(id)}"]`)
}

export function rowOf(element: Element | null): ItemId | null {
  return element?.closest<HTMLElement>('[data-item]')?.dataset['item'] ?? null
}

function isInViewport(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect()
  return bottom > 0 && top < window.innerHeight
}

/** Yields the rows from the first one that ends below `height`. Skips whole sections above it, because distant rows are not laid out. */
export function* rowsBelow(height: number, rows: HTMLElement): Generator<HTMLElement, undefined> {
  const sections = rows.children
  const first = firstBelow(height, sections)
  for (let at = first; at < sections.length; at++) {
    const section = sections[at]!
    // A gap element stands in for its unrendered rows.
    const all = section.hasAttribute('data-gap') ? [section] : [...section.children]
    yield* all.slice(at === first ? firstBelow(height, all) : 0) as HTMLElement[]
  }
}

/** Binary search for the first element that ends below `height`. */
export function firstBelow(height: number, all: ArrayLike<Element>): number {
  let low = 0
  let high = all.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (all[middle]!.getBoundingClientRect().bottom > height) high = middle
    else low = middle + 1
  }
  return low
}
