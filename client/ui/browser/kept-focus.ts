/**
 * A button that is pressed by key may take itself away, as "Undo" does. The focus then goes on beside its place. Browsers remember that place
 * only for the next press of Tab, and until then no other key works.
 */

/** Where something is: in which element, and as which of its children. */
type Place = readonly [parent: Element, at: number]

const PRESSED = 'button, a'
const REACHED = 'a[href], button, input, textarea, [tabindex="0"]'

/** Call this once for the whole page. Returns how to end it. */
export function keepFocus(): () => void {
  let pressed: Element | null = null
  let places: readonly Place[] = []
  const removals = new MutationObserver(() => {
    if (pressed?.isConnected !== false) return
    pressed = null
    // Whoever moves the focus on purpose does so in this frame.
    requestAnimationFrame(() => document.activeElement === document.body && document.hasFocus() && goOnBeside(places))
  })
  const forget = (): void => {
    pressed = null
    removals.disconnect()
  }
  const client = new AbortController()
  const { signal } = client
  window.addEventListener('pointerdown', forget, { capture: true, signal })
  window.addEventListener(
    'focusin',
    ({ target }) => {
      forget()
      // Most of the time a row or a field has the focus. They keep it themselves.
      if (!(target instanceof Element) || !target.matches(PRESSED) || !target.matches(':focus-visible')) return
      pressed = target
      places = placesOf(target)
      removals.observe(document.body, { childList: true, subtree: true })
    },
    { signal },
  )
  return () => {
    forget()
    client.abort()
  }
}

/** From the inside out. */
function placesOf(element: Element): readonly Place[] {
  const parent = element.parentElement
  return parent === null ? [] : [[parent, [...parent.children].indexOf(element)], ...placesOf(parent)]
}

/** What follows comes first. Of what stands before, buttons come last: a second press would do something that nobody sees coming. */
function goOnBeside(places: readonly Place[]): void {
  for (const [parent, at] of places) {
    if (!parent.isConnected) continue
    const around = [...parent.children]
    if (around.slice(at).flatMap(reachedIn).some(takesFocus)) return
    const before = around.slice(0, at).flatMap(reachedIn).toReversed()
    if (before.toSorted((a, b) => Number(a.matches('button')) - Number(b.matches('button'))).some(takesFocus)) return
  }
}

function reachedIn(element: Element): readonly HTMLElement[] {
  const within = [...element.querySelectorAll<HTMLElement>(REACHED)]
  return (element.matches(REACHED) ? [element as HTMLElement, ...within] : within).filter(({ tabIndex }) => tabIndex >= 0)
}

/** What is hidden or disabled does not. */
function takesFocus(element: HTMLElement): boolean {
  element.focus()
  return document.activeElement === element
}
