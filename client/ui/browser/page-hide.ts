/**
 * Runs handlers on `pagehide`. The listener is added at module load, so that it runs before the listeners that close
 * the list: browsers call window listeners in registration order, capturing or not.
 */
const handlers = new Set<() => void>()

addEventListener('pagehide', () => {
  for (const handler of handlers) handler()
})

/** Returns a function that removes the handler. */
export function beforePageHide(handler: () => void): () => void {
  handlers.add(handler)
  return () => void handlers.delete(handler)
}
