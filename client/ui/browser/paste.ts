/**
 * Handles pasting into an item field. A single line is inserted at the caret. A list becomes items, merged with the
 * text around the caret.
 */
import type { NewItem } from '../../view.ts'
import { clean, cleanLine } from '../../text/clean.ts'
import { parseHeading } from '../../text/heading.ts'
import { itemsOf } from '../../text/pasted.ts'
import { hasTable } from '../../text/tables.ts'
import { tickedIn } from '../../text/ticked.ts'

/** The field's text before and after the caret. */
interface CaretSides {
  readonly before: string
  readonly after: string
}

export type Pasted = { readonly text: string } | { readonly items: readonly NewItem[] }

/**
 * `onpaste` handler for an item field. Inserts a single line itself. For a list, calls `add` with items that include
 * the field's existing text. A table goes to `preview`, where the user sees which of its columns are imported.
 */
export function handlePaste(
  event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement },
  add: (items: readonly NewItem[]) => void,
  preview: (table: string) => void,
): void {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  if (hasTable(text)) {
    event.preventDefault()
    return preview(text)
  }
  const ticked = tickedIn(event.clipboardData?.getData('text/html') ?? '')
  const { value, selectionStart, selectionEnd } = event.currentTarget
  const pasted = pastedInto({ before: value.slice(0, selectionStart), after: value.slice(selectionEnd) }, text, ticked)
  // The text needs no cleaning, so let the browser paste it.
  if ('text' in pasted && pasted.text === text) return
  event.preventDefault()
  if ('items' in pasted) add(pasted.items)
  else if (pasted.text !== '') insert(event.currentTarget, pasted.text)
}

/**
 * `onpaste` handler for a single-line field. Joins the lines before inserting them, so that the browser's undo still
 * works.
 */
export function pasteAsLine(event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement }): void {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  if (!/[\r\n]/.test(text)) return
  event.preventDefault()
  insert(event.currentTarget, withSpacing({ before: event.currentTarget.value, after: '' }, text, cleanLine(text)))
}

/** Decides whether a paste becomes inline text or items. Has no side effects. */
export function pastedInto(
  { before, after }: CaretSides,
  text: string,
  ticked: ReadonlySet<string> = new Set(),
): Pasted {
  const items = itemsOf(text).map((item) =>
    item.heading !== true && ticked.has(item.text) ? { ...item, done: true } : item,
  )
  const [first] = items
  if (first === undefined) return { text: '' }
  const isAll = before.trim() === '' && after.trim() === ''
  const isOneLine = items.length === 1 && !first.text.includes('\n')
  // A marked line pasted into an empty field becomes an item if inline text would lose its tick, or turn "[ ] Note:"
  // into a heading.
  const needsMark = first.done || (first.heading !== true && parseHeading(first.text) !== null)
  if (isOneLine && !(isAll && needsMark)) {
    return {
      text: withSpacing(
        { before, after },
        text,
        before.trim() === '' && first.heading !== true ? first.text : clean(text),
      ),
    }
  }
  return { items: mergeAtCaret({ before, after }, text, items) }
}

/** Normalizes whitespace around pasted text: one space where it separates words, otherwise none. */
function withSpacing({ before, after }: CaretSides, text: string, content: string): string {
  const leading = /^\s/.test(text) && /\S$/.test(before) ? ' ' : ''
  const isBetween =
    after === '' ? /[ \u00a0]\s*$/.test(text) : /\s$/.test(text) && !/^[\s.,;:!?…)\]}»”’、。،؛؟]/.test(after)
  return `${leading}${content}${isBetween ? ' ' : ''}`
}

/**
 * Joins the first item to the text before the caret, and the last to the text after it, unless a line break separates
 * them. Headings are never joined.
 */
function mergeAtCaret({ before, after }: CaretSides, text: string, items: readonly NewItem[]): readonly NewItem[] {
  const all = [...items]
  const toItem = (content: string): NewItem => ({ text: clean(content), done: false })
  if (before.trim() !== '') {
    if (all[0]!.heading === true || /^[^\S\r\n]*[\r\n]/.test(text)) all.unshift(toItem(before))
    else all[0] = toItem(`${before}${/^\s/.test(text) ? ' ' : ''}${all[0]!.text}`)
  }
  if (after.trim() !== '') {
    if (all.at(-1)!.heading === true || /[\r\n]\s*$/.test(text)) all.push(toItem(after))
    else all[all.length - 1] = toItem(`${all.at(-1)!.text}${/\s$/.test(text) ? ' ' : ''}${after}`)
  }
  return all
}

/** Inserts text as if typed, so that the browser can undo it. */
export function insert(field: HTMLTextAreaElement, content: string): void {
  // Starts a new undo step. Otherwise one undo would also revert the preceding typing.
  field.setSelectionRange(field.selectionStart, field.selectionEnd)
  if (document.execCommand('insertText', false, content)) return
  field.setRangeText(content, field.selectionStart, field.selectionEnd, 'end')
  field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertText', data: content }))
}
