/** Not every author can send a push message, so a subscribed, hidden page notifies after all if none comes (K17c). */

/** An author collects items for 31 seconds (K18a), and delivery gets ten more. */
const TIMEOUT_MS = 41_000
/** A single check at the end would miss a notification that the user has dismissed by then. */
const CHECKS = 10
export const PUSH_CHECK_MS = TIMEOUT_MS / CHECKS

/** Calls `show` unless a push notification appears in time. Returns a function that cancels it. */
export function showUnlessPushed(hasNotified: () => Promise<boolean>, show: () => void): () => void {
  let isSettled = false
  const check = async (isLast: boolean): Promise<void> => {
    if (await hasNotified()) cancel()
    else if (isLast && !isSettled) show()
  }
  // Not a chain of timers, which a hidden page may run only once a minute.
  const timers = Array.from({ length: CHECKS }, (_, k) =>
    setTimeout(() => check(k + 1 === CHECKS), (k + 1) * PUSH_CHECK_MS),
  )
  const cancel = (): void => {
    isSettled = true
    for (const timer of timers) clearTimeout(timer)
  }
  return cancel
}
