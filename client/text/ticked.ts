/**
 * Copied documents and web pages give plain lines. Only their markup shows which ones were ticked: by a checked box, or by crossed-out
 * text.
 */
import { clean } from './clean.ts'

const SAYS_SO = /checked|line-through|<(?:s|del|strike)\b/i
export const STRUCK = 's, del, strike, [style*=line-through]'

/** The texts that are ticked in this markup. The markup is only parsed: no script runs and nothing is loaded. */
export function tickedIn(html: string): ReadonlySet<string> {
  if (!SAYS_SO.test(html)) return new Set()
  const page = new DOMParser().parseFromString(html, 'text/html')
  const boxes = [...page.querySelectorAll('input[type=checkbox][checked]')].flatMap((box) => box.closest('li, label, tr, p, div') ?? [])
  const ticked = [...page.querySelectorAll(`[aria-checked=true], ${STRUCK}`), ...boxes]
  return new Set(ticked.map((one) => clean(ownWords(one))).filter((words) => words !== ''))
}

/** Without the text of a nested list. */
function ownWords(element: Element): string {
  const inner = [...element.childNodes].filter((node) => !/^[uo]l$/i.test(node.nodeName))
  return inner.map((node) => node.textContent ?? '').join('')
}
