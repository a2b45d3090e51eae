/** Indirect connections to tabs without a direct link, the best first: within this browser, over another tab, over the signaling server. */
import type { Millis, TabId } from '../host/ports.ts'
import type { RelayFrame } from './frames.ts'
import { PeerRelay, type CarriersOwner } from './peer-relay.ts'
import type { Topology } from './topology.ts'
import { framesIn, ServerRelay } from './server-relay.ts'
import type { LocalChannel, NearEvents, PeerPath } from './types.ts'

export interface WaysOwner extends CarriersOwner {
  /** Null if the browser does not support it. */
  readonly openNear: ((events: NearEvents) => LocalChannel) | null
  /** The tab is in this browser, even if the signaling server does not know it. */
  present(tab: TabId): void
  /** The signaling server is connected. */
  isIntroduced(): boolean
  /** See PairOwner. */
  isServed(tab: TabId): boolean
  readonly crowd: Topology
  readonly isInServer: boolean
  signal(to: TabId, bytes: Uint8Array): void
  /** Something may be due earlier than before. */
  reschedule(): void
}

/** The server is the last resort, so other tabs are asked this often before. In a large room a link to somebody who votes may take longer. */
const ASKED_BEFORE = 3
const ASKED_BEFORE_LOOSE = 12
/** How many tabs are asked at a time. In a small room that is all. In a large one, whoever votes can carry. */
const ASKED = 4

export class RelayRouter {
  readonly #owner: WaysOwner
  readonly #carriers: PeerRelay
  #near: LocalChannel | null = null
  readonly #neighbours = new Set<TabId>()
  readonly #server: ServerRelay
  /** How often other tabs were asked without success, for each tab. */
  readonly #asked = new Map<TabId, number>()

  constructor(owner: WaysOwner) {
    this.#owner = owner
    this.#carriers = new PeerRelay(owner)
    this.#server = new ServerRelay(owner)
  }

  /** Starts to look for tabs of this browser. */
  begin(): void {
    this.#near = this.#owner.openNear?.({ here: (tab) => this.#here(tab), arrived: (from, piece) => this.#arrived(from, piece) }) ?? null
    this.#near?.call(null)
  }

  /** Null if no way is known. */
  to(tab: TabId): PeerPath | null {
    if (this.#owner.isServed(tab)) return this.#owner.isIntroduced() ? 'server' : null
    if (this.#neighbours.has(tab) && this.#isNearUsed(tab)) return 'near'
    const over = this.#carriers.to(tab)
    if (over !== null) return { over }
    const patience = this.#owner.crowd.isLoose(tab) ? ASKED_BEFORE_LOOSE : ASKED_BEFORE
    return this.#owner.isIntroduced() && (this.#asked.get(tab) ?? 0) >= patience ? 'server' : null
  }

  get dueAt(): Millis {
    return this.#server.dueAt
  }

  pass(): void {
    this.#server.pass()
  }

  seek(tab: TabId): void {
    if (this.#owner.isServed(tab)) return this.#owner.found(tab)
    if (this.#isNearUsed(tab)) this.#near?.call(tab)
    this.#carriers.seek(tab, this.#owner.crowd.isLoose(tab) ? 1 : ASKED)
    this.#asked.set(tab, (this.#asked.get(tab) ?? 0) + 1)
    if (this.to(tab) === 'server') this.#owner.found(tab)
  }

  /** Returns false if the piece was not sent. */
  send(tab: TabId, piece: Uint8Array): boolean {
    const way = this.to(tab)
    if (way === 'server') return this.#byServer(tab, piece)
    if (way !== 'near') return this.#carriers.send(tab, piece)
    this.#near!.send(tab, piece)
    return true
  }

  /** Nobody answers over this way. */
  inVain(tab: TabId): void {
    this.#neighbours.delete(tab)
    this.#carriers.forget(tab)
  }

  /** The tab has a direct link, or is gone. */
  forget(tab: TabId): void {
    this.inVain(tab)
    this.#asked.delete(tab)
    this.#server.forget(tab)
  }

  /** Returns false unless the signal has frames that were sent in this way. */
  signaled(from: TabId, signal: Uint8Array): boolean {
    const frames = framesIn(signal)
    if (frames === null) return false
    // The other side has already asked all other tabs.
    this.#asked.set(from, ASKED_BEFORE_LOOSE)
    for (const frame of frames) this.#owner.arrived(from, frame)
    return true
  }

  /** The direct link to that tab is down. It carries nothing for this tab, and this tab nothing to it. */
  down(tab: TabId): void {
    this.#carriers.down(tab)
    if (this.#owner.crowd.isLoose(tab)) this.#carriers.withdraw(tab)
  }

  hear(from: TabId, carry: RelayFrame): void {
    this.#carriers.hear(from, carry)
  }

  /** This tab sent or received this many bytes for itself. */
  moved(bytes: number): void {
    this.#carriers.moved(bytes)
  }

  /** The last frame to that tab was sent. */
  flush(tab: TabId): void {
    this.#server.flush(tab)
  }

  end(): void {
    this.#server.end()
    this.#near?.close()
    this.#near = null
  }

  /** What is said within a browser reaches all its tabs. Where there are many, others carry, who reach only the one that is meant. */
  #isNearUsed(tab: TabId): boolean {
    return !this.#owner.crowd.isLoose(tab) || this.#owner.crowd.isAlone
  }

  #byServer(tab: TabId, frame: Uint8Array): boolean {
    const isTaken = this.#server.send(tab, frame)
    this.#owner.reschedule()
    return isTaken
  }

  #here(tab: TabId): void {
    this.#neighbours.add(tab)
    this.#owner.present(tab)
    this.#owner.found(tab)
  }

  #arrived(from: TabId, piece: Uint8Array): void {
    this.#neighbours.add(from)
    this.#owner.arrived(from, piece)
  }
}
