/** Fields with a limited length. `maxlength` would cut an emoji in half without any message. */
import { nameIsFull } from '../messages/general.ts'
import { fitting } from '../../text/graphemes.ts'

type Field = HTMLInputElement | HTMLTextAreaElement

/** Attach this to a field. Removes whole characters that exceed `max` UTF-16 units, and lets the browser show the reason. */
export function limited(max: number): (field: Field) => () => void {
  return (field) => {
    const client = new AbortController()
    const on = (type: string, listener: (event: Event) => void): void =>
      // In the capture phase, before other listeners read the field.
      field.addEventListener(type, listener, { capture: true, signal: client.signal })
    const settle = (): void => field.setCustomValidity('')
    on('input', (event) => {
      settle()
      if (!(event as InputEvent).isComposing && hold(field, max)) tell(field, max)
    })
    on('compositionend', () => {
      if (hold(field, max)) field.dispatchEvent(new InputEvent('input', { bubbles: true }))
    })
    // The message does not prevent the user from submitting the text that fits.
    for (const type of ['keydown', 'blur']) on(type, settle)
    return () => client.abort()
  }
}

function tell(field: Field, max: number): void {
  field.setCustomValidity(nameIsFull(max))
  field.reportValidity()
}

/** Removes the end of the last input, which ends at the caret. Returns true if the text was too long. */
function hold(field: Field, max: number): boolean {
  const { value } = field
  if (value.length <= max) return false
  const caret = field.selectionStart ?? value.length
  const after = value.slice(caret)
  const before = fitting(value.slice(0, caret), Math.max(max - after.length, 0))
  field.value = before + fitting(after, max - before.length)
  field.setSelectionRange(before.length, before.length)
  return true
}
