/** Tracks whether the end of the list is visible. While it is not, the add box docks at the bottom of the window. */
import type { ItemId } from '../../view.ts'

/** Height of the docked add box, in px. */
const DOCK = 56

export class ListEnd {
  readonly #newest: () => ItemId | null
  /** The add box is docked over the rows. */
  isDocked = $state(false)
  /** The end of the list is visible, or is about to be because an item was just added there. */
  isHere = false

  /** `newest` returns the item after which new items appear, or null if they appear at the end. */
  constructor(newest: () => ItemId | null) {
    this.#newest = newest
  }

  /**
   * Keeps the end of the list visible as the list grows, unless the user has scrolled away. `end` is the element
   * directly before the add box.
   */
  watch(end: HTMLElement): () => void {
    const box = end.nextElementSibling!
    const visibility = new IntersectionObserver(
      (changes) => {
        const { isIntersecting, boundingClientRect, rootBounds } = changes.at(-1)!
        this.isHere = isIntersecting
        this.isDocked = !isIntersecting && rootBounds !== null && boundingClientRect.top >= rootBounds.bottom
      },
      { rootMargin: `0px 0px -${DOCK}px` },
    )
    const growth = new ResizeObserver(() => {
      if (!this.isHere || !box.contains(document.activeElement)) return
      const id = this.#newest()
      const newest = id === null ? null : document.querySelector<HTMLElement>(`[data-item="${CSS.escape(id)}"]`)
      if (newest !== null) newest.style.scrollMarginBottom = getComputedStyle(end).scrollMarginBottom
      const target = newest ?? (isSticking(box) ? end : box)
      target.scrollIntoView({ block: 'nearest' })
    })
    visibility.observe(end)
    growth.observe(end.parentElement!)
    return () => {
      visibility.disconnect()
      growth.disconnect()
    }
  }
}

/** Whether the add box is sticky. In a short window it is just the list's last row. */
export function isSticking(box: Element): boolean {
  return getComputedStyle(box).position !== 'relative'
}
