/** Lets a list page's fields submit their text before the tab navigates to another list or the front page. */
const handlers = new Set<() => void>()

/** Returns a function that removes the handler. */
export function beforeListCloses(handler: () => void): () => void {
  handlers.add(handler)
  return () => void handlers.delete(handler)
}

/**
 * Call while the list is still open. Component teardown is too late: Svelte exposes stale state there, so text would be
 * submitted twice.
 */
export function submitTypedText(): void {
  for (const handler of handlers) handler()
}
