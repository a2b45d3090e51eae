/** Requests persistent storage, which the browser does not evict (J10). Only Firefox prompts the user for it. */
import { persistBuckets } from '../storage/bucket-persistence.ts'
import { isFirefox } from './is-firefox.ts'

let isAsked = false

/** Asks once per page load, so that a user who declines is not prompted again. */
export async function requestPersistence(): Promise<void> {
  if (isAsked) return
  isAsked = true
  try {
    if (await navigator.storage.persist()) await persistBuckets()
  } catch {
    // The browser does not support persistent storage, or does not let this page request it.
  }
}

/** Call when data changes of which this browser may have the only copy. */
export function requestPersistenceUnlessPrompted(): void {
  if (!isFirefox()) void requestPersistence()
}

/** If the page is installed as an app, requests persistent storage on the first click. */
export function requestPersistenceIfInstalled(): void {
  if (matchMedia('(display-mode: standalone)').matches) {
    addEventListener('click', () => void requestPersistence(), { once: true })
  }
}
