/**
 * The browser's globals that a page's `var` or `function` can overwrite by accident, each recovered by another route.
 * In room.js, every use of such a name refers to this file (`scripts/room.config.ts`). Nothing here may throw without a
 * DOM, because frameworks also import room.js on a server.
 */
const page: Partial<typeof globalThis> = globalThis
/** Has what a window inherits, without the page's own declarations. */
const inherited = Object.getPrototypeOf(page) as Partial<EventTarget>

export const addEventListener = (inherited.addEventListener ?? page.addEventListener)?.bind(page)
export const removeEventListener = (inherited.removeEventListener ?? page.removeEventListener)?.bind(page)

export const URL = typeof page.URL?.createObjectURL === 'function' ? page.URL : (page.webkitURL ?? page.URL)

export const Event = (
  page.PageTransitionEvent ? Object.getPrototypeOf(page.PageTransitionEvent) : page.Event
) as typeof globalThis.Event

export const Blob: unknown =
  page.File && typeof page.Blob?.prototype?.arrayBuffer !== 'function' ? Object.getPrototypeOf(page.File) : page.Blob

/** Without a Worker, the clock uses the page's timers. */
export const Worker = page.EventTarget && page.Worker?.prototype instanceof page.EventTarget ? page.Worker : undefined

export const performance: Pick<Performance, 'now'> = {
  // An event's time stamp comes from the same clock.
  now: () => (typeof page.performance?.now === 'function' ? page.performance.now() : new Event('').timeStamp),
}
