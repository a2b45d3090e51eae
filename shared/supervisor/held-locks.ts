/** The names of the locks, and those that this tab holds. */
import type { Millis, NodeId } from '../host/ports.ts'
import { ownerOf } from '../replica/session-name.ts'
import type { HeldLock, Locks } from './ports.ts'

export const nodeLock = (node: NodeId): string => `node:${node}`
export const tabLock = (tab: string): string => `tab:${tab}`
/** One lock for all sessions of a page. */
export const sessionLock = (session: string): string => `session:${ownerOf(session)}`

export class HeldLocks {
  /** Null for a guest, who cannot hold any. */
  readonly locks: Locks | null
  readonly #held = new Map<string, HeldLock>()
  #isOver = false

  constructor(locks: Locks | null) {
    this.locks = locks
  }

  has(name: string): boolean {
    return this.#held.has(name)
  }

  /** Returns false if another document holds the lock for longer than `patience`, or if this tab has closed in the meantime. */
  async take(name: string, patience: Millis): Promise<boolean> {
    const lock = (await this.locks?.take(name, patience)) ?? null
    if (lock === null) return false
    if (this.#isOver) lock.release()
    else this.#held.set(name, lock)
    return !this.#isOver
  }

  release(name: string): void {
    this.#held.get(name)?.release()
    this.#held.delete(name)
  }

  /** Releases all locks at once and takes no more. */
  releaseAll(): void {
    this.#isOver = true
    for (const lock of this.#held.values()) lock.release()
    this.#held.clear()
  }
}
