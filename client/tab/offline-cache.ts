/**
 * Stores the files of the page in this browser, by the service worker, so that it opens without a network. Also finds out when the server
 * has a newer build than this page.
 */

/** The page comes first: storing its files loads all of them once more. */
const BEGIN_AFTER_MS = 5_000
/** How often a tab that stays open asks for a newer build. */
const ASK_EVERY_MS = 60 * 60 * 1_000

/** A newer build than that of this page. */
export interface NewerBuild {
  readonly isReady: () => boolean
  /** Never rejects, and may never resolve. */
  readonly ready: Promise<void>
}

export function storePage(): NewerBuild {
  let isReady = false
  let tell = (): void => {}
  const ready = new Promise<void>((resolve) => (tell = resolve))
  const workers = globalThis.navigator?.serviceWorker as ServiceWorkerContainer | undefined
  // The development server has no built files.
  if (workers === undefined || !import.meta.env.PROD) return { isReady: () => false, ready }
  const look = async (): Promise<void> => {
    isReady = !(await isNewest(import.meta.url))
    if (isReady) tell()
  }
  const begin = async (): Promise<void> => {
    const registration = await workers.register('./service-worker.js', { updateViaCache: 'none' })
    let asked = performance.now()
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'hidden' || performance.now() - asked < ASK_EVERY_MS) return
      asked = performance.now()
      registration.update().catch(() => {}) // The server is away.
    })
    workers.addEventListener('controllerchange', () => void look())
    await look()
  }
  setTimeout(() => void begin().catch(() => {}), BEGIN_AFTER_MS) // Not stored: the browser does not allow it, or has no room.
  return { isReady: () => isReady, ready }
}

/** Whether the newest stored build has this file. True if none is stored. */
async function isNewest(file: string): Promise<boolean> {
  const scope = new URL('./', document.baseURI).href
  const names = (await caches.keys()).filter((name) => name.startsWith(`flotilla build ${scope} `)).toSorted()
  for (const name of names.toReversed()) {
    const build = await caches.open(name)
    // Without the page, the build is still being stored, or storing it failed.
    if ((await build.match(scope, { ignoreVary: true })) !== undefined) return (await build.match(file, { ignoreVary: true })) !== undefined
  }
  return true
}
