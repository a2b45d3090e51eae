/** Handles files that are dropped anywhere on the page, and what is dropped or pasted outside its fields and sheets. */

const FIELDS = 'input:not([type=checkbox]), textarea, [contenteditable]'

/** Listens on the document, and calls `take` with the files or the text. Returns a cleanup function. */
export function watchDropAndPaste(
  take: (what: readonly File[] | string) => void,
  dragging: (isOver: boolean) => void,
): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const isInField = ({ target }: Event): boolean => target instanceof Element && target.closest(FIELDS) !== null
  const isOutsideFields = (event: Event): boolean =>
    document.querySelector('dialog[open]') === null && !isInField(event)
  /** The drag started on this page. */
  let isOwn = false
  const isWanted = (event: DragEvent): boolean => {
    if (isOwn) return false
    if (!hasType(event, 'Files')) return hasType(event, 'text/plain') && isOutsideFields(event)
    // A picture from a web page is a file too, but it comes with HTML, and a field takes its address.
    return !(hasType(event, 'text/html') && isInField(event))
  }

  document.addEventListener('dragstart', () => (isOwn = true), { signal })
  document.addEventListener('dragend', () => (isOwn = false), { signal })
  document.addEventListener(
    'dragover',
    (event) => {
      if (!isWanted(event)) return dragging(false)
      event.preventDefault()
      event.dataTransfer!.dropEffect = 'copy'
      dragging(true)
    },
    { signal },
  )
  // Without a related target, the pointer has left the window.
  document.addEventListener('dragleave', (event) => event.relatedTarget === null && dragging(false), { signal })
  document.addEventListener(
    'drop',
    (event) => {
      dragging(false)
      if (!isWanted(event)) return
      event.preventDefault()
      // Closes sheets as Esc does, so that an open question gets its answer.
      for (const sheet of document.querySelectorAll('dialog[open]')) sheet.dispatchEvent(new Event('cancel'))
      readTransfer(event.dataTransfer, take)
    },
    { signal },
  )
  document.addEventListener(
    'paste',
    (event) => {
      const hasOnlyFile = event.clipboardData?.getData('text/plain') === '' && event.clipboardData.files.length > 0
      if (
        event.defaultPrevented ||
        document.querySelector('dialog[open]') !== null ||
        !(hasOnlyFile || isOutsideFields(event))
      ) {
        return
      }
      event.preventDefault()
      readTransfer(event.clipboardData, take)
    },
    { signal },
  )
  return () => controller.abort()
}

/** Keeps the browser from opening a dropped file, while the page cannot take one. Returns a cleanup function. */
export function refuseDroppedFiles(): () => void {
  const refuse = (event: DragEvent): void => {
    if (!hasType(event, 'Files')) return
    event.preventDefault()
    event.dataTransfer!.dropEffect = 'none'
  }
  document.addEventListener('dragover', refuse)
  return () => document.removeEventListener('dragover', refuse)
}

const hasType = ({ dataTransfer }: DragEvent, type: string): boolean => dataTransfer?.types.includes(type) === true

function readTransfer(data: DataTransfer | null, take: (what: readonly File[] | string) => void): void {
  const files = [...(data?.files ?? [])]
  const dropped = [...(data?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? [])
  if (dropped.some((entry) => entry.isDirectory)) {
    import('../../import/folders.ts')
      .then(({ collectFiles: filesIn }) => filesIn(dropped))
      .then(take, () => take(files))
    return
  }
  if (files.length > 0) return take(files)
  const [text, markup] = ['text/plain', 'text/html'].map((type) => data?.getData(type) ?? '') as [string, string]
  if (text === '') return
  if (markup === '') return take(text)
  // Imported on demand, because the page does not need it earlier.
  import('../import/paste-with-ticks.ts').then(
    ({ withTicks }) => take(withTicks(text, markup)),
    () => take(text),
  )
}
