/** Measures the screen position of a caret in an element's text. */

export interface CaretPlace {
  /** In px, relative to the frame element's top left corner. */
  readonly left: number
  readonly top: number
  readonly height: number
}

/** `at`: an offset in the text of `element`. An offset past the end counts as the end. */
export function measureCaret(element: HTMLElement, at: number, frame: HTMLElement): CaretPlace {
  const { left, top } = frame.getBoundingClientRect()
  const box = boxAt(element, at)
  return { left: box.x - left, top: box.top - top, height: box.height }
}

function boxAt(
  element: HTMLElement,
  at: number,
): { readonly x: number; readonly top: number; readonly height: number } {
  const isRtl = getComputedStyle(element).direction === 'rtl'
  const [text, offset] = textAt(element, at)
  if (text !== null) {
    const range = document.createRange()
    range.setStart(text, offset)
    range.collapse(true)
    const here = range.getClientRects()[0]
    if (here !== undefined && here.height > 0) return { x: here.left, top: here.top, height: here.height }
    // Some browsers return no rectangle for a collapsed range, so use the edge of the preceding character.
    if (offset > 0) {
      range.setStart(text, offset - 1)
      range.setEnd(text, offset)
      const before = [...range.getClientRects()].at(-1)
      if (before !== undefined) return { x: isRtl ? before.left : before.right, top: before.top, height: before.height }
    }
  }
  const all = element.getBoundingClientRect()
  return {
    x: isRtl ? all.right : all.left,
    top: all.top,
    height: Number.parseFloat(getComputedStyle(element).lineHeight),
  }
}

/** The text node and offset for `at`. A text with links has several text nodes. */
function textAt(element: HTMLElement, at: number): readonly [Text | null, number] {
  const walk = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
  let last: Text | null = null
  let left = at
  while (walk.nextNode()) {
    last = walk.currentNode as Text
    if (left <= last.length) return [last, left]
    left -= last.length
  }
  return [last, last?.length ?? 0]
}
