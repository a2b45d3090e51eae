/**
 * Keeps what the user looks at in place when content above it disappears or changes its height. Safari has no CSS
 * scroll anchoring, and the list turns it off, because browsers would follow a row that moves away.
 */

export class ScrollAnchor {
  readonly #candidates: (container: HTMLElement) => readonly HTMLElement[]
  #container: HTMLElement | null = null
  #scroll = 0
  #places: readonly { readonly element: HTMLElement; readonly top: number }[] = []
  #wasHidden = false

  /**
   * `candidates` returns visible elements of the container. The first one that outlasts a change keeps its position on
   * screen.
   */
  constructor(candidates: (container: HTMLElement) => readonly HTMLElement[]) {
    this.#candidates = candidates
  }

  /** Attachment for the element that contains the candidates. */
  readonly watch = (container: HTMLElement): (() => void) => {
    this.#container = container
    const onscroll = (): void => {
      if (window.scrollY !== this.#scroll) this.save()
    }
    // Resize observers run after layout and before the paint, so the shift is never visible.
    const sizes = new ResizeObserver(() => this.#restore())
    sizes.observe(document.body)
    sizes.observe(container)
    window.addEventListener('scroll', onscroll)
    return () => {
      sizes.disconnect()
      window.removeEventListener('scroll', onscroll)
    }
  }

  /** Accepts the current layout. Call it after a change whose scroll position is already right. */
  save(): void {
    if (this.#isHidden()) this.#wasHidden = true
    if (this.#wasHidden || this.#container === null) return
    this.#scroll = window.scrollY
    this.#places =
      this.#scroll > 0 ? this.#candidates(this.#container).map((element) => ({ element, top: layoutTop(element) })) : []
  }

  #restore(): void {
    if (this.#isHidden()) return this.save()
    const { scrollY, innerHeight } = window
    const isClamped = scrollY < this.#scroll && scrollY + innerHeight >= document.documentElement.scrollHeight - 1
    const place = this.#places.find(({ element }) => element.isConnected)
    // Any other scrolling since the last save came from the user, the page or the browser's own anchoring, and takes
    // precedence.
    if (place !== undefined && (scrollY === this.#scroll || isClamped || this.#wasHidden)) {
      const top = this.#scroll + layoutTop(place.element) - place.top
      if (Math.abs(top - scrollY) > 1) window.scrollTo({ top, behavior: 'instant' })
    }
    this.#wasHidden = false
    this.save()
  }

  /** On a phone, the cluster panel hides the list. */
  #isHidden(): boolean {
    return this.#container?.offsetParent === null
  }
}

/** The distance from the top of the document. Unlike a bounding box, it ignores running animations. */
function layoutTop(element: Element | null): number {
  return element instanceof HTMLElement ? element.offsetTop + layoutTop(element.offsetParent) : 0
}
