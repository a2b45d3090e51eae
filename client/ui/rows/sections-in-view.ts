/**
 * Marks the sections of a long list that are near the viewport, which alone get a full layout. For the others, the browser uses their last
 * known height, or assumes one line per row.
 */
import { animateChange, type RowPositions } from './motion.ts'

/** The margin above and below the viewport, in screens. Larger than the browsers' default. */
const MARGIN = 2

export class SectionsInView {
  readonly #places: () => RowPositions | null
  readonly #observer: IntersectionObserver

  /** `places` measures the rows, so that visible content can stay in place while sections above it change height. */
  constructor(places: () => RowPositions | null) {
    this.#places = places
    this.#observer = new IntersectionObserver((changes) => this.#mark(changes), { rootMargin: `${MARGIN * 100}% 0px` })
  }

  /** Attachment that observes a section. Returns a cleanup function. */
  readonly watch = (section: HTMLElement): (() => void) => {
    this.#observer.observe(section)
    return () => this.#observer.unobserve(section)
  }

  /**
   * Call after a scroll jump, to lay out the visible sections before the next frame. The browser would do it later, and shift visible
   * content.
   */
  update(sections: Iterable<Element>): void {
    const [from, to] = [-MARGIN * window.innerHeight, (1 + MARGIN) * window.innerHeight]
    const changes = [...sections].map((target) => {
      const { top, bottom } = target.getBoundingClientRect()
      return { target, isIntersecting: bottom > from && top < to }
    })
    this.#mark(changes)
  }

  #mark(sections: readonly Pick<IntersectionObserverEntry, 'target' | 'isIntersecting'>[]): void {
    const before = this.#places()
    for (const { target, isIntersecting } of sections) target.toggleAttribute('data-near', isIntersecting)
    if (before !== null) animateChange(before, false, true)
  }
}
