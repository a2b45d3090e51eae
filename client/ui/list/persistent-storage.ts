/** Requests persistent storage. Firefox prompts the user for it, so the request is made only after a click. */

interface Bucket {
  persist(): Promise<boolean>
}
interface Buckets {
  keys(): Promise<readonly string[]>
  open(name: string): Promise<Bucket>
}

let isAsked = false

/** Asks once per page load, so that a user who declines is not prompted again. */
export async function requestPersistence(): Promise<void> {
  if (isAsked) return
  isAsked = true
  try {
    if (!(await navigator.storage.persist())) return
    // Each storage bucket has its own setting, which older buckets may not have yet.
    const buckets = (navigator as { readonly storageBuckets?: Buckets }).storageBuckets
    for (const name of (await buckets?.keys()) ?? []) await (await buckets!.open(name)).persist()
  } catch {
    // The browser does not support persistent storage, or does not let this page request it.
  }
}

/** If the page is installed as an app, requests persistent storage on the first click. */
export function requestPersistenceIfInstalled(): void {
  if (matchMedia('(display-mode: standalone)').matches) {
    addEventListener('click', () => void requestPersistence(), { once: true })
  }
}
