/** Limits the length of a field. `maxlength` would silently cut an emoji in half. */
import { nameTooLongText } from '../messages/general.ts'
import { truncateToFit } from '../../../shared/graphemes.ts'

type Field = HTMLInputElement | HTMLTextAreaElement

/**
 * Attachment for a field. Removes whole characters beyond `max` UTF-16 units and shows a validation message, unless
 * the text `isExempt`.
 */
export function limitLength(
  max: number,
  isExempt: (text: string) => boolean = () => false,
): (field: Field) => () => void {
  return (field) => {
    const controller = new AbortController()
    const on = (type: string, listener: (event: Event) => void): void =>
      // Capture phase, so that the value is truncated before other listeners read it.
      field.addEventListener(type, listener, { capture: true, signal: controller.signal })
    const clearError = (): void => field.setCustomValidity('')
    const limit = (): boolean => !isExempt(field.value) && truncate(field, max)
    on('input', (event) => {
      clearError()
      if (!(event as InputEvent).isComposing && limit()) reportTooLong(field, max)
    })
    on('compositionend', () => {
      if (limit()) field.dispatchEvent(new InputEvent('input', { bubbles: true }))
    })
    // Clear the validation error, so that it does not block submitting the truncated text.
    for (const type of ['keydown', 'blur']) on(type, clearError)
    return () => controller.abort()
  }
}

function reportTooLong(field: Field, max: number): void {
  field.setCustomValidity(nameTooLongText(max))
  field.reportValidity()
}

/** Truncates the latest input, which ends at the caret. Returns true if the text was too long. */
function truncate(field: Field, max: number): boolean {
  const { value } = field
  if (value.length <= max) return false
  const caret = field.selectionStart ?? value.length
  const after = value.slice(caret)
  const before = truncateToFit(value.slice(0, caret), Math.max(max - after.length, 0))
  field.value = before + truncateToFit(after, max - before.length)
  field.setSelectionRange(before.length, before.length)
  return true
}
