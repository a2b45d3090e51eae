/**
 * Finds tabs that carry frames to tabs without a direct link, and carries frames for others. A tab carries only between two tabs that it
 * has direct links to, so frames never leave the room or travel in circles.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { RelayFrame } from './frames.ts'
import type { PeerLink } from './link.ts'
import type { Seal } from './encryption.ts'

export interface CarriersOwner {
  now(): Millis
  random(): number
  /** Tabs with a direct link that is up. */
  linked(): readonly TabId[]
  /** The direct link to that tab. Null if it is not up. */
  line(tab: TabId): PeerLink | null
  /** Encrypts and authenticates pieces between the two ends. */
  readonly seal: Seal
  count(what: string): void
  /** A carrier to that tab was found. */
  found(tab: TabId): void
  /** There is no carrier to that tab any more. */
  lost(tab: TabId): void
  /** A piece from that tab arrived. */
  arrived(from: TabId, piece: Uint8Array): void
}

/** A tab carries as many bytes as it sends and receives itself, plus this many a second. */
const SPARE_PER_SECOND = 256 * 1024
const ALLOWANCE_MAX = 1024 * 1024
const NOTHING = new Uint8Array(0)

export class PeerRelay {
  readonly #owner: CarriersOwner
  readonly #carriers = new Map<TabId, TabId>()
  #allowance = ALLOWANCE_MAX
  #allowedAt: Millis

  constructor(owner: CarriersOwner) {
    this.#owner = owner
    this.#allowedAt = owner.now()
  }

  /** The carrier to that tab. Null if there is none. */
  to(tab: TabId): TabId | null {
    const carrier = this.#carriers.get(tab)
    return carrier !== undefined && this.#owner.line(carrier) !== null ? carrier : null
  }

  /** Asks some connected tabs whether they reach that tab. */
  seek(tab: TabId, howMany: number): void {
    const asked = this.#owner.linked().map((one) => ({ one, rank: this.#owner.random() }))
    for (const { one } of asked.toSorted((a, b) => a.rank - b.rank).slice(0, howMany)) this.#say(one, 'ask', tab)
  }

  /** Returns false if the piece was not sent. */
  send(tab: TabId, piece: Uint8Array): boolean {
    const carrier = this.to(tab)
    return carrier !== null && this.#say(carrier, 'to', tab, this.#owner.seal.seal(tab, piece))
  }

  forget(tab: TabId): void {
    this.#carriers.delete(tab)
  }

  /** The link to that carrier is down, so look for others. */
  down(carrier: TabId): void {
    for (const [tab, by] of this.#carriers) if (by === carrier) this.#lose(tab)
  }

  /** Tells all linked tabs that this one no longer reaches that tab. */
  withdraw(tab: TabId): void {
    for (const one of this.#owner.linked()) this.#say(one, 'cannot', tab)
  }

  /** This tab sent or received this many bytes for itself. */
  moved(bytes: number): void {
    this.#allowance = Math.min(ALLOWANCE_MAX, this.#allowance + bytes)
  }

  hear(from: TabId, { step, tab, piece }: RelayFrame): void {
    switch (step) {
      case 'ask':
        return void this.#say(from, this.#owner.line(tab) === null ? 'cannot' : 'can', tab)
      case 'can':
        return this.to(tab) === null ? this.#take(tab, from) : undefined
      case 'cannot':
        return this.#carriers.get(tab) === from ? this.#lose(tab) : undefined
      case 'to':
        return this.#pass(from, tab, piece)
      case 'from':
        return this.#open(from, tab, piece)
    }
  }

  #open(carrier: TabId, from: TabId, sealed: Uint8Array): void {
    const piece = this.#owner.seal.open(from, sealed)
    if (piece === null) return this.#owner.count('refused:seal')
    if (this.to(from) === null) this.#take(from, carrier)
    return this.#owner.arrived(from, piece)
  }

  #take(tab: TabId, carrier: TabId): void {
    this.#carriers.set(tab, carrier)
    this.#owner.found(tab)
  }

  #lose(tab: TabId): void {
    this.#carriers.delete(tab)
    this.#owner.lost(tab)
  }

  #pass(from: TabId, to: TabId, piece: Uint8Array): void {
    if (this.#owner.line(to) === null) return void this.#say(from, 'cannot', to)
    const now = this.#owner.now()
    this.#allowance = Math.min(ALLOWANCE_MAX, this.#allowance + ((now - this.#allowedAt) / 1_000) * SPARE_PER_SECOND)
    this.#allowedAt = now
    if (this.#allowance < piece.byteLength) return this.#owner.count('dropped:carried')
    this.#allowance -= piece.byteLength
    this.#owner.count(this.#say(to, 'from', from, piece) ? 'carried' : 'dropped:carried')
  }

  #say(to: TabId, step: RelayFrame['step'], tab: TabId, piece: Uint8Array = NOTHING): boolean {
    return this.#owner.line(to)?.carry({ type: 'carry', step, tab, piece }) ?? false
  }
}
