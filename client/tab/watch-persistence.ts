/** Notices when an app is granted persistent storage, whoever has asked for it (J10). */
import { persistBuckets } from '../storage/bucket-persistence.ts'
import { bucketsOf } from '../storage/buckets.ts'

let isWatching = false

/** Persists the buckets now, and whenever the permission changes. Never rejects. Further calls do nothing. */
export async function watchPersistence(): Promise<void> {
  if (isWatching || bucketsOf(navigator) === null) return
  isWatching = true
  try {
    const status = await navigator.permissions.query({ name: 'persistent-storage' })
    status.addEventListener('change', () => void persistBuckets())
  } catch {
    // Without the Permissions API, the next page notices the grant.
  }
  await persistBuckets()
}
