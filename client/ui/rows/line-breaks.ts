/**
 * Some phone keyboards insert a line break instead of sending an Enter key. This module detects that and treats it as
 * Enter.
 */
import { hasTable } from '../../text/tables.ts'

export type InsertedBreak =
  /** An Enter at offset `at`. `text` does not include the line break. */
  | { readonly is: 'enter'; readonly text: string; readonly at: number }
  /** Several lines inserted at once, for example from the keyboard's clipboard. */
  | { readonly is: 'lines'; readonly text: string }

/** The line break that the change from `before` to `after` inserted, or null. */
export function insertedBreak(before: string, after: string): InsertedBreak | null {
  const { head, typed } = insertion(before, after)
  const first = typed.indexOf('\n')
  if (first < 0) return null
  if (first < typed.length - 1) return { is: 'lines', text: after }
  const at = head + first
  return { is: 'enter', text: after.slice(0, at) + after.slice(at + 1), at }
}

/** The text that the change from `before` to `after` inserted, and its offset. */
function insertion(before: string, after: string): { readonly head: number; readonly typed: string } {
  const most = Math.min(before.length, after.length)
  let head = 0
  while (head < most && before[head] === after[head]) head++
  let tail = 0
  while (tail < most - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return { head, typed: after.slice(head, after.length - tail) }
}

export interface InputHandlers {
  /** The field's text in the app's state. During an input event, that is the text before the input. */
  readonly text: () => string
  readonly typed: (text: string) => void
  readonly enter: (at: number) => void
  readonly lines: (text: string) => void
  /** Gets only the inserted table. The field returns to its previous text. If omitted, a table is `lines`. */
  readonly table?: (text: string) => void
}

/** Handles input events on a field. Returns a cleanup function. */
export function handleInput(
  field: HTMLTextAreaElement,
  { text, typed, enter, lines, table }: InputHandlers,
): () => void {
  const onInput = (event: Event): void => {
    const inserted = insertedBreak(text(), field.value)
    if (inserted === null) return typed(field.value)
    // The field must not be modified during IME composition. Another event follows when it ends.
    if (event instanceof InputEvent && event.isComposing) return
    if (inserted.is === 'lines') {
      const added = insertion(text(), field.value).typed
      if (table !== undefined && hasTable(added)) table(added)
      else lines(inserted.text)
    } else {
      field.value = inserted.text
      field.setSelectionRange(inserted.at, inserted.at)
      typed(inserted.text)
      enter(inserted.at)
    }
    // The app's state never contained the line break, so Svelte may not update the field.
    if (field.value !== text()) field.value = text()
  }
  const controller = new AbortController()
  field.addEventListener('input', onInput, { signal: controller.signal })
  field.addEventListener('compositionend', onInput, { signal: controller.signal })
  return () => controller.abort()
}
