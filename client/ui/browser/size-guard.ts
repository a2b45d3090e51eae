/**
 * Keeps text that is far too large for a list out of a field, before it is parsed or laid out. The field's own text
 * stays.
 */
import { itemsOf } from '../../text/pasted.ts'
import { OFFERED_ITEMS_MAX, checkSize, countLines, type SizeFailure } from '../../text/size.ts'
import { sizeFailureText } from '../messages/items.ts'

/**
 * An attachment for a field. It also covers dropped text and a phone keyboard's clipboard, which send no paste event.
 */
export function refuseHugeText(showMessage: (text: string) => void): (field: HTMLElement) => () => void {
  const check = (event: Event, text: string | null | undefined): void => {
    const why = failureOf(text ?? '')
    if (why === null) return
    event.preventDefault()
    event.stopImmediatePropagation()
    showMessage(sizeFailureText(why))
  }
  return (field) => {
    const controller = new AbortController()
    const options = { capture: true, signal: controller.signal }
    field.addEventListener('paste', (event) => check(event, event.clipboardData?.getData('text/plain')), options)
    field.addEventListener('beforeinput', (event) => check(event, event.data), options)
    return () => controller.abort()
  }
}

function failureOf(text: string): SizeFailure | null {
  const why = checkSize(text)
  if (why !== null || (countLines(text, OFFERED_ITEMS_MAX) ?? 0) <= OFFERED_ITEMS_MAX) return why
  // An item may take several lines, so only parsing can tell.
  return itemsOf(text).length > OFFERED_ITEMS_MAX ? 'too-many-items' : null
}
