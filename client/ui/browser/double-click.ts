/** Makes a double click count once on a button that its first click removes. */

/**
 * The second click would land on whatever has taken the button's place: the next row's button, a toast's Undo, or the
 * page behind a menu or dialog. Returns a cleanup function.
 */
export function ignoreStraySecondClicks(): () => void {
  const controller = new AbortController()
  const options = { capture: true, signal: controller.signal }
  let firstButton: Element | null = null
  const handle = (event: MouseEvent): void => {
    if (event.type === 'click' && event.detail === 1) {
      firstButton = event.target instanceof Element ? event.target.closest('button.button, [role=menu] button') : null
    } else if (event.detail === 2 && firstButton?.isConnected === false) {
      event.preventDefault()
      event.stopPropagation()
    }
  }
  for (const type of ['mousedown', 'click'] as const) addEventListener(type, handle, options)
  return () => controller.abort()
}
