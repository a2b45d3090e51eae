/** Adds checkboxes to pasted plain text for the lines that are ticked only in the clipboard's HTML. */
import { insert } from '../browser/paste.ts'
import { itemsOf } from '../../text/pasted.ts'
import { asLines } from '../../text/saved-copy.ts'
import { checkSize } from '../../text/size.ts'
import { tickedIn } from '../../text/ticked.ts'

export function withTicks(text: string, markup: string): string {
  if (checkSize(text) !== null) return text
  const ticked = tickedIn(markup)
  const items = ticked.size === 0 || text.includes('\t') ? [] : itemsOf(text)
  if (!items.some((item) => ticked.has(item.text))) return text
  return items
    .map((item) => asLines(item.heading !== true && ticked.has(item.text) ? { ...item, done: true } : item))
    .join('\n')
}

/** `onpaste` handler for the import field. */
export function pasteWithTicks(event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement }): void {
  const copied = event.clipboardData?.getData('text/plain') ?? ''
  const text = withTicks(copied, event.clipboardData?.getData('text/html') ?? '')
  if (text === copied) return
  event.preventDefault()
  insert(event.currentTarget, text)
}
