/** Scrolls to keep the caret visible, between the header and whatever covers the bottom of the window. */
import { visibleSpan, type VerticalSpan } from '../browser/screen-keyboard.ts'

/** Margin above and below the caret's line, in px. */
const MARGIN = 8

export function showCaret(field: HTMLTextAreaElement): void {
  const box = field.getBoundingClientRect()
  const ceiling =
    Math.max(visibleSpan().top, document.querySelector('header')?.getBoundingClientRect().bottom ?? 0) + MARGIN
  const floor = visibleBottom() - MARGIN
  // Show the whole text if it fits, otherwise the caret's line.
  const { top, bottom } = box.height <= floor - ceiling ? box : caretLine(field)
  const by = bottom > floor ? bottom - floor : top < ceiling ? top - ceiling : 0
  if (by !== 0) window.scrollBy({ top: by, behavior: 'instant' })
}

export function caretLine(field: HTMLTextAreaElement): VerticalSpan {
  const line = Number.parseFloat(getComputedStyle(field).lineHeight)
  const top = field.getBoundingClientRect().top + caretTop(field, line)
  return { top, bottom: top + line }
}

/** The top edge of the keyboard, the mobile toolbar or the docked add box, whichever is highest. */
function visibleBottom(): number {
  const bars = [...document.querySelectorAll<HTMLElement>('[data-foot]')].filter(coversRows)
  // On a wide screen the mobile toolbar is hidden: it has no height and covers nothing.
  const shown = bars.map((bar) => bar.getBoundingClientRect()).filter(({ height }) => height > 0)
  return Math.min(visibleSpan().bottom, ...shown.map(({ top }) => top))
}

function coversRows(bar: HTMLElement): boolean {
  const { position } = getComputedStyle(bar)
  return position === 'fixed' || (position === 'sticky' && bar.dataset['foot'] === 'docked')
}

/** The offset of the caret's line from the field's top, measured in the invisible sizing copy. */
function caretTop(field: HTMLTextAreaElement, line: number): number {
  const copy = field.previousElementSibling?.firstChild
  if (!(copy instanceof Text)) return 0
  const range = document.createRange()
  range.setStart(copy, Math.min(field.selectionStart, copy.length))
  const box = range.getBoundingClientRect()
  return box.height === 0 ? 0 : Math.max(0, box.top - field.getBoundingClientRect().top - (line - box.height) / 2)
}
