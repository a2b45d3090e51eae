/** Some phone keyboards do not send an Enter key. They insert a line break, which is treated as Enter here. */

export type Broken =
  /** An Enter at position `at`. `text` does not include it. */
  | { readonly is: 'enter'; readonly text: string; readonly at: number }
  /** Several lines at once, for example from the clipboard of the keyboard. */
  | { readonly is: 'lines'; readonly text: string }

/** The line break that this change of a text added. Null if there is none. */
export function brokenBy(before: string, after: string): Broken | null {
  const most = Math.min(before.length, after.length)
  let head = 0
  while (head < most && before[head] === after[head]) head++
  let tail = 0
  while (tail < most - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const typed = after.slice(head, after.length - tail)
  const first = typed.indexOf('\n')
  if (first < 0) return null
  if (first < typed.length - 1) return { is: 'lines', text: after }
  const at = head + first
  return { is: 'enter', text: after.slice(0, at) + after.slice(at + 1), at }
}

export interface Listener {
  /** The field's text as the page knows it. During an input event, that is the text before it. */
  readonly text: () => string
  readonly typed: (text: string) => void
  readonly enter: (at: number) => void
  readonly lines: (text: string) => void
}

/** Listens to input in a field. Returns a function that stops it. */
export function listen(field: HTMLTextAreaElement, { text, typed, enter, lines }: Listener): () => void {
  const look = (event: Event): void => {
    const broken = brokenBy(text(), field.value)
    if (broken === null) return typed(field.value)
    // A word is being composed, so the field must not be changed. Another event follows when it ends.
    if (event instanceof InputEvent && event.isComposing) return
    if (broken.is === 'lines') lines(broken.text)
    else {
      field.value = broken.text
      field.setSelectionRange(broken.at, broken.at)
      typed(broken.text)
      enter(broken.at)
    }
    // The page does not know of the line break, so it may see no reason to update the field.
    if (field.value !== text()) field.value = text()
  }
  const client = new AbortController()
  field.addEventListener('input', look, { signal: client.signal })
  field.addEventListener('compositionend', look, { signal: client.signal })
  return () => client.abort()
}
