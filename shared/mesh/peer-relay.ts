/**
 * Finds relay peers for tabs without a direct link, and relays frames for others. A tab relays only between two tabs
 * that it has direct links to, so frames never leave the room or loop.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { RelayFrame } from './frames.ts'
import type { PeerLink } from './link.ts'
import type { PeerCipher } from './encryption.ts'

export interface PeerRelayOwner {
  now(): Millis
  random(): number
  /** Tabs with a direct link that is up. */
  linked(): readonly TabId[]
  /** The direct link to `tab`, or null unless it is up. */
  link(tab: TabId): PeerLink | null
  /** Encrypts and authenticates fragments end to end. */
  readonly cipher: PeerCipher
  count(counter: string): void
  /** Called when a relay path to `tab` was found. */
  found(tab: TabId): void
  /** Called when the relay peer for `tab` was lost. */
  lost(tab: TabId): void
  /** Called with a fragment that arrived from the tab `from`. */
  arrived(from: TabId, fragment: Uint8Array): void
}

/** The relay budget: a tab relays as many bytes as it sends and receives itself, plus this many per second. */
const SPARE_PER_SECOND = 256 * 1024
const BUDGET_MAX = 1024 * 1024
/** Low-priority fragments are relayed only while this much of the budget is left. */
const RESERVE = (3 / 4) * BUDGET_MAX
/**
 * This byte precedes a low-priority fragment. No ciphertext begins with it, and older relay peers forward it unread.
 */
const LOW_PRIORITY = 0
const EMPTY = new Uint8Array(0)

export class PeerRelay {
  readonly #owner: PeerRelayOwner
  readonly #relayPeers = new Map<TabId, TabId>()
  #budget = BUDGET_MAX
  #refilledAt: Millis

  constructor(owner: PeerRelayOwner) {
    this.#owner = owner
    this.#refilledAt = owner.now()
  }

  /** The relay peer for `tab`, or null if there is none. */
  relayPeerFor(tab: TabId): TabId | null {
    const relayPeer = this.#relayPeers.get(tab)
    return relayPeer !== undefined && this.#owner.link(relayPeer) !== null ? relayPeer : null
  }

  /** Asks `count` randomly chosen direct peers whether they can relay to `tab`. */
  seek(tab: TabId, count: number): void {
    const peers = this.#owner.linked().map((one) => ({ one, rank: this.#owner.random() }))
    for (const { one } of peers.toSorted((a, b) => a.rank - b.rank).slice(0, count)) this.#sendFrame(one, 'ask', tab)
  }

  /** Returns false if the fragment was not sent. */
  send(tab: TabId, fragment: Uint8Array): boolean {
    const relayPeer = this.relayPeerFor(tab)
    return relayPeer !== null && this.#sendFrame(relayPeer, 'to', tab, this.#owner.cipher.encrypt(tab, fragment))
  }

  /** See `Transport.sendLowPriority`. */
  sendLowPriority(tab: TabId, fragment: Uint8Array): boolean {
    const relayPeer = this.relayPeerFor(tab)
    if (relayPeer === null || !this.#hasSpareCapacity(relayPeer)) return false
    return this.#sendFrame(
      relayPeer,
      'to',
      tab,
      Uint8Array.of(LOW_PRIORITY, ...this.#owner.cipher.encrypt(tab, fragment)),
    )
  }

  forget(tab: TabId): void {
    this.#relayPeers.delete(tab)
  }

  /** Drops all routes through a relay peer whose direct link went down. */
  down(relayPeer: TabId): void {
    for (const [tab, via] of this.#relayPeers) if (via === relayPeer) this.#lose(tab)
  }

  /** Notifies all direct peers that this tab can no longer relay to `tab`. */
  withdraw(tab: TabId): void {
    for (const peer of this.#owner.linked()) this.#sendFrame(peer, 'cannot', tab)
  }

  /** Adds this tab's own traffic to its relay budget. */
  countBytes(bytes: number): void {
    this.#budget = Math.min(BUDGET_MAX, this.#budget + bytes)
  }

  handle(from: TabId, { step, tab, piece: fragment }: RelayFrame): void {
    switch (step) {
      case 'ask':
        return void this.#sendFrame(from, this.#owner.link(tab) === null ? 'cannot' : 'can', tab)
      case 'can':
        return this.relayPeerFor(tab) === null ? this.#useRelay(tab, from) : undefined
      case 'cannot':
        return this.#relayPeers.get(tab) === from ? this.#lose(tab) : undefined
      case 'to':
        return this.#forward(from, tab, fragment)
      case 'from':
        return this.#receive(from, tab, fragment)
    }
  }

  #receive(relayPeer: TabId, from: TabId, encrypted: Uint8Array): void {
    const fragment = this.#owner.cipher.decrypt(from, encrypted[0] === LOW_PRIORITY ? encrypted.subarray(1) : encrypted)
    if (fragment === null) return this.#owner.count('refused:seal')
    if (this.relayPeerFor(from) === null) this.#useRelay(from, relayPeer)
    return this.#owner.arrived(from, fragment)
  }

  #useRelay(tab: TabId, relayPeer: TabId): void {
    this.#relayPeers.set(tab, relayPeer)
    this.#owner.found(tab)
  }

  #lose(tab: TabId): void {
    this.#relayPeers.delete(tab)
    this.#owner.lost(tab)
  }

  #forward(from: TabId, to: TabId, fragment: Uint8Array): void {
    if (this.#owner.link(to) === null) return void this.#sendFrame(from, 'cannot', to)
    const now = this.#owner.now()
    this.#budget = Math.min(BUDGET_MAX, this.#budget + ((now - this.#refilledAt) / 1_000) * SPARE_PER_SECOND)
    this.#refilledAt = now
    if (fragment[0] === LOW_PRIORITY && (this.#budget < RESERVE || !this.#hasSpareCapacity(to))) {
      return this.#owner.count('dropped:busy')
    }
    if (this.#budget < fragment.byteLength) return this.#owner.count('dropped:carried')
    this.#budget -= fragment.byteLength
    this.#owner.count(this.#sendFrame(to, 'from', from, fragment) ? 'carried' : 'dropped:carried')
  }

  #hasSpareCapacity(tab: TabId): boolean {
    return this.#owner.link(tab)?.hasSpareCapacity === true
  }

  #sendFrame(to: TabId, step: RelayFrame['step'], tab: TabId, fragment: Uint8Array = EMPTY): boolean {
    return this.#owner.link(to)?.relay({ type: 'carry', step, tab, piece: fragment }) ?? false
  }
}
