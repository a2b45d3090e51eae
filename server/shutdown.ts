/** Ends a server or keeper process gracefully. */

const END_WITHIN_MS = 4_500

/**
 * Calls `close` at the first signal, and exits when it is done or takes too long. Further signals are ignored: under npm one Ctrl-C arrives
 * twice, and the second would end the process before the keeper has handed its lists over.
 */
export function closeOnSignals(close: () => Promise<void>): void {
  let isClosing = false
  const handler = (): void => {
    if (isClosing) return
    isClosing = true
    setTimeout(() => process.exit(0), END_WITHIN_MS)
    void close().then(() => process.exit(0))
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, handler)
  // After a hang-up, or when Ctrl-C has ended the other end of a pipe, each line of the log fails.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})
}
