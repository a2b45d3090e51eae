/** Lets the fields of a list's page submit their text before the tab goes on to another list or to the front page. */
const handlers = new Set<() => void>()

/** Returns a function that removes the handler. */
export function beforeListCloses(handler: () => void): () => void {
  handlers.add(handler)
  return () => void handlers.delete(handler)
}

/** Call while the list is still open. Teardown is too late, and Svelte shows it outdated state, so text would be submitted twice. */
export function submitTypedText(): void {
  for (const handler of handlers) handler()
}
