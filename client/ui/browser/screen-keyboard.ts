/** Sets the CSS variable `--keyboard` to the height that the on-screen keyboard covers. Returns a cleanup function. */
export function trackKeyboardHeight(): (() => void) | undefined {
  const viewport = window.visualViewport
  if (viewport === null) return
  const update = () => {
    const covered = Math.max(0, Math.round(window.innerHeight - viewport.height - viewport.offsetTop))
    // Zooming also changes the visible height, but covers nothing.
    document.documentElement.style.setProperty('--keyboard', viewport.scale > 1.01 ? '0px' : `${covered}px`)
  }
  const controller = new AbortController()
  viewport.addEventListener('resize', update, { signal: controller.signal })
  viewport.addEventListener('scroll', update, { signal: controller.signal })
  return () => controller.abort()
}
