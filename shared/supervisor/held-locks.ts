/** Lock names, and the set of locks that this tab holds. */
import type { Millis, NodeId } from '../host/ports.ts'
import { ownerOf } from '../replica/session-name.ts'
import type { HeldLock, Locks } from './ports.ts'

export const nodeLock = (node: NodeId): string => `node:${node}`
export const tabLock = (tab: string): string => `tab:${tab}`
/** One lock for all sessions of a page. */
export const sessionLock = (session: string): string => `session:${ownerOf(session)}`

export class HeldLocks {
  /** Null for a guest, which has no locks. */
  readonly locks: Locks | null
  readonly #held = new Map<string, HeldLock>()
  #isClosed = false

  constructor(locks: Locks | null) {
    this.locks = locks
  }

  has(name: string): boolean {
    return this.#held.has(name)
  }

  /**
   * Takes a lock. Returns false if another document holds it for longer than `timeout`, or if this tab has closed in
   * the meantime.
   */
  async take(name: string, timeout: Millis): Promise<boolean> {
    const lock = (await this.locks?.take(name, timeout)) ?? null
    if (lock === null) return false
    if (this.#isClosed) lock.release()
    else this.#held.set(name, lock)
    return !this.#isClosed
  }

  release(name: string): void {
    this.#held.get(name)?.release()
    this.#held.delete(name)
  }

  /** Releases all locks at once and takes no more. */
  releaseAll(): void {
    this.#isClosed = true
    for (const lock of this.#held.values()) lock.release()
    this.#held.clear()
  }
}
