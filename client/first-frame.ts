/**
 * Shows a list's stored frame (K70), or else the logo, until the page is drawn. `scripts/first-frame.ts` inlines this
 * in index.html, where it waits for no other file. Everything that it imports adds to that page's size.
 */
import { LANGUAGE_KEY } from './i18n/browser-languages.ts'
import { frameOf, placeKey, stampOf, storedFrames, type StoredFrame } from './storage/frames.ts'
import { read } from './storage/web-storage.ts'
import { lastShown, startsApp } from './tab/installed-app.ts'

// An address with `/cluster` names no frame, because its panel moves or hides the list.
const [list, frame] = startsApp()
  ? (storedFrames().find(([, stored]) => stored?.room === lastShown()) ?? [])
  : (frameOf(location.hash.slice(1)) ?? [])
const fits = list !== undefined && frame?.stamp === stampOf(read('localStorage', LANGUAGE_KEY) ?? 'browser')
const screen = fits ? frame.screens[read('sessionStorage', placeKey(list)) ?? ''] : undefined
if (screen !== undefined) show(screen, frame!)
// Behind a frame, the logo would only take processor time.
else document.body.append(document.querySelector('template')!.content)

function show(html: string, { css }: StoredFrame): void {
  const host = document.createElement('div')
  host.id = 'last-frame'
  // Inert and in a closed shadow root, it is hidden from assistive technology, find-in-page and the page's selectors.
  host.inert = true
  const shadow = host.attachShadow({ mode: 'closed' })
  // The Content-Security-Policy allows no <style>.
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  shadow.adoptedStyleSheets = [sheet]
  const root = document.createElement('html')
  root.innerHTML = html
  Object.assign(root.dataset, document.documentElement.dataset)
  // The styles expect the language and direction on the root, whose attributes `innerHTML` cannot set.
  const body = root.querySelector('body')!
  shadow.append(Object.assign(root, { lang: body.lang, dir: body.dir }))
  document.body.append(host)
  // This shows through the scrollbar, which only takes its space.
  host.style.background = getComputedStyle(body).backgroundColor
  // On the root, this would restyle every row.
  root.querySelector<HTMLElement>('.add')?.style.setProperty('--scrollbar', `${host.offsetWidth - host.clientWidth}px`)
  const anchor = root.querySelector<HTMLElement>('[data-top]')
  if (anchor !== null) {
    const offset = anchor.getBoundingClientRect().top - Number(anchor.dataset['top'])
    host.scrollTop = offset
    // Scrolling is by whole pixels, and the rows that the frame lacks may have had fractions.
    anchor.parentElement!.style.marginTop = `${(host.scrollTop - offset) % 1}px`
  }
  // After a failure to load or run, nothing else would remove it.
  for (const type of ['error', 'hashchange']) addEventListener(type, () => host.remove(), true)
}
