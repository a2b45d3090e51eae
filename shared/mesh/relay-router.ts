/**
 * Chooses the path to a tab without a direct link. In order of preference: this browser's BroadcastChannel, a relay
 * peer, the signaling server.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { RelayFrame } from './frames.ts'
import { PeerRelay, type PeerRelayOwner } from './peer-relay.ts'
import type { Topology } from './topology.ts'
import { framesIn, ServerRelay } from './server-relay.ts'
import type { LocalChannel, LocalChannelEvents, PeerPath } from './types.ts'

export interface RelayRouterOwner extends PeerRelayOwner {
  /** Opens the channel to other tabs of this browser. Null if the browser has none. */
  readonly openLocalChannel: ((events: LocalChannelEvents) => LocalChannel | null) | null
  /** Reports a tab in this browser, which the signaling server may not know about. */
  present(tab: TabId): void
  /** True while the signaling server is connected. */
  isSignalingUp(): boolean
  /** True if this tab or `tab` is a keeper (N13). */
  involvesKeeper(tab: TabId): boolean
  readonly topology: Topology
  readonly hasUnlimitedSignals: boolean
  signal(to: TabId, bytes: Uint8Array): void
  /** Called when a deadline may have moved earlier. */
  reschedule(): void
}

/** Beyond this many, the oldest siblings are evicted. */
const SIBLINGS_MAX = 1_000
/**
 * The number of peers asked per search, which in a small room is all of them. A large room asks one, because any voter
 * can relay.
 */
const PEERS_PER_SEARCH = 4

export class RelayRouter {
  readonly #owner: RelayRouterOwner
  readonly #peerRelay: PeerRelay
  #localChannel: LocalChannel | null = null
  /** The tabs that the local channel is known to reach. */
  readonly #localTabs = new Set<TabId>()
  /** The other tabs of this browser. Each announces itself only once, so it is remembered while it is out of the room. */
  readonly #siblings = new Set<TabId>()
  readonly #server: ServerRelay
  /** The number of unsuccessful searches for a relay peer, by target tab. */
  readonly #searches = new Map<TabId, number>()

  constructor(owner: RelayRouterOwner) {
    this.#owner = owner
    this.#peerRelay = new PeerRelay(owner)
    this.#server = new ServerRelay(owner)
  }

  /** Starts discovering the other tabs of this browser. */
  begin(): void {
    this.#localChannel =
      this.#owner.openLocalChannel?.({
        here: (tab) => this.#handleLocalTab(tab),
        arrived: (from, fragment) => this.#handleLocalFragment(from, fragment),
      }) ?? null
    this.#localChannel?.probe(null)
  }

  /** The best path to `tab`, or null if none is known. */
  pathTo(tab: TabId): PeerPath | null {
    if (this.#owner.involvesKeeper(tab)) return this.#owner.isSignalingUp() ? 'server' : null
    if (this.#localTabs.has(tab) && this.#usesLocalChannel) return 'near'
    const relayPeer = this.#peerRelay.relayPeerFor(tab)
    if (relayPeer !== null) return { over: relayPeer }
    const searches = this.#owner.topology.searchesBeforeServer(tab)
    return this.#owner.isSignalingUp() && (this.#searches.get(tab) ?? 0) >= searches ? 'server' : null
  }

  isSibling(tab: TabId): boolean {
    return this.#siblings.has(tab)
  }

  get dueAt(): Millis {
    return this.#server.dueAt
  }

  tick(): void {
    this.#server.tick()
  }

  seek(tab: TabId): void {
    if (this.#owner.involvesKeeper(tab)) return this.#owner.found(tab)
    if (this.#usesLocalChannel) this.#localChannel?.probe(tab)
    this.#peerRelay.seek(tab, this.#owner.topology.isLarge ? 1 : PEERS_PER_SEARCH)
    this.#searches.set(tab, (this.#searches.get(tab) ?? 0) + 1)
    if (this.pathTo(tab) === 'server') this.#owner.found(tab)
  }

  /** Returns false if the fragment was not sent. */
  send(tab: TabId, fragment: Uint8Array): boolean {
    const path = this.pathTo(tab)
    if (path === 'server') return this.#sendViaServer(tab, fragment)
    if (path !== 'near') return this.#peerRelay.send(tab, fragment)
    this.#localChannel!.send(tab, fragment)
    return true
  }

  /** See `Transport.sendLowPriority`. */
  sendLowPriority(tab: TabId, fragment: Uint8Array): boolean {
    const path = this.pathTo(tab)
    if (path === 'near') return this.send(tab, fragment)
    if (path !== 'server') return this.#peerRelay.sendLowPriority(tab, fragment)
    const isAccepted = this.#server.sendLowPriority(tab, fragment)
    this.#owner.reschedule()
    return isAccepted
  }

  /** See `ServerRelay.lowPriorityFrames`. */
  lowPriorityFrames(tab: TabId): readonly Uint8Array[] {
    return this.#server.lowPriorityFrames(tab)
  }

  /** See `ServerRelay.burst`. */
  burst(tab: TabId, fragment: Uint8Array): boolean {
    return this.pathTo(tab) === 'server' && this.#server.burst(tab, fragment)
  }

  /** Skips the searches for a relay peer that normally precede the use of the server. */
  allowServer(tab: TabId): void {
    this.#searches.set(tab, Infinity)
  }

  /** Drops the current path to a tab that does not answer on it. */
  dropPath(tab: TabId): void {
    this.#localTabs.delete(tab)
    this.#peerRelay.forget(tab)
  }

  /** Drops all relay state for a tab that now has a direct link or is gone. */
  forget(tab: TabId): void {
    this.dropPath(tab)
    this.#searches.delete(tab)
    this.#server.forget(tab)
  }

  /** Delivers the frames in a signal from the server relay. Returns false for any other kind of signal. */
  handleSignal(from: TabId, signal: Uint8Array): boolean {
    const frames = framesIn(signal)
    if (frames === null) return false
    // The peer has already searched for a relay peer unsuccessfully, so reply through the server at once.
    this.allowServer(from)
    for (const frame of frames) this.#owner.arrived(from, frame)
    return true
  }

  /** Handles the loss of the direct link to `tab`: it can no longer relay for this tab, nor this tab to it. */
  down(tab: TabId): void {
    this.#peerRelay.down(tab)
    if (this.#owner.topology.isLarge) this.#peerRelay.withdraw(tab)
  }

  handle(from: TabId, frame: RelayFrame): void {
    this.#peerRelay.handle(from, frame)
  }

  /** Adds this tab's own traffic to its relay budget. */
  countBytes(bytes: number): void {
    this.#peerRelay.countBytes(bytes)
  }

  /** Sends the frames queued for `tab` at once, after the final frame. */
  flush(tab: TabId): void {
    this.#server.flush(tab)
  }

  end(): void {
    this.#server.end()
    this.#localChannel?.close()
    this.#localChannel = null
  }

  /**
   * BroadcastChannel delivers to every tab of the browser. In a large room, prefer a peer relay, which delivers only to
   * the addressee.
   */
  get #usesLocalChannel(): boolean {
    return !this.#owner.topology.isLarge || this.#owner.topology.isAlone
  }

  #sendViaServer(tab: TabId, frame: Uint8Array): boolean {
    const isAccepted = this.#server.send(tab, frame)
    this.#owner.reschedule()
    return isAccepted
  }

  #handleLocalTab(tab: TabId): void {
    this.#localTabs.add(tab)
    this.#siblings.add(tab)
    if (this.#siblings.size > SIBLINGS_MAX) this.#siblings.delete(this.#siblings.values().next().value!)
    this.#owner.present(tab)
    this.#owner.found(tab)
  }

  #handleLocalFragment(from: TabId, fragment: Uint8Array): void {
    this.#localTabs.add(from)
    this.#owner.arrived(from, fragment)
  }
}
