/**
 * An indirect connection to one tab while there is no direct link: a line whose frames are carried by others. It opens when a carrier is
 * found or the other side sends a greeting, and is given up if nobody answers.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { Line, type LineOwner } from './line.ts'
import { LongWay, type LongWayOwner } from './long-way.ts'

export interface DetourOwner extends LineOwner, LongWayOwner {
  /** True if there is a carrier to the other side. */
  isCarried(): boolean
  /** Looks for a carrier. */
  seek(): void
  /** How much longer the pauses between searches are, while there is no line. */
  slack(): Millis
  /** Nobody answers over this carrier. */
  inVain(): void
}

const SEEK_EVERY = { first: 250, max: 5_000 } as const
/** After this many silent periods, nobody is there. */
const PATIENCE = 3

export class Detour {
  readonly #owner: DetourOwner
  #open: { readonly line: Line; readonly way: LongWay } | null = null
  #retryAt: Millis
  #tries = 0

  constructor(owner: DetourOwner) {
    this.#owner = owner
    this.#retryAt = owner.now()
  }

  /** Null without a carrier. The line may still be greeting. */
  get line(): Line | null {
    return this.#open?.line ?? null
  }

  get dueAt(): Millis {
    if (this.#open === null) return this.#retryAt
    const { line, way } = this.#open
    return Math.min(line.dueAt, way.dueAt, this.#owner.isCarried() && !this.#owner.isSlow() ? Infinity : this.#retryAt, this.#endOf(line))
  }

  /** Called repeatedly while there is no direct link. */
  pass(now: Millis, isLate: boolean): void {
    this.#open?.line.pass(now, isLate)
    this.#open?.way.pass()
    if (this.#open !== null && now >= this.#endOf(this.#open.line)) {
      this.destroy()
      this.#owner.inVain()
      this.#later(now)
    }
    if (now < this.#retryAt) return
    // Over the signaling server it works, but a better carrier is still searched for.
    if (this.#owner.isCarried()) this.begin()
    if (this.#owner.isCarried() && !this.#owner.isSlow()) return
    this.#later(now)
    this.#owner.seek()
  }

  /** There is a carrier, or the other side has sent a greeting. */
  begin(): void {
    if (this.#open !== null) return
    let way: LongWay | null = null
    const line = new Line(this.#owner, (events) => (way = new LongWay(this.#owner, events)))
    this.#open = { line, way: way! }
    this.#open.way.open()
  }

  receive(piece: Uint8Array): void {
    this.begin()
    this.#open!.way.receive(piece)
  }

  /** A link or a carrier was lost, or the network may be back. Look for another one at once. */
  hurry(): void {
    this.#retryAt = this.#owner.now()
    this.#tries = 0
  }

  destroy(): void {
    this.#open?.line.destroy()
    this.#open = null
  }

  #later(now: Millis): void {
    this.#retryAt = now + Math.min(SEEK_EVERY.max, SEEK_EVERY.first * 2 ** this.#tries) + (this.#open === null ? this.#owner.slack() : 0)
    this.#tries += 1
  }

  #endOf(line: Line): Millis {
    return line.isUp ? Infinity : line.since! + PATIENCE * this.#owner.silence()
  }
}
