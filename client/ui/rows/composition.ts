/**
 * Detects key events that belong to an input method (IME): Japanese, Chinese, Korean, accents, and nearly every word on
 * phones. That includes the Enter or Escape that ends a composition. Safari reports that last key after
 * `compositionend`, so only key code 229 identifies it.
 */
const IME_KEY_CODE = 229

interface Pressed {
  readonly isComposing: boolean
  readonly keyCode: number
}

export function isComposed(key: Pressed): boolean {
  return key.isComposing || key.keyCode === IME_KEY_CODE
}

/** A capture-phase window listener that hides IME keys from all other listeners. */
export function leaveToInputMethod(event: KeyboardEvent): void {
  if (!isComposed(event)) return
  event.stopImmediatePropagation()
  // The composition has ended, so prevent the default of closing the dialog or submitting the form. In a textarea, a
  // phone's Enter may still arrive as text.
  const ends = event.key === 'Escape' || (event.key === 'Enter' && event.target instanceof HTMLInputElement)
  if (ends && !event.isComposing) event.preventDefault()
}
