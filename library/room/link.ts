/** The share link of a room. Its secret is in the fragment, which browsers never send to a server. */
import { isSecret } from '../../shared/wire/share-link.ts'

/**
 * The secret in `link`, or in the page's URL if `link` is undefined. Null if it is empty, which asks for a new room. Throws if it is
 * malformed.
 */
export function secretIn(link: string | undefined): string | null {
  const text = link ?? location.hash
  const secret = text.slice(text.indexOf('#') + 1)
  if (secret === '') return null
  if (isSecret(secret)) return secret
  if (link !== undefined) throw new Error(`"${link}" is no link of a room. Copy the whole link, or give '' for a new room.`)
  throw new Error(`The address ends in "${text}", which is no room. If the page uses it for something else, give openRoom a \`link\`.`)
}

/** The page's URL with this secret, and without the query parameter `as` if that names the person. */
export function linkTo(secret: string, as = ''): string {
  // The full URL, because a bare fragment would resolve against the page's <base>.
  const url = new URL(`#${secret}`, location.href)
  if (as !== '' && url.searchParams.get('as') === as) url.searchParams.delete('as')
  return url.href
}

/** The rooms that were opened from the page's URL and are still open. The URL shows the last. */
const pins = new Set<{ readonly secret: string }>()
/** The URL to which a router navigated before the secret was put back. */
let routedTo = ''
let timer: ReturnType<typeof setTimeout> | undefined
let isWatching = false

/**
 * Keeps the room's secret in the page's URL, also after in-page navigation. If the user enters another room's link, the page reloads.
 * Returns a function that stops this.
 */
export function pinSecretInUrl(secret: string): () => void {
  const [pin, { pathname }] = [{ secret }, location]
  if (!isWatching) watchUrl()
  isWatching = true
  pins.add(pin)
  writeSecret(secret)
  return () => {
    pins.delete(pin)
    // An app that routes to another page and then leaves expects the router's URL, from which `openRoom` creates a new room.
    if (pins.size === 0 && location.pathname !== pathname && location.href === `${routedTo.split('#')[0]}#${secret}`)
      history.replaceState(history.state, '', routedTo)
  }
}

const writeSecret = (secret: string): void => history.replaceState(history.state, '', linkTo(secret))
const pinnedSecret = (): string | undefined => [...pins].at(-1)?.secret
const urlHasSecret = (): boolean => isSecret(location.hash.slice(1))

function watchUrl(): void {
  const restore = (): void => {
    const secret = pinnedSecret()
    if (secret === undefined || urlHasSecret()) return
    routedTo = location.href
    writeSecret(secret)
  }
  // Deferred, so that an app can still get a new room by removing the fragment and at once reloading or calling `openRoom`.
  const restoreSoon = (): void => {
    clearTimeout(timer)
    timer = setTimeout(restore)
  }
  addEventListener('beforeunload', () => clearTimeout(timer))
  addEventListener('popstate', restoreSoon)
  addEventListener('hashchange', () => {
    if (pins.size > 0 && urlHasSecret() && location.hash !== `#${pinnedSecret()}`) location.reload()
    else restore()
  })
  // These methods fire no event, and not every browser has the Navigation API.
  for (const method of ['pushState', 'replaceState'] as const) {
    const original = history[method].bind(history)
    history[method] = (...given) => {
      original(...given)
      restoreSoon()
    }
  }
}
