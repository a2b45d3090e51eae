/** Keeps the page's URL and its room in step under any router (O21). */
import { currentFragment, hideSecretsFromPrint, replaceFragment } from '../../client/tab/print-address.ts'
import { isSecret } from '../../shared/wire/share-link.ts'
import { parseLink } from './link.ts'

/** How long an app has to leave its room or open the other one, after it has routed to another room's link. */
const SWITCH_WITHIN_MS = 2_000
/** A key in `sessionStorage` that tells the next document why it was loaded. */
const RELOADED = 'flotilla:reloaded-for-room'

interface TrackedRoom {
  readonly secret: string
  /** The room was opened from the page's URL. The URL shows the last such room. */
  readonly isPinned: boolean
}

const rooms = new Set<TrackedRoom>()
const listeners = new Set<() => void>()
/** The URL to which a router navigated before the secret was put back. */
let routedTo = ''
/** The secret that the URL had after the last navigation. */
let lastSecret: string | null = null
let restoreTimer: ReturnType<typeof setTimeout> | undefined
let switchTimer: ReturnType<typeof setTimeout> | undefined
/**
 * False from a reload by `followUrl` until the user's next input, so that an app that routes while it starts cannot
 * loop.
 */
let mayReload = true
let isWatching = false

/** Calls the listener after each navigation within the page. Returns a function that stops this. */
export function onNavigation(listener: () => void): () => void {
  watchUrl()
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/**
 * Notes that the page has this room open or is opening it, so the URL may name it. Returns a function that takes this
 * back.
 */
export function allowSecretInUrl(secret: string): () => void {
  const room = { secret, isPinned: false }
  rooms.add(room)
  if (secret === secretInRoute()) clearTimeout(switchTimer)
  return () => void rooms.delete(room)
}

/**
 * Keeps the room's secret in the page's URL, also after in-page navigation, but out of printouts (K68g). If the URL
 * comes to name another room, the page reloads. Returns a function that stops this.
 */
export function pinSecretInUrl(secret: string): () => void {
  const [room, { pathname }] = [{ secret, isPinned: true }, location]
  watchUrl()
  // For the rest of the page's life, because the secret stays in the URL after the room is left.
  if (hasHistory()) hideSecretsFromPrint((fragment) => isSecret(fragment.slice(1)))
  rooms.add(room)
  // A router may have arrived at another room's link while this room was opening.
  if (secretInUrl() === null) writeSecret(secret)
  else followUrlSoon()
  return () => {
    rooms.delete(room)
    // An app that routes to another page and then leaves expects the router's URL, from which `openRoom` creates a new
    // room.
    if (
      pinnedSecret() === undefined &&
      location.pathname !== pathname &&
      location.href === `${routedTo.split('#')[0]}#${secret}`
    ) {
      history.replaceState(history.state, '', routedTo)
    }
  }
}

function writeSecret(secret: string): void {
  if (hasHistory()) replaceFragment(`#${secret}`)
  else location.replace(new URL(`#${secret}`, location.href))
}

/** False if the page has overwritten it, as by `function history() {}`. */
const hasHistory = (): boolean => typeof history?.replaceState === 'function'
const pinnedSecret = (): string | undefined => [...rooms].findLast(({ isPinned }) => isPinned)?.secret
const secretInUrl = (): string | null => (isSecret(currentFragment().slice(1)) ? currentFragment().slice(1) : null)
/** Like `secretInUrl`, but also finds a secret in a hash router's route. */
const secretInRoute = (): string | null => parseLink(currentFragment())?.secret ?? null
const isOpen = (secret: string | null): boolean => [...rooms].some((room) => room.secret === secret)
const urlNamesOtherRoom = (): boolean =>
  pinnedSecret() !== undefined && secretInUrl() !== null && secretInUrl() !== pinnedSecret()

function watchUrl(): void {
  if (isWatching) return
  isWatching = true
  lastSecret = secretInRoute()
  try {
    mayReload = sessionStorage.getItem(RELOADED) === null
    sessionStorage.removeItem(RELOADED)
  } catch {
    // Without storage, `reloadOnce` never reloads.
  }
  for (const input of ['click', 'keydown']) {
    addEventListener(input, ({ isTrusted }) => (mayReload ||= isTrusted), { capture: true })
  }
  addEventListener('beforeunload', () => [restoreTimer, switchTimer].forEach((timer) => clearTimeout(timer)))
  addEventListener('popstate', handleNavigation)
  addEventListener('hashchange', () => (urlNamesOtherRoom() ? location.reload() : restoreSecret()))
  // The page may have a variable or an element of that name.
  const { navigation } = window as { readonly navigation?: Navigation }
  if (Object.prototype.toString.call(navigation) === '[object Navigation]' && navigation?.currentEntry) {
    navigation.addEventListener('currententrychange', handleNavigation)
  } else if (hasHistory()) wrapHistory()
}

/** These methods fire no event. */
function wrapHistory(): void {
  for (const method of ['pushState', 'replaceState'] as const) {
    const original = history[method].bind(history)
    history[method] = (...given) => {
      original(...given)
      handleNavigation()
    }
  }
}

function handleNavigation(): void {
  // Deferred, so that an app can still get a new room by removing the fragment and at once reloading or calling
  // `openRoom`.
  clearTimeout(restoreTimer)
  restoreTimer = setTimeout(restoreSecret)
  const [from, to] = [lastSecret, secretInRoute()]
  lastSecret = to
  if (to !== from) {
    followUrlSoon()
    if (to !== null && pinnedSecret() === undefined) {
      switchTimer = setTimeout(() => warnIfStillIn(from), SWITCH_WITHIN_MS)
    }
  }
  for (const listener of listeners) listener()
}

function restoreSecret(): void {
  const secret = pinnedSecret()
  if (secret === undefined || secretInUrl() !== null) return
  routedTo = location.href
  writeSecret(secret)
}

function followUrlSoon(): void {
  clearTimeout(switchTimer)
  if (urlNamesOtherRoom()) switchTimer = setTimeout(followUrl, SWITCH_WITHIN_MS)
}

function followUrl(): void {
  const named = [...rooms].filter(({ secret }) => secret === secretInUrl())
  if (!urlNamesOtherRoom() || named.some(({ isPinned }) => !isPinned)) return
  // oxlint-disable-next-line no-console -- only the app's developer can act on this
  console.warn(
    'Flotilla: the address names another room than openRoom last opened. Call it after the router has navigated, or give it a `link`.',
  )
  // An app that has both rooms open may be switching between them.
  if (named.length === 0) reloadOnce()
}

/** An app that gives a `link` manages its own URL, so its page is never reloaded. */
function warnIfStillIn(previous: string | null): void {
  if (isOpen(previous) && !isOpen(secretInRoute())) {
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    console.warn(
      'Flotilla: the address now names another room. An app that gives openRoom a `link` must open that room itself.',
    )
  }
}

function reloadOnce(): void {
  if (!mayReload) return
  try {
    sessionStorage.setItem(RELOADED, '')
    location.reload()
  } catch {
    // The next document could not tell that it is in a loop.
  }
}
