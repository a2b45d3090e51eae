/**
 * Catches what the user types between naming a new list and the appearance of its add box. The field is outside of
 * every screen, so it keeps the focus, and a phone's keyboard, while one screen replaces another.
 */
import { GENERAL } from '../messages/general.ts'

let field: HTMLTextAreaElement | null = null
let isComposing = false
/** True from a failed creation until the next attempt. */
let hasFailed = false

const isBlank = (): boolean => field?.value.trim() === ''

/** Call when the name is submitted. Text from a failed attempt stays. */
export function startTypeAhead(): void {
  hasFailed = false
  field ??= createField()
  field.focus({ preventScroll: true })
}

/** Call when the list could not be created. The focus returns to `nameField`, unless the user is typing on. */
export function failTypeAhead(nameField: HTMLElement | null): void {
  hasFailed = true
  if (!isBlank()) return
  if (document.activeElement === field) nameField?.focus({ preventScroll: true })
  remove()
}

/** Call when the front page is left. Text for a list that does not exist must not follow the user. */
export function dropFailedTypeAhead(): void {
  if (hasFailed) remove()
}

/**
 * Passes the text to `take`, and the focus to `box`. Waits for the end of a composition, which moving the focus would
 * cut short. Returns a function that ends the wait.
 */
export function finishTypeAhead(box: HTMLElement, take: (text: string) => void): () => void {
  const controller = new AbortController()
  const finish = (): void => {
    if (field !== null && !isBlank()) {
      take(field.value)
      if (document.activeElement === field) box.focus({ preventScroll: true })
    }
    remove()
  }
  if (isComposing) field?.addEventListener('compositionend', finish, { signal: controller.signal })
  else finish()
  return () => controller.abort()
}

function createField(): HTMLTextAreaElement {
  const created = document.createElement('textarea')
  Object.assign(created, { className: 'type-ahead', dir: 'auto', rows: 3, placeholder: GENERAL.addAnItem })
  created.addEventListener('compositionstart', () => (isComposing = true))
  created.addEventListener('compositionend', () => (isComposing = false))
  created.addEventListener('input', () => created.classList.toggle('typed', !isBlank()))
  document.body.append(created)
  return created
}

function remove(): void {
  field?.remove()
  field = null
  isComposing = false
}
