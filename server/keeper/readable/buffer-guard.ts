/**
 * Monitors the process's ArrayBuffer memory, as a last-resort limit on the data that members can make a keeper hold.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { MEGABYTE } from '../../signaling/limits.ts'

const MEASURE_INTERVAL: Millis = 1_000
/** Freed buffers still count until the next garbage collection, which V8 starts after about this much growth. */
const GC_HEADROOM = 64 * MEGABYTE

export class BufferGuard {
  readonly #limit: number
  #threshold: number
  #measuredAt: Millis = -Infinity

  constructor(limit: number) {
    this.#limit = limit
    this.#threshold = limit
  }

  /** How many bytes the caller should free now. Cheap enough to be called for every signal. */
  excess(now: Millis): number {
    if (now - this.#measuredAt < MEASURE_INTERVAL) return 0
    this.#measuredAt = now
    const bytes = process.memoryUsage().arrayBuffers
    if (bytes <= this.#limit) this.#threshold = this.#limit
    if (bytes <= this.#threshold) return 0
    this.#threshold = bytes + GC_HEADROOM
    return bytes - this.#limit
  }
}
