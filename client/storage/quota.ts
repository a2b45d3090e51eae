/** Makes space at the origin's quota, which journals and the outbox share with logs that are only cached (K44d). */
import type { Result } from '../../shared/host/ports.ts'
import { deleteDatabase } from './indexeddb.ts'
import { logCacheName } from './log-cache-name.ts'

/** A frozen tab that has a cache open blocks its deletion. */
const DELETE_WITHIN_MS = 1_000

/** Runs a write that stores nothing if it fails. At the quota, deletes the cached logs and runs it once more. */
export async function withSpace<T, E extends { readonly type: string }>(
  factory: IDBFactory,
  write: () => Promise<Result<T, E>>,
): Promise<Result<T, E>> {
  const outcome = await write()
  return !outcome.ok && outcome.error.type === 'full' && (await deleteLogCaches(factory)) ? write() : outcome
}

/** Deletes the caches of all lists and rooms. Resolves to false if there were none, and never rejects. */
export async function deleteLogCaches(factory: IDBFactory): Promise<boolean> {
  let timer: ReturnType<typeof setTimeout> | undefined
  try {
    const names = (await factory.databases()).flatMap(({ name }) => (name?.startsWith(logCacheName('')) ? name : []))
    const timeout = new Promise((resolve) => (timer = setTimeout(resolve, DELETE_WITHIN_MS)))
    await Promise.race([Promise.allSettled(names.map((name) => deleteDatabase(factory, name))), timeout])
    return names.length > 0
  } catch {
    // Firefox before 126 cannot list databases.
    return false
  } finally {
    clearTimeout(timer)
  }
}
