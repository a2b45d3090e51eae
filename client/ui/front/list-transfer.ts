/** Hands a saved copy from the site's old address to a window at its new one. A saved copy contains no share links. */

const READY = 'flotilla-ready'

/** Opens the import at `address`, and sends it the file. Call it during a click, or the browser blocks the window. */
export function sendLists(address: string, file: Promise<File>): void {
  const { origin } = new URL(address)
  const target = open(`${address}?import`, '_blank')
  const handleMessage = async (event: MessageEvent): Promise<void> => {
    if (event.source !== target || event.origin !== origin || event.data !== READY) return
    removeEventListener('message', listener)
    target?.postMessage(await file, origin)
  }
  const listener = (event: MessageEvent): void => void handleMessage(event)
  if (target !== null) addEventListener('message', listener)
}

/**
 * Asks the window that opened this one for its file. Any site can be that window, so `onfile` must only show a preview.
 */
export function receiveLists(onfile: (file: File) => void): void {
  history.replaceState(null, '', location.pathname)
  // The DOM types declare `opener` as any.
  const source = window.opener as Window | null
  const listener = (event: MessageEvent): void => {
    if (event.source !== source || !(event.data instanceof File)) return
    removeEventListener('message', listener)
    onfile(event.data)
  }
  addEventListener('message', listener)
  source?.postMessage(READY, '*')
}
