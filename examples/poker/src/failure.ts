/** Tells the user why `openRoom` failed. Throws the error again, so that React never starts without a room. */
export function explainFailure(error: Error & { code?: string }): never {
  document.querySelector('[role=status]')!.textContent =
    error.code === 'link'
      ? 'This link is incomplete. Ask for it again, and copy all of it.'
      : `The room did not open. ${error.message}`
  document.getElementById('new-room')?.toggleAttribute('hidden', error.code !== 'link')
  // Pasting the whole link changes only the fragment, which does not load the page again.
  addEventListener('hashchange', () => location.reload())
  throw error
}
