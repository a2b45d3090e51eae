/** Pasting into a field for items. Words are inserted at the caret. A list becomes items, together with the text around the caret. */
import type { NewItem } from '../../view.ts'
import { clean, cleanLine } from '../../text/clean.ts'
import { itemsOf } from '../../text/pasted.ts'
import { tickedIn } from '../../text/ticked.ts'

/** The field's text before and after the caret. */
interface CaretSides {
  readonly before: string
  readonly after: string
}

export type Pasted = { readonly words: string } | { readonly items: readonly NewItem[] }

/** For `onpaste` of a field. `add` is given the items, which then contain all text of the field. Words are inserted here. */
export function takePaste(
  event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement },
  add: (items: readonly NewItem[]) => void,
): void {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  const ticked = tickedIn(event.clipboardData?.getData('text/html') ?? '')
  const { value, selectionStart, selectionEnd } = event.currentTarget
  const pasted = pastedInto({ before: value.slice(0, selectionStart), after: value.slice(selectionEnd) }, text, ticked)
  // Nothing has to be changed, so the browser does it.
  if ('words' in pasted && pasted.words === text) return
  event.preventDefault()
  if ('items' in pasted) add(pasted.items)
  else if (pasted.words !== '') insert(event.currentTarget, pasted.words)
}

/** For `onpaste` of a field with one line. The browser can undo it, unlike a text that the page joined afterwards. */
export function pasteAsLine(event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement }): void {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  if (!/[\r\n]/.test(text)) return
  event.preventDefault()
  insert(event.currentTarget, fitted({ before: event.currentTarget.value, after: '' }, text, cleanLine(text)))
}

/** Pure. */
export function pastedInto({ before, after }: CaretSides, text: string, ticked: ReadonlySet<string> = new Set()): Pasted {
  const items = itemsOf(text).map((item) => (ticked.has(item.text) ? { ...item, done: true } : item))
  const [first] = items
  if (first === undefined) return { words: '' }
  const isAll = before.trim() === '' && after.trim() === ''
  const isOneLine = items.length === 1 && !first.text.includes('\n')
  // In a field, the tick would be lost.
  if (isOneLine && !(isAll && first.done))
    return { words: fitted({ before, after }, text, before.trim() === '' ? first.text : clean(text)) }
  return { items: joined({ before, after }, text, items) }
}

/** Replaces spaces and line breaks at the ends of copied words: by one space between words, otherwise by nothing. */
function fitted({ before, after }: CaretSides, text: string, words: string): string {
  const leading = /^\s/.test(text) && /\S$/.test(before) ? ' ' : ''
  const isBetween = after === '' ? /[ \u00a0]\s*$/.test(text) : /\s$/.test(text) && !/^[\s.,;:!?…)\]}»”’、。،؛؟]/.test(after)
  return `${leading}${words}${isBetween ? ' ' : ''}`
}

/**
 * The first item continues the text before the caret, and the text after it continues the last. A line break between them keeps them
 * apart.
 */
function joined({ before, after }: CaretSides, text: string, items: readonly NewItem[]): readonly NewItem[] {
  const all = [...items]
  const own = (words: string): NewItem => ({ text: clean(words), done: false })
  if (before.trim() !== '') {
    if (/^[^\S\r\n]*[\r\n]/.test(text)) all.unshift(own(before))
    else all[0] = own(`${before}${/^\s/.test(text) ? ' ' : ''}${all[0]!.text}`)
  }
  if (after.trim() !== '') {
    if (/[\r\n]\s*$/.test(text)) all.push(own(after))
    else all[all.length - 1] = own(`${all.at(-1)!.text}${/\s$/.test(text) ? ' ' : ''}${after}`)
  }
  return all
}

/** Inserts the text like typed text, so that the browser can undo it. */
export function insert(field: HTMLTextAreaElement, words: string): void {
  // Otherwise it belongs to what was typed before, and one undo would take back both.
  field.setSelectionRange(field.selectionStart, field.selectionEnd)
  if (document.execCommand('insertText', false, words)) return
  field.setRangeText(words, field.selectionStart, field.selectionEnd, 'end')
  field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertText', data: words }))
}
