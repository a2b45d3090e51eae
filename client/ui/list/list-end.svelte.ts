/** The end of the list and the field for new items. While the field's own place is not visible, it lies at the bottom of the window. */
import type { ItemId } from '../../view.ts'

/** How many px of the window it covers then. */
const DOCK = 56

export class ListEnd {
  readonly #newest: () => ItemId | null
  /** The field lies over the rows. */
  isDocked = $state(false)
  /** The user is at the end of the list: the field is visible, or will be, because an item was just added there. */
  isHere = false

  /** `newest` returns the item after which new items appear, or null if they appear at the end. */
  constructor(newest: () => ItemId | null) {
    this.#newest = newest
  }

  /**
   * Keeps the end of the list visible while the list grows, unless the user has scrolled away from it. `end` is directly before the
   * field.
   */
  watch(end: HTMLElement): () => void {
    const box = end.nextElementSibling!
    const sight = new IntersectionObserver(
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
      const seen = newest ?? (isSticking(box) ? end : box)
      seen.scrollIntoView({ block: 'nearest' })
    })
    sight.observe(end)
    growth.observe(end.parentElement!)
    return () => {
      sight.disconnect()
      growth.disconnect()
    }
  }
}

/** Otherwise, as in a low window, it is only the last row of the list. */
export function isSticking(box: Element): boolean {
  return getComputedStyle(box).position !== 'static'
}
