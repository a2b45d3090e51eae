/**
 * Copies rows that were selected with the mouse as lines: without button labels and empty lines, and with boxes for done items as in a
 * saved copy.
 */
import type { Item } from '../../view.ts'
import { itemsOf } from '../../text/pasted.ts'
import { asLines, FORMULA } from '../../text/saved-copy.ts'

/** Attach this to the list. `visible`: its rows in the order of the screen, including those that are not drawn yet. */
export function copying(visible: () => readonly Item[]): (list: HTMLElement) => () => void {
  return (list) => {
    const oncopy = (event: ClipboardEvent): void => {
      const isField = event.target instanceof Element && event.target.matches('textarea, input:not([type=checkbox])')
      const text = isField ? null : selectedText(list, visible())
      if (text === null || event.clipboardData === null) return
      event.preventDefault()
      event.clipboardData.setData('text/plain', text)
      event.clipboardData.setData('text/html', asHtml(text))
    }
    document.addEventListener('copy', oncopy)
    return () => document.removeEventListener('copy', oncopy)
  }
}

/** Null if no item text is selected. */
function selectedText(list: HTMLElement, visible: readonly Item[]): string | null {
  const selection = document.getSelection()
  if (selection === null || selection.rangeCount === 0 || selection.isCollapsed) return null
  // Firefox creates several ranges if something between them cannot be selected.
  const range = selection.getRangeAt(0).cloneRange()
  const last = selection.getRangeAt(selection.rangeCount - 1)
  range.setEnd(last.endContainer, last.endOffset)
  const parts = [...list.querySelectorAll<HTMLElement>('[data-item], [data-gap]')]
  const touched = parts.filter((part) => range.intersectsNode(part) && (isGap(part) || wordsIn(range, part) !== ''))
  const [first, end] = [touched[0], touched.at(-1)]
  if (first === undefined || end === undefined) return null
  if (first === end && !isGap(first)) return wordsIn(range, first)
  const placeOf = (part: HTMLElement | undefined): number => visible.findIndex(({ id }) => id === part?.dataset['item'])
  // A gap covers all rows between its neighbours.
  const from = isGap(first) ? placeOf(parts[parts.indexOf(first) - 1]) + 1 : placeOf(first)
  const next = isGap(end) ? placeOf(parts[parts.indexOf(end) + 1]) : placeOf(end) + 1
  return linesOf(visible.slice(from, next < 0 ? undefined : next))
}

const isGap = (part: HTMLElement): boolean => part.hasAttribute('data-gap')

/** The selected part of an item's text. */
function wordsIn(range: Range, row: HTMLElement): string {
  const words = document.createRange()
  words.selectNodeContents(row.querySelector('.text') ?? row)
  if (range.compareBoundaryPoints(Range.START_TO_START, words) > 0) words.setStart(range.startContainer, range.startOffset)
  if (range.compareBoundaryPoints(Range.END_TO_END, words) < 0) words.setEnd(range.endContainer, range.endOffset)
  return words.toString()
}

/** Boxes are written only if some item is done, or if the text alone would be read differently, here or in a spreadsheet. */
function linesOf(items: readonly Item[]): string {
  const plain = items.map(({ text }) => text).join('\n')
  const read = itemsOf(plain)
  const saysAll =
    read.length === items.length &&
    items.every(({ text, done }, at) => !done && !FORMULA.test(text) && read[at]!.text === text && !read[at]!.done)
  return saysAll ? plain : items.map(asLines).join('\n')
}

function asHtml(text: string): string {
  const escaped = document.createElement('div')
  escaped.textContent = text
  return escaped.innerHTML.replaceAll(/^ +/gm, (indent) => '&nbsp;'.repeat(indent.length)).replaceAll('\n', '<br>')
}
