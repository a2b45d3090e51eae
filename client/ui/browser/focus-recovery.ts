/**
 * Moves focus to a nearby element when a keyboard-focused button, such as "Undo", removes itself. Browsers remember the position only for
 * the next Tab press, and until then no other key works.
 */

/** A DOM position: the parent element and the child index. */
type DomPosition = readonly [parent: Element, at: number]

const PRESSABLE = 'button, a'
const FOCUSABLE = 'a[href], button, input, textarea, [tabindex="0"]'

/** Call once for the whole page. Returns a cleanup function. */
export function keepFocus(): () => void {
  let pressed: Element | null = null
  let positions: readonly DomPosition[] = []
  const removals = new MutationObserver(() => {
    if (pressed?.isConnected !== false) return
    pressed = null
    // Wait one frame, so that code that moves focus deliberately goes first.
    requestAnimationFrame(() => document.activeElement === document.body && document.hasFocus() && focusNearest(positions))
  })
  const forget = (): void => {
    pressed = null
    removals.disconnect()
  }
  const controller = new AbortController()
  const { signal } = controller
  window.addEventListener('pointerdown', forget, { capture: true, signal })
  window.addEventListener(
    'focusin',
    ({ target }) => {
      forget()
      // Track only buttons and links. Rows and fields, which usually have focus, restore it themselves.
      if (!(target instanceof Element) || !target.matches(PRESSABLE) || !target.matches(':focus-visible')) return
      pressed = target
      positions = positionsOf(target)
      removals.observe(document.body, { childList: true, subtree: true })
    },
    { signal },
  )
  return () => {
    forget()
    controller.abort()
  }
}

/** The position of the element and of each ancestor, innermost first. */
function positionsOf(element: Element): readonly DomPosition[] {
  const parent = element.parentElement
  return parent === null ? [] : [[parent, [...parent.children].indexOf(element)], ...positionsOf(parent)]
}

/** Prefers following elements. Among preceding ones, buttons come last, because a repeated key press would trigger an unexpected action. */
function focusNearest(positions: readonly DomPosition[]): void {
  for (const [parent, at] of positions) {
    if (!parent.isConnected) continue
    const around = [...parent.children]
    if (around.slice(at).flatMap(focusableIn).some(tryFocus)) return
    const before = around.slice(0, at).flatMap(focusableIn).toReversed()
    if (before.toSorted((a, b) => Number(a.matches('button')) - Number(b.matches('button'))).some(tryFocus)) return
  }
}

function focusableIn(element: Element): readonly HTMLElement[] {
  const within = [...element.querySelectorAll<HTMLElement>(FOCUSABLE)]
  return (element.matches(FOCUSABLE) ? [element as HTMLElement, ...within] : within).filter(({ tabIndex }) => tabIndex >= 0)
}

/** Tries to focus the element. Returns false if it is hidden or disabled. */
function tryFocus(element: HTMLElement): boolean {
  element.focus()
  return document.activeElement === element
}
