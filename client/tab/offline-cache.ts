/**
 * Registers the service worker that caches the page for offline use, and detects when the server has a newer build than
 * this page.
 */

/** Registration is delayed so as not to slow the first load: caching fetches every file again. */
const REGISTER_AFTER_MS = 5_000
/** How often a tab that stays open checks for a newer build. */
const UPDATE_INTERVAL_MS = 60 * 60 * 1_000

/** Reports that a newer build than this page's has been cached. */
export interface NewerBuild {
  readonly isReady: () => boolean
  /** Never rejects, and may never resolve. */
  readonly ready: Promise<void>
}

export function cachePageOffline(): NewerBuild {
  let isReady = false
  let resolveReady = (): void => {}
  const ready = new Promise<void>((resolve) => (resolveReady = resolve))
  const workers = globalThis.navigator?.serviceWorker as ServiceWorkerContainer | undefined
  // The development server has no built files.
  if (workers === undefined || !import.meta.env.PROD) return { isReady: () => false, ready }
  const checkBuild = async (): Promise<void> => {
    isReady = !(await isNewest(import.meta.url))
    if (isReady) resolveReady()
  }
  const begin = async (): Promise<void> => {
    const registration = await workers.register('./service-worker.js', { updateViaCache: 'none' })
    let checkedAt = performance.now()
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'hidden' || performance.now() - checkedAt < UPDATE_INTERVAL_MS) return
      checkedAt = performance.now()
      registration.update().catch(() => {}) // The server is unreachable.
    })
    workers.addEventListener('controllerchange', () => void checkBuild())
    await checkBuild()
  }
  setTimeout(() => void begin().catch(() => {}), REGISTER_AFTER_MS) // Fails if the browser forbids it or the quota is exhausted.
  return { isReady: () => isReady, ready }
}

/** Whether the newest stored build has this file. True if none is stored. */
async function isNewest(file: string): Promise<boolean> {
  const scope = new URL('./', document.baseURI).href
  const names = (await caches.keys()).filter((name) => name.startsWith(`flotilla build ${scope} `)).toSorted()
  for (const name of names.toReversed()) {
    const build = await caches.open(name)
    // A cache without the page is still being filled, or filling it failed.
    if ((await build.match(scope, { ignoreVary: true })) !== undefined) {
      return (await build.match(file, { ignoreVary: true })) !== undefined
    }
  }
  return true
}
