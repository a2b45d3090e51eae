/**
 * Passes focus to a neighbour when the focused element disappears, whoever caused it. Browsers remember the position
 * only for the next Tab press: until then no other key works, and a screen reader starts again at the top. Recovery
 * never scrolls or opens an on-screen keyboard.
 */

/** An element that has or had focus, and its position in the document. */
interface FocusPosition {
  readonly element: HTMLElement
  /** A live range, which the browser moves to the nearest remaining ancestor when the element is removed. */
  readonly range: Range
}

/** `data-risky` marks a button that a key meant for the lost element must not press. */
const FOCUSABLE = ':is(a[href], button, input, textarea, [tabindex]):not([tabindex="-1"], [data-risky])'
const TEXT_FIELD = 'textarea, input:not([type=checkbox], [type=radio])'

const tabStops = new WeakMap<Element, () => HTMLElement | null>()
/** Null if nothing has focus because the user or the page wanted that. */
let focused: FocusPosition | null = null

/** Call once for the whole page. Returns a cleanup function. */
export function keepFocus(): () => void {
  let input = 'key'
  const check = (): void => {
    const lost = focused
    if (
      lost === null ||
      (lost.element.isConnected && !lost.element.matches(':disabled') && lost.element === document.activeElement)
    ) {
      return
    }
    // Wait one frame, so that code that moves focus deliberately goes first.
    requestAnimationFrame(() => {
      if (focused !== lost || isUsable(lost.element)) return
      focused = null
      if (needsFocus(lost, input)) focusNeighbour(lost)
    })
  }
  const onblur = ({ target }: Event): void =>
    // Chromium also fires `blur` just before it removes an element.
    queueMicrotask(() => {
      if (focused?.element !== target || target === document.activeElement) return
      if (isUsable(focused.element)) focused = null
      else check()
    })
  const changes = new MutationObserver(check)
  changes.observe(document.body, { childList: true, subtree: true, attributeFilter: ['disabled'] })
  const controller = new AbortController()
  const options = { capture: true, signal: controller.signal }
  window.addEventListener('pointerdown', ({ pointerType }) => (input = pointerType), options)
  window.addEventListener('keydown', () => (input = 'key'), options)
  window.addEventListener('focusin', () => (focused = positionOf(document.activeElement)), options)
  window.addEventListener('blur', onblur, options)
  return () => {
    changes.disconnect()
    controller.abort()
  }
}

/**
 * Call when a dialog, menu or panel opens. The returned function focuses the opener again, or its neighbour if it has
 * disappeared.
 */
export function rememberFocus(opener: Element | null = document.activeElement): () => void {
  const position = positionOf(opener)
  return () => {
    if (position === null) focused = positionOf(document.activeElement)
    else if (!focusInPlace(position.element)) focusNeighbour(position)
  }
}

/**
 * Attachment for a widget with a single tab stop, such as the list. Focus that is lost inside it goes to `tabStop()`.
 */
export function recoverFocusTo(tabStop: () => HTMLElement | null): (widget: Element) => void {
  return (widget) => void tabStops.set(widget, tabStop)
}

/**
 * Focuses without scrolling. Returns false if the element is hidden or disabled, or would open an on-screen keyboard.
 */
export function focusInPlace(element: HTMLElement | null): boolean {
  if (element === null || (element.matches(TEXT_FIELD) && matchMedia('(pointer: coarse)').matches)) return false
  element.focus({ preventScroll: true })
  if (document.activeElement !== element) return false
  // A window in the background gets no focus events.
  focused = positionOf(element)
  return true
}

function positionOf(element: Element | null): FocusPosition | null {
  if (!(element instanceof HTMLElement) || element === document.body) return null
  const range = new Range()
  range.setStart(element, 0)
  return { element, range }
}

function isUsable(element: HTMLElement): boolean {
  return element.getClientRects().length > 0 && !element.matches(':disabled')
}

/** `input`: the pointer type of the user's last press, or "key". */
function needsFocus({ element, range }: FocusPosition, input: string): boolean {
  const ancestors = ancestorsOf(range.startContainer)
  if (ancestors.some((ancestor) => tabStops.has(ancestor))) return true
  const isPressable = element.matches('button, a')
  // Only the mount point is left, so another page has opened, which decides about focus itself.
  if (ancestors.length <= 1) return isPressable && input === 'key'
  // Mouse users do not see where focus goes, and Space, meant to scroll, would press the neighbour.
  return !isPressable || input !== 'mouse'
}

/** The node, if it is an element, and its ancestors inside the body, innermost first. */
function ancestorsOf(node: Node | null): readonly Element[] {
  return node instanceof Element && node !== document.body ? [node, ...ancestorsOf(node.parentNode)] : []
}

function focusNeighbour({ range }: FocusPosition): void {
  const ancestors = ancestorsOf(range.startContainer)
  if (ancestors.some((ancestor) => focusInPlace(tabStops.get(ancestor)?.() ?? null))) return
  const candidates = ancestors.flatMap((ancestor) => neighboursIn(ancestor, range))
  // The page does not scroll to the new focus, so visible elements go first.
  if (!candidates.some((element) => isInViewport(element) && focusInPlace(element))) candidates.some(focusInPlace)
}

/**
 * Following elements come first. Among preceding ones, buttons come last, because a repeated key press would trigger an
 * unexpected action.
 */
function neighboursIn(ancestor: Element, position: Range): readonly HTMLElement[] {
  const all = [...ancestor.querySelectorAll<HTMLElement>(FOCUSABLE)]
  const following = all.filter((element) => position.comparePoint(element, 0) > 0)
  const preceding = all.slice(0, all.length - following.length).toReversed()
  return [...following, ...preceding.toSorted((a, b) => Number(a.matches('button')) - Number(b.matches('button')))]
}

export function isInViewport(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect()
  return bottom > 0 && top < window.innerHeight
}
