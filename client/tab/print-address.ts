/**
 * Keeps secrets out of printouts (K68). Browsers print the page's address in a header or footer, and a PDF also has the
 * target of every link. This also runs in apps' pages, whose routers own `history.state`.
 */
import { isFirefox } from './is-firefox.ts'
import { linksWithSecret } from './secret-links.ts'

/** The fragment is stored in its history entry, so that it survives a reload and never moves to another entry. */
interface PrintingState {
  readonly hiddenFragment?: string
  /** The entry's state before that. */
  readonly shownState?: unknown
}

/**
 * Firefox's print dialog reads the address before `beforeprint` can hide the secret, but draws no header without a top
 * margin (K68d). A border that repeats on every sheet takes the margin's place.
 */
const NO_HEADER =
  '@page { margin-top: 0 } @media print { body { border-top: 0.5in solid transparent; box-decoration-break: clone } }'

/** Chromium reads the address once its dialog has opened. Until then, keys and clicks still reach the page. */
const DIALOG_OPENS_WITHIN_MS = 3_000
/** The `timeStamp` of `beforeprint`. Null unless the secrets are hidden. */
let hiddenAt: number | null = null

/** The links whose secret is hidden, with their original targets. */
const hiddenLinks = new Map<HTMLAnchorElement, string>()

/** Whether a fragment must be hidden. Undefined until `hideSecretsFromPrint` is called. */
let mayHaveSecret: ((fragment: string) => boolean) | undefined

/** Also restores the fragment of a page that was reloaded while it was printing. Further calls do nothing. */
export function hideSecretsFromPrint(isSecretFragment: (fragment: string) => boolean): void {
  if (mayHaveSecret !== undefined) return
  mayHaveSecret = isSecretFragment
  restore()
  if (isFirefox()) {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(NO_HEADER)
    document.adoptedStyleSheets.push(sheet)
  }
  addEventListener('beforeprint', hide)
  for (const type of ['afterprint', 'popstate']) addEventListener(type, restore, true)
  // Not every browser sends `afterprint`, and a screen reader may send only `click`.
  for (const type of ['keydown', 'pointerdown', 'click']) addEventListener(type, handlePress, true)
}

/** Code that can run behind the print dialog must use this instead of `location.hash`. */
export const currentFragment = (): string => printingState()?.hiddenFragment ?? location.hash

/** The page's address with `currentFragment`. */
export const currentAddress = (): URL => new URL(printingState()?.hiddenFragment ?? location.href, location.href)

/** Replaces the address's fragment. Behind the print dialog it stays hidden, because the preview may be drawn again. */
export function replaceFragment(fragment: string): void {
  const hidden = printingState()
  const shownState: unknown = hidden === null ? history.state : (hidden.shownState ?? null)
  // The full URL, because a bare fragment would resolve against the page's <base>. While it is hidden, the `#` stays,
  // so that going back to the front page still fires `hashchange`.
  const { href } = new URL(hiddenAt === null ? fragment : '#', location.href)
  // A router still finds its own keys.
  const printing: PrintingState = { ...(shownState as object), hiddenFragment: fragment, shownState }
  history.replaceState(hiddenAt === null ? shownState : printing, '', href)
}

function handlePress(event: Event): void {
  if (hiddenAt === null) return
  // Ctrl+P may still be held down when the dialog opens.
  const isHeldKey = 'repeat' in event && event.repeat === true
  if (!isHeldKey && event.timeStamp - hiddenAt > DIALOG_OPENS_WITHIN_MS) return restore()
  // The press is meant for the dialog. On the page it could open a list, the panel or Share, and so reveal a secret.
  event.preventDefault()
  event.stopImmediatePropagation()
}

function hide({ timeStamp }: Event): void {
  hiddenAt = timeStamp
  if (mayHaveSecret?.(location.hash) === true) replaceFragment(location.hash)
  for (const link of linksWithSecret()) {
    hiddenLinks.set(link, link.getAttribute('href')!)
    link.hash = ''
  }
}

function restore(): void {
  hiddenAt = null
  if (printingState() !== null) replaceFragment(currentFragment())
  // A render may have given a link another target meanwhile.
  for (const [link, href] of hiddenLinks) if (link.hash === '') link.setAttribute('href', href)
  hiddenLinks.clear()
}

/** Null unless the current history entry's fragment is hidden. */
function printingState(): PrintingState | null {
  const state = globalThis.history?.state as PrintingState | null | undefined
  return state?.hiddenFragment === undefined ? null : state
}
