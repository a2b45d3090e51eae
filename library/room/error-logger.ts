/**
 * Logs the errors of timers, `onPeople` and `upgrade`. They have no caller, and throwing them would end a server's
 * process.
 */

/** Logs each message once, because a broken timer function fails at every change. */
export function errorLogger(): (message: string, thrown?: unknown) => void {
  const logged = new Set<string>()
  return (message, thrown) => {
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    if (!logged.has(message)) console.error(`Flotilla: ${message}`, ...(thrown === undefined ? [] : [thrown]))
    logged.add(message)
  }
}
