/**
 * Every page that has a list or room open shares its open lock, and a page that deletes it holds that lock alone (K7a).
 * Node locks cannot replace it: a tab that is still joining, or is frozen, hosts no node.
 */
import type { HeldLock } from '../../shared/supervisor/ports.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import type { Ports } from './ports.ts'

/** Longer than most hand-overs before a deletion. A page that was frozen during one must not block others for ever. */
const DELETION_MS = 20_000

/**
 * Marks the list as open until the lock is released or the page closes. Waits for a deletion that has begun. Null for a
 * guest.
 */
export async function shareOpenLock({ openLockName }: Ports, secret: string): Promise<HeldLock | null> {
  if (openLockName === undefined) return null
  const controller = new AbortController()
  const { signal } = controller
  const lock = { release: () => controller.abort() }
  const released = new Promise((resolve) => signal.addEventListener('abort', resolve))
  // A page in the back-forward cache has left its list.
  addEventListener('pagehide', lock.release, { signal })
  return new Promise((resolve) => {
    const timer = setTimeout(() => proceed(), DELETION_MS)
    const proceed = (): void => {
      clearTimeout(timer)
      resolve(lock)
    }
    const hold = (): Promise<unknown> => {
      proceed()
      return released
    }
    // The request rejects if it is released first, or if this document may not hold locks.
    navigator.locks.request(openLockName(keysOf(secret).room), { mode: 'shared', signal }, hold).catch(proceed)
  })
}

/** How many pages have the list open, including this one. */
export async function countOpenPages({ openLockName }: Pick<Ports, 'openLockName'>, room: string): Promise<number> {
  if (openLockName === undefined) return 0
  const { held = [] } = await navigator.locks.query()
  return held.filter(({ name, mode }) => name === openLockName(room) && mode === 'shared').length
}
