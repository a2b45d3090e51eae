/** Asks the browser to keep stored data permanently. Firefox then asks the user, so this is done only after a click. */

interface Bucket {
  persist(): Promise<boolean>
}
interface Buckets {
  keys(): Promise<readonly string[]>
  open(name: string): Promise<Bucket>
}

let isAsked = false

/** Once for each page, so that a user who declines is not asked again. */
export async function keepStored(): Promise<void> {
  if (isAsked) return
  isAsked = true
  try {
    if (!(await navigator.storage.persist())) return
    // Each bucket has its own setting, and older buckets may not have it yet.
    const buckets = (navigator as { readonly storageBuckets?: Buckets }).storageBuckets
    for (const name of (await buckets?.keys()) ?? []) await (await buckets!.open(name)).persist()
  } catch {
    // The browser does not support it, or the page may not ask.
  }
}

/** If the page is installed on the home screen, any click is enough. */
export function keepWhereInstalled(): void {
  if (matchMedia('(display-mode: standalone)').matches) addEventListener('click', () => void keepStored(), { once: true })
}
