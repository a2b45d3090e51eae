/** Tells the stylesheet how much of the window the on-screen keyboard covers. Returns a function that stops it. */
export function fitKeyboard(): (() => void) | undefined {
  const keyboard = window.visualViewport
  if (keyboard === null) return
  const fit = () => {
    const covered = Math.max(0, Math.round(window.innerHeight - keyboard.height - keyboard.offsetTop))
    // Zooming also changes the visible height, but covers nothing.
    document.documentElement.style.setProperty('--keyboard', keyboard.scale > 1.01 ? '0px' : `${covered}px`)
  }
  const client = new AbortController()
  keyboard.addEventListener('resize', fit, { signal: client.signal })
  keyboard.addEventListener('scroll', fit, { signal: client.signal })
  return () => client.abort()
}
