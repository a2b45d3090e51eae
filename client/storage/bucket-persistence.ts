/**
 * Extends an origin's persistent storage to its nodes' Storage Buckets (J10). Each bucket has its own setting, and one
 * that was created before the grant stays evictable. Nothing here prompts the user.
 */
import { bucketsOf, nodeStorageName } from './buckets.ts'
import { read, write } from './web-storage.ts'

/** Set once all buckets are persisted, so that later pages need not open them. A new bucket asks for itself. */
const DONE_KEY = 'flotilla-persisted'

/** Does nothing unless the origin has persistent storage. Never rejects, and after a failure the next call tries again. */
export async function persistBuckets(): Promise<void> {
  try {
    const buckets = bucketsOf(navigator)
    if (buckets === null) return
    if (!(await navigator.storage.persisted())) return write('localStorage', DONE_KEY, null)
    if (read('localStorage', DONE_KEY) !== null) return
    let isDone = true
    // One at a time, so that the saves of an open room do not queue behind hundreds of requests.
    for (const name of (await buckets.keys()).filter((key) => key.startsWith(nodeStorageName('')))) {
      // Opening a bucket that was deleted meanwhile would create it again.
      if (!(await buckets.keys()).includes(name)) continue
      const persisting = buckets.open(name).then((bucket) => bucket.persist())
      if (!(await persisting.catch(() => false))) isDone = false
    }
    if (isDone) write('localStorage', DONE_KEY, 'yes')
  } catch {
    // The browser does not let this page use its storage.
  }
}
