/** Measures the on-screen keyboard, and keeps the focused field above it. */

/** In px from the top of the window. */
export interface VerticalSpan {
  readonly top: number
  readonly bottom: number
}

/** A smaller loss of height is the browser's toolbar, which appears while the user scrolls. */
const KEYBOARD_MIN_PX = 120

/** Sets the CSS variable `--keyboard` to the height that the on-screen keyboard covers. Returns a cleanup function. */
export function trackKeyboardHeight(): (() => void) | undefined {
  const viewport = window.visualViewport
  if (viewport === null) return
  let lastHeight = viewport.height
  const update = () => {
    const covered = Math.max(0, Math.round(window.innerHeight - visibleSpan().bottom))
    // Zooming also changes the visible height, but covers nothing.
    const isZoomed = viewport.scale > 1.01
    document.documentElement.style.setProperty('--keyboard', isZoomed ? '0px' : `${covered}px`)
    if (!isZoomed && lastHeight - viewport.height >= KEYBOARD_MIN_PX) requestAnimationFrame(revealField)
    lastHeight = viewport.height
  }
  const controller = new AbortController()
  viewport.addEventListener('resize', update, { signal: controller.signal })
  viewport.addEventListener('scroll', update, { signal: controller.signal })
  return () => controller.abort()
}

/** The part of the window that the keyboard leaves. */
export function visibleSpan(): VerticalSpan {
  const { offsetTop = 0, height = innerHeight } = window.visualViewport ?? {}
  return { top: offsetTop, bottom: offsetTop + height }
}

export function focusedField(): Element | null {
  return document.activeElement?.closest('textarea, input:not([type=checkbox])') ?? null
}

/** The browser reveals the field too, but the page may change its layout for the smaller window after that. */
function revealField(): void {
  const field = focusedField()
  if (field === null) return
  const [box, visible] = [field.getBoundingClientRect(), visibleSpan()]
  if (box.top < visible.top || box.bottom > visible.bottom) field.scrollIntoView({ block: 'nearest' })
}
