/**
 * Copies selected rows as plain lines, without button labels or blank lines. Done items get checkboxes, as in a saved
 * copy.
 */
import type { Item, NewItem } from '../../view.ts'
import { itemsOf } from '../../text/pasted.ts'
import { FORMULA } from '../../text/read-copy.ts'
import { asLines, formatItems } from '../../text/saved-copy.ts'

type Expand = (rows: readonly Item[]) => readonly Item[]

/**
 * Attachment for the list element. `visible`: its items in display order, including rows that are not rendered yet.
 * `withFolded` adds the items of folded sections to the selected rows.
 */
export function copySelection(visible: () => readonly Item[], withFolded: Expand): (list: HTMLElement) => () => void {
  return (list) => {
    const oncopy = (event: ClipboardEvent): void => {
      const isField = event.target instanceof Element && event.target.matches('textarea, input:not([type=checkbox])')
      const text = isField ? null : selectedText(list, visible(), withFolded)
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
function selectedText(list: HTMLElement, visible: readonly Item[], withFolded: Expand): string | null {
  const selection = document.getSelection()
  if (selection === null || selection.rangeCount === 0 || selection.isCollapsed) return null
  // Firefox creates several ranges if something between them cannot be selected.
  const range = selection.getRangeAt(0).cloneRange()
  const last = selection.getRangeAt(selection.rangeCount - 1)
  range.setEnd(last.endContainer, last.endOffset)
  const parts = [...list.querySelectorAll<HTMLElement>('[data-item], [data-gap]')]
  const touched = parts.filter((part) => range.intersectsNode(part) && (isGap(part) || selectedIn(range, part) !== ''))
  const [first, end] = [touched[0], touched.at(-1)]
  if (first === undefined || end === undefined) return null
  if (first === end && !isGap(first)) return selectedIn(range, first)
  const rowsBefore = (part: HTMLElement): number =>
    parts.slice(0, parts.indexOf(part)).reduce((sum, one) => sum + rowsIn(one), 0)
  return linesOf(withFolded(visible.slice(rowsBefore(first), rowsBefore(end) + rowsIn(end))))
}

const isGap = (part: HTMLElement): boolean => part.hasAttribute('data-gap')
/** A gap's attribute is the number of its unrendered rows. */
const rowsIn = (part: HTMLElement): number => Number(part.dataset['gap'] ?? 1)

/** The selected part of an item's text. */
function selectedIn(range: Range, row: HTMLElement): string {
  const textRange = document.createRange()
  textRange.selectNodeContents(row.querySelector('.text') ?? row)
  if (range.compareBoundaryPoints(Range.START_TO_START, textRange) > 0) {
    textRange.setStart(range.startContainer, range.startOffset)
  }
  if (range.compareBoundaryPoints(Range.END_TO_END, textRange) < 0) {
    textRange.setEnd(range.endContainer, range.endOffset)
  }
  return textRange.toString()
}

/**
 * Adds checkboxes only if an item is done, or if the plain text would be misread when pasted here or into a
 * spreadsheet.
 */
export function linesOf(items: readonly NewItem[]): string {
  const plain = formatItems(items, (item) => (item.heading === true ? asLines(item) : item.text)).join('\n')
  const read = itemsOf(plain)
  const isSame = ({ text, done, heading }: NewItem, at: number): boolean =>
    !done &&
    read[at]!.text === text &&
    !read[at]!.done &&
    read[at]!.heading === heading &&
    (heading === true || !FORMULA.test(text))
  return read.length === items.length && items.every(isSame) ? plain : formatItems(items, asLines).join('\n')
}

function asHtml(text: string): string {
  const escaped = document.createElement('div')
  escaped.textContent = text
  return escaped.innerHTML.replaceAll(/^ +/gm, (indent) => '&nbsp;'.repeat(indent.length)).replaceAll('\n', '<br>')
}
