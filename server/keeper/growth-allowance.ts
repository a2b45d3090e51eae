/**
 * Limits how much one address may add to a pool in a day, to a quarter of what is free (K56). Its share shrinks with the
 * free space, so that filling a pool takes weeks. Data that an address removes is credited to it.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { MEGABYTE } from '../signaling/limits.ts'

const DAY: Millis = 86_400_000
/** Even in a full pool, because existing lists may still grow. */
const ALLOWANCE_MIN = 4 * MEGABYTE

export class GrowthAllowance {
  readonly #freeBytes: () => number
  readonly #now: () => Millis
  /** Today's net growth, by address. */
  readonly #grown = new Map<string, number>()
  #dayBeganAt: Millis = -Infinity

  constructor(freeBytes: () => number, now = (): Millis => performance.now()) {
    this.#freeBytes = freeBytes
    this.#now = now
  }

  /**
   * The bytes that the address may still add today, including those that it has `reserved` with `add`. A null address has
   * no limit.
   */
  leftFor(address: string | null, reserved = 0): number {
    if (address === null) return Infinity
    const grown = this.#today.get(address) ?? 0
    const share = Math.max(ALLOWANCE_MIN, Math.floor((this.#freeBytes() + grown) / 4))
    return Math.max(0, share - grown + reserved)
  }

  /** `bytes` may be negative. */
  add(address: string | null, bytes: number): void {
    if (address === null) return
    const grown = (this.#today.get(address) ?? 0) + bytes
    if (grown > 0) this.#grown.set(address, grown)
    else this.#grown.delete(address)
  }

  get #today(): ReadonlyMap<string, number> {
    if (this.#now() - this.#dayBeganAt >= DAY) {
      this.#dayBeganAt = this.#now()
      this.#grown.clear()
    }
    return this.#grown
  }
}
