/** Keeps the screen on while this page is visible. Returns a function that ends that. */
export function keepScreenOn(): () => void {
  const controller = new AbortController()
  const { signal } = controller
  let lock: WakeLockSentinel | null = null
  let isRequesting = false
  const request = async (): Promise<void> => {
    if (isRequesting || lock?.released === false || document.hidden) return
    isRequesting = true
    // The browser may refuse, for example to save the battery.
    lock = await navigator.wakeLock.request('screen').catch(() => null)
    isRequesting = false
    if (signal.aborted) await lock?.release()
  }
  // The browser releases the lock when the page is hidden, and Safari grants one only after a gesture.
  for (const type of ['visibilitychange', 'click']) document.addEventListener(type, () => void request(), { signal })
  void request()
  return () => {
    controller.abort()
    void lock?.release()
  }
}
