/** Defers rendering work. */

/** A hidden page gets no animation frames. */
const WAIT_MAX_MS = 500
/** A busy browser may never be idle. */
const IDLE_TIMEOUT_MS = 100

/** Runs `work` once, after the next frame has been painted. */
export function afterPaint(work: () => void): void {
  const frame = requestAnimationFrame(() => {
    clearTimeout(timer)
    setTimeout(work)
  })
  const timer = setTimeout(
    () => {
      cancelAnimationFrame(frame)
      work()
    },
    document.hidden ? 0 : WAIT_MAX_MS,
  )
}

/** Returns a function that cancels `work`. Safari does not have requestIdleCallback. */
export function whenIdle(work: () => void): () => void {
  if ('requestIdleCallback' in window) {
    const request = requestIdleCallback(work, { timeout: IDLE_TIMEOUT_MS })
    return () => cancelIdleCallback(request)
  }
  return later(work, IDLE_TIMEOUT_MS / 4)
}

export function later(work: () => void, delay: number): () => void {
  const timer = setTimeout(work, delay)
  return () => clearTimeout(timer)
}
