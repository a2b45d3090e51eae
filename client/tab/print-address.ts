/**
 * Keeps secrets out of printouts (K68). Browsers print the page's address in a header or footer, and a PDF also has the
 * target of every link. Firefox's dialog also needs the `@page` rule in client/ui/flotilla.css.
 */
import { linksWithSecret } from './secret-links.ts'

/** The fragment is stored in its history entry, so that it survives a reload and never moves to another entry. */
interface PrintingState {
  readonly hiddenFragment?: string
}

/** Chromium reads the address once its dialog has opened. Until then, keys and clicks still reach the page. */
const DIALOG_OPENS_WITHIN_MS = 3_000
/** The `timeStamp` of `beforeprint`. Null unless the secrets are hidden. */
let hiddenAt: number | null = null

/** The links whose secret is hidden, with their original targets. */
const hiddenLinks = new Map<HTMLAnchorElement, string>()

/** Call before the address is read, because the page may have been reloaded while it was printing. */
export function hideSecretsFromPrint(): void {
  restore()
  addEventListener('beforeprint', hide)
  for (const type of ['afterprint', 'popstate']) addEventListener(type, restore, true)
  // Not every browser sends `afterprint`, and a screen reader may send only `click`.
  for (const type of ['keydown', 'pointerdown', 'click']) addEventListener(type, handlePress, true)
}

/** The page's address with its fragment. Code that can run behind the print dialog must use it instead of `location`. */
export const currentAddress = (): URL => new URL(hiddenFragment() ?? location.href, location.href)

/** Replaces the address's fragment. Behind the print dialog it stays hidden, because the preview may be drawn again. */
export function replaceFragment(fragment: string): void {
  if (hiddenFragment() === undefined) history.replaceState(null, '', fragment)
  else hideFragment(fragment)
}

function handlePress(event: Event): void {
  if (hiddenAt === null) return
  // Ctrl+P may still be held down when the dialog opens.
  const isHeldKey = event instanceof KeyboardEvent && event.repeat
  if (!isHeldKey && event.timeStamp - hiddenAt > DIALOG_OPENS_WITHIN_MS) return restore()
  // The press is meant for the dialog. On the page it could open a list, the panel or Share, and so reveal a secret.
  event.preventDefault()
  event.stopImmediatePropagation()
}

function hide({ timeStamp }: Event): void {
  hiddenAt = timeStamp
  // A truncated link is no share link, but may have most of a secret.
  if (/^#(?!practice(?:\/|$))/.test(location.hash)) hideFragment(location.hash)
  for (const link of linksWithSecret()) {
    hiddenLinks.set(link, link.href)
    link.hash = ''
  }
}

function restore(): void {
  hiddenAt = null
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
