/** Finds the done lines in pasted HTML. The clipboard's plain text does not show checked boxes or strikethrough. */
import { clean } from './clean.ts'
import { parseHtml } from './html.ts'

const MAY_HAVE_TICKS = /checked|line-through|<(?:s|del|strike)\b/i
export const STRUCK = 's, del, strike, [style*=line-through]'

/** The texts that are checked or struck through. */
export function tickedIn(html: string): ReadonlySet<string> {
  if (!MAY_HAVE_TICKS.test(html)) return new Set()
  const page = parseHtml(html)
  const boxes = [...page.querySelectorAll('input[type=checkbox][checked]')].flatMap(
    (box) => box.closest('li, label, tr, p, div') ?? [],
  )
  const ticked = [...page.querySelectorAll(`[aria-checked=true], ${STRUCK}`), ...boxes]
  return new Set(ticked.map((one) => clean(ownText(one))).filter((text) => text !== ''))
}

/** An element's text, excluding nested lists. */
function ownText(element: Element): string {
  const inner = [...element.childNodes].filter((node) => !/^[uo]l$/i.test(node.nodeName))
  return inner.map((node) => node.textContent ?? '').join('')
}
