/** Handles files and text that are dropped on the page, or pasted outside any field. */

const FIELDS = 'input:not([type=checkbox]), textarea, [contenteditable]'

/** Listens on the document, and calls `take` with the files or the text. Returns a cleanup function. */
export function watchDropAndPaste(
  take: (what: readonly File[] | string) => void,
  dragging: (isOver: boolean) => void,
): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const isOutsideFields = ({ target }: Event): boolean =>
    document.querySelector('dialog[open]') === null && !(target instanceof Element && target.closest(FIELDS) !== null)
  /** The drag started on this page. */
  let isOwn = false
  const isWanted = (event: DragEvent): boolean =>
    !isOwn &&
    event.dataTransfer?.types.some((type) => type === 'Files' || type === 'text/plain') === true &&
    isOutsideFields(event)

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
