/**
 * Copies the markers of replaced links between the servers behind one address (G26). Each holds all of them, and Redis
 * stores none. After a gap, servers compare digests and send only the buckets that differ. They compare once per gap,
 * because full stores may evict different markers and never become equal.
 */
import { createHash } from 'node:crypto'
import type { MarkerStore, StoredMarker } from '../../shared/marker-store.ts'

export type MarkerMessage =
  | { readonly is: 'markers'; readonly markers: readonly StoredMarker[] }
  /** Asks for the markers in the buckets that differ. */
  | { readonly is: 'markers-wanted'; readonly digests: readonly string[] }
  /** Asks the sender of digests for its own markers in the buckets that differ. */
  | { readonly is: 'markers-differ'; readonly to: string; readonly buckets: readonly number[] }

const BUCKETS = 256
const BATCH_MAX = 500
/** The least time between two batches. Redis disconnects a subscriber that falls too far behind. */
const PAUSE_MS = 50
/** A longer queue is sent without pauses. Twice a full store, so that no comparison reaches it. */
const QUEUE_MAX = 40_000

export class MarkerReplication {
  readonly #store: MarkerStore
  readonly #send: (message: MarkerMessage) => void
  /** The markers to send, in the store's order, which decides what the receiver evicts first. */
  readonly #queue = new Map<string, StoredMarker>()
  #timer: NodeJS.Timeout | undefined
  #isReceiving = false
  #isClosed = false

  constructor(store: MarkerStore, send: (message: MarkerMessage) => void) {
    this.#store = store
    this.#send = send
    store.onStored((stored) => {
      if (this.#isReceiving) return
      this.#queue.set(stored.marker, stored)
      if (this.#timer === undefined || this.#queue.size > QUEUE_MAX) this.#sendBatch()
    })
  }

  /** Starts a comparison. Call it at the start, and once messages pass again after some may have been lost. */
  synchronize(): void {
    this.#send({ is: 'markers-wanted', digests: digestsOf(this.#store.all) })
  }

  /** Handles a message from the server `from`, addressed to this server or to all. */
  handle(message: MarkerMessage, from: string): void {
    if (message.is === 'markers') return this.#receive(message.markers)
    if (message.is === 'markers-differ') return this.#enqueueBuckets(message.buckets)
    const { digests } = message
    // A server of 0.5.0 sends none, and nothing between servers is validated.
    if (!Array.isArray(digests)) return
    const buckets = digestsOf(this.#store.all).flatMap((digest, bucket) => (digest === digests[bucket] ? [] : [bucket]))
    if (buckets.length === 0) return
    this.#send({ is: 'markers-differ', to: from, buckets })
    this.#enqueueBuckets(buckets)
  }

  /** Sends the queue, and from now on sends without pauses, because no other server may have these markers. */
  close(): void {
    this.#isClosed = true
    this.#schedule()
  }

  #receive(markers: readonly StoredMarker[]): void {
    this.#isReceiving = true
    for (const { marker, source, at } of markers) {
      this.#store.add(marker, source, at)
      // Every subscribed server has received this too, and any other will compare when it returns.
      if (at >= (this.#queue.get(marker)?.at ?? Infinity)) this.#queue.delete(marker)
    }
    this.#isReceiving = false
  }

  #enqueueBuckets(buckets: readonly number[]): void {
    const bucketSet = new Set(buckets)
    this.#enqueue(this.#store.all.filter((stored) => bucketSet.has(bucketOf(stored))))
  }

  #enqueue(markers: readonly StoredMarker[]): void {
    for (const stored of markers) this.#queue.set(stored.marker, stored)
    if (this.#timer === undefined) this.#schedule()
  }

  /** The pause is random, so that servers with the same queue take turns instead of sending the same batch. */
  #schedule(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (!this.#isClosed) this.#timer = setTimeout(() => this.#sendBatch(), PAUSE_MS * (1 + Math.random()))
    else if (this.#queue.size > 0) this.#sendBatch()
  }

  #sendBatch(): void {
    const markers: StoredMarker[] = []
    for (const stored of this.#queue.values()) {
      this.#queue.delete(stored.marker)
      if (markers.push(stored) === BATCH_MAX) break
    }
    if (markers.length === 0) this.#timer = undefined
    else {
      this.#send({ is: 'markers', markers })
      this.#schedule()
    }
  }
}

/** The first byte of the marker's key. */
const bucketOf = ({ marker }: StoredMarker): number => Buffer.from(marker.slice(0, 2), 'base64url')[0] ?? 0

/** The digests include the time, so that a missed renewal is sent too. Sources differ between servers. */
function digestsOf(markers: readonly StoredMarker[]): readonly string[] {
  const buckets = Array.from({ length: BUCKETS }, (): string[] => [])
  for (const stored of markers) buckets[bucketOf(stored)]?.push(`${stored.marker} ${stored.at}`)
  return buckets.map((lines) =>
    createHash('sha256').update(lines.toSorted().join('\n')).digest('base64url').slice(0, 16),
  )
}
