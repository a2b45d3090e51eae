/** Drops a text or files on a page, or pastes them outside any field. */
import type { Page } from 'playwright-core'

/** With a `fileName`, the text is dropped or pasted as a file of that name. */
export function dropOrPaste(page: Page, kind: 'drop' | 'paste', text: string, fileName = ''): Promise<void> {
  return fileName === '' ? dropOrPasteAll(page, kind, text, {}) : dropOrPasteAll(page, kind, '', { [fileName]: text })
}

/** `files` maps file names to their text or bytes. */
export function dropOrPasteAll(
  page: Page,
  kind: 'drop' | 'paste',
  text: string,
  files: Readonly<Record<string, string | readonly number[]>>,
): Promise<void> {
  return page.evaluate(
    ([kind, text, files]) => {
      const data = new DataTransfer()
      if (text !== '') data.setData('text/plain', text)
      for (const [name, content] of Object.entries(files)) {
        data.items.add(new File([typeof content === 'string' ? content : Uint8Array.from(content)], name))
      }
      const settings = { bubbles: true, cancelable: true }
      const events =
        kind === 'paste'
          ? [new ClipboardEvent('paste', { ...settings, clipboardData: data })]
          : ['dragover', 'drop'].map((name) => new DragEvent(name, { ...settings, dataTransfer: data }))
      for (const event of events) document.body.dispatchEvent(event)
    },
    [kind, text, files] as const,
  )
}
