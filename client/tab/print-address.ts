/**
 * Keeps secrets out of printouts (K68). Browsers print the page's address in a header or footer, and a PDF also has the
 * target of every link. Firefox's dialog also needs the `@page` rule in client/ui/flotilla.css.
 */
import { parseFragment } from '../../shared/wire/share-link.ts'

/** The fragment is stored in its history entry, so that it survives a reload and never moves to another entry. */
interface PrintingState {
  readonly hiddenFragment?: string
}

/** The links whose secret is hidden, with their original targets. */
const hiddenLinks = new Map<HTMLAnchorElement, string>()

/** Call before the address is read, because the page may have been reloaded while it was printing. */
export function hideSecretsFromPrint(): void {
  restore()
  addEventListener('beforeprint', hide)
  // Not every browser sends `afterprint`, and a screen reader may send only `click`.
  for (const type of ['afterprint', 'popstate', 'pointerdown', 'click']) addEventListener(type, restore, true)
  // Ctrl+P may still be held down when the dialog opens.
  addEventListener('keydown', ({ repeat }: KeyboardEvent) => repeat || restore(), true)
}

/** The page's address with its fragment. Code that can run behind the print dialog must use it instead of `location`. */
export const currentAddress = (): URL => new URL(hiddenFragment() ?? location.href, location.href)

/** Replaces the address's fragment. Behind the print dialog it stays hidden, because the preview may be drawn again. */
export function replaceFragment(fragment: string): void {
  if (hiddenFragment() === undefined) history.replaceState(null, '', fragment)
  else hideFragment(fragment)
}

function hide(): void {
  // A truncated link is no share link, but may have most of a secret.
  if (/^#(?!practice(?:\/|$))/.test(location.hash)) hideFragment(location.hash)
  // An item's link is printed as text anyway, and its anchor may only look like a secret.
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href]:not([data-item] a)')) {
    if (parseFragment(link.hash) === null) continue
    hiddenLinks.set(link, link.href)
    link.hash = ''
  }
}

function restore(): void {
  const fragment = hiddenFragment()
  if (fragment !== undefined) history.replaceState(null, '', fragment)
  // A render may have given a link another target meanwhile.
  for (const [link, href] of hiddenLinks) if (link.hash === '') link.href = href
  hiddenLinks.clear()
}

/** The `#` stays, so that going back to the front page still fires `hashchange`. */
function hideFragment(fragment: string): void {
  history.replaceState({ hiddenFragment: fragment } satisfies PrintingState, '', '#')
}

const hiddenFragment = (): string | undefined => (history.state as PrintingState | null)?.hiddenFragment
