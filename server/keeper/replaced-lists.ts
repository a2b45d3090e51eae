/**
 * Stops the lists whose link was replaced (K22). Only its marker reveals that of a list that is encrypted, or that comes
 * from an older backup.
 */
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { idOfMarker } from '../../shared/wire/link-marker.ts'
import { reasonOf } from '../log.ts'
import { transact, type KeeperContext } from './context.ts'
import { STOP_FOR_GOOD, type Decisions } from './decisions.ts'
import type { Kept } from './store.ts'

export class ReplacedLists {
  readonly #context: KeeperContext
  readonly #decisions: Decisions
  /** Markers come in bursts, which share one search. */
  readonly #arrived = new Set<string>()
  readonly #running = new KeyedQueue()
  readonly #unsubscribe: (() => void) | undefined
  #isClosed = false

  constructor(context: KeeperContext, decisions: Decisions) {
    this.#context = context
    this.#decisions = decisions
    this.#unsubscribe = context.markers?.onArrived((id) => this.#handleMarker(id))
  }

  /** Call for a list that has just been kept, because its marker may have arrived meanwhile. */
  check(markerId: string): void {
    if (this.#context.markers?.get(markerId) !== undefined) this.#handleMarker(markerId)
  }

  /** Catches up on failures, and on lists that were replaced while the server was down. */
  async checkAll(): Promise<void> {
    const { markers, store } = this.#context
    await this.#stopMarked(markers?.all.map(({ marker }) => idOfMarker(marker)) ?? [])
    for (const id of (await store.readable?.replaced()) ?? []) await this.#stop(id, null)
  }

  close(): Promise<void> {
    this.#isClosed = true
    this.#unsubscribe?.()
    return this.#running.settled()
  }

  #handleMarker(markerId: string): void {
    if (this.#isClosed || this.#arrived.add(markerId).size > 1) return
    const search = (): Promise<void> => {
      const ids = [...this.#arrived]
      this.#arrived.clear()
      return this.#stopMarked(ids)
    }
    this.#running
      .run(Symbol('search'), search)
      .catch((error: unknown) => this.#context.log('not-forgotten', { why: reasonOf(error) }))
  }

  async #stopMarked(markerIds: readonly string[]): Promise<void> {
    const found = await this.#context.store.catalog.withMarker(markerIds)
    await Promise.all(found.map(([id, kept]) => this.#stop(id, kept.kind === 'readable' ? null : kept)))
  }

  /** An encrypted list's marker id is a tab's claim, so it ends only the Keep that made that claim. */
  async #stop(id: string, claim: Kept | null): Promise<void> {
    await transact(this.#context, 'not-forgotten', id, async (tx) => {
      const { kept } = tx.entry
      const isDue = claim === null || (kept?.kind === claim.kind && kept.markerId === claim.markerId)
      return isDue ? this.#decisions.decide(tx, STOP_FOR_GOOD, null, null) : null
    })
  }
}
