/**
 * Copies the markers of replaced links between the servers behind one address (G26). Each holds all of them, and Redis
 * stores none.
 */
import type { MarkerStore, StoredMarker } from '../../shared/marker-store.ts'

export type MarkerMessage =
  | { readonly is: 'markers'; readonly markers: readonly StoredMarker[] }
  /** Asks the other servers for all their markers. */
  | { readonly is: 'markers-wanted' }

const BATCH_MAX = 500

export class MarkerReplication {
  readonly #store: MarkerStore
  readonly #send: (message: MarkerMessage) => void
  #isReceiving = false

  constructor(store: MarkerStore, send: (message: MarkerMessage) => void) {
    this.#store = store
    this.#send = send
    store.onStored((stored) => this.#isReceiving || send({ is: 'markers', markers: [stored] }))
  }

  /** Exchanges all markers. Call it at the start, and whenever messages may have been lost. */
  synchronize(): void {
    this.#send({ is: 'markers-wanted' })
    this.#sendAll()
  }

  handle(message: MarkerMessage): void {
    if (message.is === 'markers-wanted') return this.#sendAll()
    this.#isReceiving = true
    for (const { marker, source, at } of message.markers) this.#store.add(marker, source, at)
    this.#isReceiving = false
  }

  #sendAll(): void {
    const { all } = this.#store
    for (let from = 0; from < all.length; from += BATCH_MAX) {
      this.#send({ is: 'markers', markers: all.slice(from, from + BATCH_MAX) })
    }
  }
}
