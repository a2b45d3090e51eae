/**
 * Copies the drawn list into a frame (K70). It copies only the parts that are named here, so that a notice or a mark
 * that is added to the page later stays out.
 */
import { listElement } from '../rows/place.ts'
import { ROW_USUAL } from '../rows/gradual-rows.svelte.ts'
import { rowElement } from '../rows/steady-order.svelte.ts'
import type { StoredFrame } from '../../storage/frames.ts'
import type { Item } from '../../view.ts'
import type { StoredPlace } from './last-place.ts'

/** For each container, the children that are copied. */
const PARTS: Readonly<Record<string, string>> = {
  '.flotilla': 'header, .deck',
  header: '.home, .grow, .tools',
  '.deck': 'main',
  main: '.title, .about, .since, .list, .end, .add, .below',
  '.about': ':first-child, button',
  '.since': ':not(*)',
  '.list': '[role=list]',
  '.add': '.plus, .field',
  '.row': '.grip, .check, .text, .more, .count, .held, [id^=held-], .repeated',
  '.check': 'i, button',
}
/** Editors and decisions take space, so that a frame without them would jump, and one with them would mislead. */
const UNSETTLED = 'textarea:not([data-add]), .conflict, .decide, .refused'
const PASSING_CLASSES = ['dashed', 'still', 'with-panel', 'whole', 'typed', 'open', 'theirs', 'dragged', 'reviewed']
const UNUSED_ATTRIBUTE = /^(?:aria-|data-(?:item|status)$|id$|role$|tabindex$|title$|translate$)/
/** Rows above the place show if the next window is higher, and the list ends in it. */
const ROWS_ABOVE = 2
/**
 * The frame scrolls like the window, so that it has the same scrollbar. It is faded, because it cannot be used. It
 * inherits nothing, or the page's stylesheets would restyle it when they arrive.
 */
const FRAME_CSS =
  ':host{all:initial;interactivity:inert;position:fixed;inset:0;z-index:1;overflow:hidden auto;' +
  'direction:ltr;scrollbar-color:transparent transparent}main,.tools{opacity:.6}' +
  '@media (max-width:40rem){.add{margin-right:var(--scrollbar)!important}}@media print{:host{display:none}}'
const SCOPE_CLASS = /svelte-\w+/g

export type Capture = (rows: readonly Item[], place: StoredPlace | null) => Pick<StoredFrame, 'css' | 'screens'> | null

/** Reads the stylesheets from the browser's cache, because `cssText` drops a shorthand that has a variable. */
export async function loadCapture(): Promise<Capture> {
  const links = [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')]
  const rules = rulesOf((await Promise.all(links.map(({ href }) => fetchCss(href)))).join(''))
  return (rows, place) => {
    const screens: Record<string, string> = {}
    // A new tab has no place, and starts at the top.
    for (const at of new Set([null, place])) {
      const html = screenAt(rows, at)
      if (html !== null) screens[at === null ? '' : JSON.stringify(at)] = html
    }
    const scopes = new Set(Object.values(screens).join('').match(SCOPE_CLASS))
    if (scopes.size === 0) return null
    const used = rules.filter((rule) => rule.match(SCOPE_CLASS)?.some((scope) => scopes.has(scope)) ?? true)
    // Nothing in a shadow tree matches `:root`.
    return { screens, css: used.join('').replaceAll(':root', 'html') + FRAME_CSS }
  }
}

async function fetchCss(url: string): Promise<string> {
  const response = await fetch(url, { cache: 'force-cache' })
  // A proxy may answer with its sign-in page.
  if (response.headers.get('content-type')?.includes('css') !== true) throw new Error(`${url} is no stylesheet.`)
  return response.text()
}

/** The top-level rules of a stylesheet that has no braces in its strings. */
function rulesOf(css: string): readonly string[] {
  const rules: string[] = []
  let [start, depth] = [0, 0]
  for (const { 0: brace, index } of css.matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1
    if (depth === 0) rules.push(css.slice(start, (start = index + 1)))
  }
  return rules
}

/** Null if a row of that screen is not rendered, or the screen is unsettled. */
function screenAt(rows: readonly Item[], place: StoredPlace | null): string | null {
  const list = listElement()
  const page = list?.closest('.flotilla')
  const position = place === null ? 0 : rows.findIndex(({ id }) => id === place.id)
  if (list === null || page == null || position < 0) return null
  // The screen's height counts, because a keyboard may have made the window shorter.
  const count = Math.ceil(Math.max(window.innerHeight, screen.height) / ROW_USUAL)
  const [from, to] = [Math.max(position - ROWS_ABOVE, 0), Math.min(position + count, rows.length)]
  const shown = rows.slice(from, to).flatMap(({ id }) => rowElement(list, id) ?? [])
  const above = page.querySelectorAll('main > :is(.title, .conflict)')
  const isUnsettled = (part: Element): boolean => part.matches(UNSETTLED) || part.querySelector(UNSETTLED) !== null
  if (shown.length === 0 || shown.length < to - from || [...above, ...shown].some(isUnsettled)) return null

  const body = document.createElement('body')
  body.lang = document.documentElement.lang
  body.dir = document.documentElement.dir || 'ltr'
  body.append(copyOf(page, list))
  const listCopy = body.querySelector<HTMLElement>('.list > *')!
  const rowCopies = shown.map((row) => copyOf(row, list))
  listCopy.append(...rowCopies)
  listCopy.style.paddingBlock = `calc(${from} * var(--row)) calc(${rows.length - to} * var(--row))`
  if (place !== null) rowCopies[position - from]!.setAttribute('data-top', String(place.top))
  // This sizes the add box with a copy of its draft.
  body.querySelector('.add .size')?.replaceChildren('\u200b')
  if (to < rows.length) body.querySelector('.add')?.setAttribute('data-foot', 'docked')
  for (const link of body.querySelectorAll('a')) link.href = ''
  return body.outerHTML
}

/** Leaves out the children of `list`, which may be thousands. */
function copyOf(element: Element, list: Element): Element {
  const copy = element.cloneNode() as Element
  for (const name of copy.getAttributeNames()) {
    // The styles of a fold button depend on `aria-expanded`.
    if (UNUSED_ATTRIBUTE.test(name) && name !== 'aria-expanded') copy.removeAttribute(name)
  }
  if (copy.hasAttribute('class')) copy.classList.remove(...PASSING_CLASSES)
  if (element.matches('.row')) copy.removeAttribute('style')
  if (element === list) return copy
  const parts = Object.entries(PARTS).find(([container]) => element.matches(container))?.[1]
  for (const child of element.childNodes) {
    if (child instanceof Element && child.matches(parts ?? '*')) copy.append(copyOf(child, list))
    else if (child instanceof Text && parts === undefined) copy.append(child.data)
  }
  return copy
}
