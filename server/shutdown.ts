/** Graceful shutdown for a server or keeper process. */

const SHUTDOWN_TIMEOUT_MS = 4_500

/**
 * Calls `close` at the first signal, and exits when it is done or takes too long. Further signals are ignored: under
 * npm one Ctrl-C arrives twice, and the second would end the process before the keeper has handed its lists over.
 */
export function closeOnSignals(close: () => Promise<void>): void {
  let isClosing = false
  const handler = (): void => {
    if (isClosing) return
    isClosing = true
    setTimeout(() => process.exit(0), SHUTDOWN_TIMEOUT_MS)
    void close().then(() => process.exit(0))
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, handler)
  // Ignore write errors: after SIGHUP, or once Ctrl-C has killed the reader of a pipe, every log line fails.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})
}
