/**
 * The Transport over peer links. Holds a `MeshPeer` for every tab that the signaling server announces or that sends a
 * signal. Direct links survive the loss of the signaling server, which they need only to connect. `counts` records
 * everything that was dropped or refused.
 */
import type { Millis, TabId, Transport, TransportListener, Clock } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import type { Joined, KeepFailure, KeepRequest, KeepStatus } from '../signaling.ts'
import type { LinkMarker, MarkerPort, MarkerWatcher } from '../wire/link-marker.ts'
import { Topology, TOPOLOGY_RULES } from './topology.ts'
import type { MeshFaults } from './fault-switch.ts'
import { encodeFrame } from './frames.ts'
import type { MeshOptions, MeshPeerEvent, MeshPeerOwner, MeshPeerState, Reach } from './options.ts'
import { MeshPeer, worstReach } from './peer.ts'
import { isKeeper } from './tab-id.ts'
import type { PushChannel, SignalingClient, PeerPath, StoreChannel } from './types.ts'
import { RelayRouter } from './relay-router.ts'

export type LinkState = MeshPeerState | 'gone' | 'refused'

const PEERS_MAX = 2 * LIMITS.roomTabs
/** How many of a room's newcomers send their early request to the same tab. */
const NEWCOMERS_PER_TAB = 8

export class Mesh implements Transport, MarkerPort {
  isUnauthorized = false
  readonly #options: MeshOptions
  readonly #owner: MeshPeerOwner
  readonly #peers = new Map<TabId, MeshPeer>()
  readonly #closedTabs = new ClosedTabs()
  readonly #counts = new Map<string, number>()
  readonly #topology: Topology
  #hello: Uint8Array | null = null
  #listener: TransportListener | null = null
  readonly #relays: RelayRouter
  #signaling: SignalingClient | null = null
  /** The signaling server's reply to this tab's last join. */
  joined: Joined = { tabs: [], ice: [] }
  /** Whether the signaling server keeps the list. The server reports this on each join and on each change. */
  keepStatus: KeepStatus = {}
  onKeepStatus = (): void => {}
  #markerWatcher: MarkerWatcher | undefined
  #isSignalingUp = false
  #isRoomFull = false
  #epoch = 0
  readonly #alarm: Alarm
  #isClosed = false

  constructor(options: MeshOptions) {
    this.#options = options
    this.#topology = new Topology(options.topologyRules ?? TOPOLOGY_RULES, this.#peers, {
      isSibling: (tab) => this.#relays.isSibling(tab),
    })
    this.#owner = {
      tab: options.tab,
      openChannel: options.openChannel,
      now: () => options.clock.now(),
      random: () => options.clock.random(),
      hello: () => this.#hello!,
      isCut: (tab) => options.faults?.isCut(tab) === true,
      isParted: (tab) => options.faults?.isParted(tab) === true,
      involvesKeeper: (tab) => isKeeper(tab) || isKeeper(options.tab),
      hasUnlimitedSignals: options.hasUnlimitedSignals === true,
      line: { slowUntil: -Infinity },
      isProven: options.isProven,
      ice: () => this.joined.ice,
      topology: this.#topology,
      isSignalingUp: () => this.#isSignalingUp,
      canStart: () => this.#isSignalingUp && this.#topology.canStart(),
      nextEpoch: () => (this.#epoch += 1),
      signal: (to, bytes) => this.#signaling?.signal(to, bytes),
      relays: () => this.#relays,
      countBytes: (bytes) => this.#relays.countBytes(bytes),
      count: (counter) => this.#count(counter),
      emit: (tab, event) => this.#handlePeerEvent(tab, event),
      reschedule: () => this.#alarm.reschedule(),
    }
    const dueAt = (): Millis =>
      Math.min(this.#relays.dueAt, this.#topology.dueAt, ...[...this.#peers.values()].map((peer) => peer.dueAt))
    this.#alarm = new Alarm(options.clock, dueAt, (now, lateness) => this.#tick(now, lateness))
    this.#relays = new RelayRouter({
      ...this.#owner,
      linked: () => this.#topology.linked(),
      link: (tab) => this.#peers.get(tab)?.direct ?? null,
      cipher: options.cipher,
      openLocalChannel: options.openLocalChannel,
      present: (tab) => this.#handleJoined(tab),
      found: (tab) => this.#peers.get(tab)?.relayFound(),
      lost: (tab) => this.#peers.get(tab)?.relayLost(),
      arrived: (from, fragment) => this.#peerOf(from)?.receiveRelayed(fragment),
    })
  }

  /**
   * Event counters: frames dropped (`dropped:…`) or refused (`refused:…`), connection attempts made or failed
   * (`attempt:…`), and refusals by the signaling server (`signaling:…`).
   */
  get counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }

  /** The link state of every tab that this page knows, including closed ones. */
  links(): readonly { readonly tab: TabId; readonly state: LinkState }[] {
    return [...[...this.#peers.values()].map(({ tab, state }) => ({ tab, state })), ...this.#closedTabs.all]
  }

  /** See `SignalingClient.keep`. */
  async keep(request: KeepRequest): Promise<KeepFailure | null> {
    return this.#signaling?.keep?.(request) ?? 'no-keeper'
  }

  /** Undefined until the mesh has started. */
  get store(): StoreChannel | undefined {
    return this.#signaling?.store
  }

  /** Undefined until the mesh has started. */
  get push(): PushChannel | undefined {
    return this.#signaling?.push
  }

  watchMarker(watcher: MarkerWatcher): void {
    this.#markerWatcher = watcher
  }

  publishMarkers(markers: readonly LinkMarker[]): void {
    if (this.#isSignalingUp) this.#signaling?.publishMarkers?.(markers)
  }

  pathTo(tab: TabId): PeerPath {
    return this.#peers.get(tab)?.path ?? 'straight'
  }

  /** The worst connectivity to any tab in the room. */
  get reach(): Reach {
    if (!this.#isSignalingUp) return this.#isRoomFull ? 'full' : 'linked'
    const now = this.#options.clock.now()
    const worst = worstReach(this.#peers.values(), now)
    return worst === 'apart' && this.#options.faults?.isHealing(now) === true ? 'trying' : worst
  }

  /** True if the room has a tab whose first link is not up yet. */
  get awaitsTabs(): boolean {
    return [...this.#peers.values()].some((peer) => peer.isAwaited)
  }

  get isConnecting(): boolean {
    return this.#isSignalingUp
      ? this.awaitsTabs
      : ![...this.#counts.keys()].some((counter) => counter.startsWith('signaling:'))
  }

  /**
   * Sets this tab's HELLO and sends it to all peers. The mesh starts connecting only once it has a HELLO and a
   * listener.
   */
  setHello(hello: Uint8Array, canWait = false): void {
    this.#hello = hello.slice()
    for (const { link } of this.#peers.values()) link?.announce(canWait)
    this.#alarm.reschedule()
    this.#start()
  }

  listen(listener: TransportListener): void {
    this.#listener = listener
    this.#start()
  }

  send(tab: TabId, message: Uint8Array, mayBeLost = false): void {
    const link = this.#peers.get(tab)?.link ?? null
    if (link === null) return this.#count('dropped:down')
    return link.send(message, mayBeLost)
  }

  /** Bypasses the peer link, because a frame that may be dropped on its way must not replace a ping. */
  sendLowPriority(tab: TabId, message: Uint8Array): boolean {
    const peer = this.#peers.get(tab)
    if (peer?.link?.hasSpareCapacity !== true) return false
    const frame = encodeFrame({ type: 'whole', message })
    return peer.direct?.channel.send(frame, true) ?? this.#relays.sendLowPriority(tab, frame)
  }

  fragmentsFrom(tab: TabId): number {
    return this.#peers.get(tab)?.link?.fragments ?? 0
  }

  /** Picks a keeper, which is half as far, or else one of the tabs that have been in the room longest (N18a). */
  sendEarly(message: Uint8Array, except?: ReadonlySet<TabId>): TabId | null {
    const tabs = this.#earlyTabs().filter((tab) => except?.has(tab) !== true)
    const tab = tabs.find(isKeeper) ?? tabs[Math.floor((tabs.length - 1) / NEWCOMERS_PER_TAB)]
    if (tab === undefined) return null
    this.#peers.get(tab)!.sendEarly(message)
    return tab
  }

  broadcastEarly(message: Uint8Array): readonly TabId[] {
    const tabs = this.#earlyTabs().filter((tab) => isKeeper(tab) || this.#topology.stagger === 0)
    for (const tab of tabs) this.#peers.get(tab)!.sendEarly(message)
    return tabs
  }

  /** The tabs that may be sent a message before their link is up. */
  #earlyTabs(): readonly TabId[] {
    return [...this.#peers.keys()].filter((tab) => this.#isSignalingUp && this.#options.isProven(tab))
  }

  farewell(frames: readonly { readonly tab: TabId; readonly message: Uint8Array }[]): void {
    sendFarewells(this.#peers, frames)
    this.#end()
  }

  refuse(tab: TabId, reason: string): void {
    const peer = this.#peers.get(tab)
    const wasUp = peer?.state === 'up'
    peer?.end({ type: 'refuse', reason })
    this.#forget(tab, 'refused')
    if (wasUp) this.#listener?.down(tab)
  }

  cut(tabs: readonly TabId[]): void {
    this.rest([])
    this.#faults.cut(tabs)
  }

  /** Cuts only the direct links to these tabs. Other peers may still relay frames. */
  part(tabs: readonly TabId[]): void {
    this.#faults.part(tabs)
  }

  heal(): void {
    for (const tab of this.#faults.heal(this.#options.clock.now())) this.#peers.get(tab)?.retryNow()
    this.#alarm.reschedule()
  }

  get #faults(): MeshFaults {
    const { faults } = this.#options
    if (faults === undefined) throw new Error('this mesh was opened without fault injection')
    return faults
  }

  rest(tabs: readonly TabId[]): void {
    for (const peer of this.#peers.values()) peer.rest(tabs.includes(peer.tab))
  }

  vote(votes: boolean, leads = false): void {
    if (this.#topology.vote(votes, leads)) this.#alarm.reschedule()
  }

  /** Retries all pending connections at once. Call it when the network is back or the page resumes. */
  retryNow(): void {
    this.#signaling?.retryNow()
    for (const peer of this.#peers.values()) peer.retryNow()
    this.#alarm.reschedule()
  }

  close(): void {
    this.farewell([])
  }

  #start(): void {
    if (this.#signaling !== null || this.#hello === null || this.#listener === null || this.#isClosed) return
    this.#signaling = this.#options.openSignaling({
      up: (joined) => this.#handleSignalingUp(joined),
      down: () => this.#handleSignalingDown(),
      full: () => this.#handleSignalingDown(true),
      connectFailed: (isUnauthorized) => this.#handleConnectFailed(isUnauthorized),
      joined: (tab) => {
        this.#handleJoined(tab)
        if (this.#options.isProven(tab)) this.#listener?.joined?.(tab)
      },
      left: (tab) => this.#handleLeft(tab),
      signal: (from, bytes) => this.#handleSignal(from, bytes),
      kept: (status) => this.#setKeepStatus(status),
      markerWatcher: this.#markerWatcher,
      count: (counter) => this.#count(counter),
    })
    this.#relays.begin()
  }

  #handleSignalingUp(joined: Joined): void {
    this.joined = joined
    this.#isSignalingUp = true
    this.isUnauthorized = false
    // Before the peers, so that a replaced list gives them nothing.
    if (joined.marker !== undefined) this.#markerWatcher?.found(joined.marker)
    this.#markerWatcher?.connected()
    const presentTabs = new Set(joined.tabs)
    for (const tab of this.#peers.keys()) if (!presentTabs.has(tab)) this.#handleLeft(tab)
    for (const tab of presentTabs) this.#handleJoined(tab)
    this.#listener?.signaling('up')
    this.#setKeepStatus(joined)
  }

  #setKeepStatus(status: KeepStatus): void {
    this.keepStatus = status
    this.onKeepStatus()
  }

  #handleSignalingDown(isRoomFull = false): void {
    this.#isRoomFull = isRoomFull
    if (!this.#isSignalingUp) return
    this.#isSignalingUp = false
    this.#listener?.signaling('down')
  }

  #handleConnectFailed(isUnauthorized: boolean): void {
    if (isUnauthorized === this.isUnauthorized) return
    this.isUnauthorized = isUnauthorized
    this.#listener?.signaling('down')
  }

  #handleJoined(tab: TabId): void {
    this.#peerOf(tab)?.setPresent(true)
    this.#handleRoomChange()
  }

  /**
   * Handles a tab that left the signaling room. An existing link stays up, unless it depends on the signaling server.
   */
  #handleLeft(tab: TabId): void {
    const peer = this.#peers.get(tab)
    if (peer?.state === 'up') this.#listener?.left(tab)
    peer?.setPresent(false)
    this.#prune(tab)
    this.#handleRoomChange()
  }

  #handleRoomChange(): void {
    this.#topology.recount()
    this.#alarm.reschedule()
  }

  #handleSignal(from: TabId, bytes: Uint8Array): void {
    if (this.#options.isProven(from) && this.#relays.handleSignal(from, bytes)) return undefined
    const peer = this.#peerOf(from)
    if (peer === null) return this.#count('refused:stranger')
    peer.receive(bytes)
    return this.#prune(from)
  }

  /**
   * Gets or creates a peer. Null for this tab itself, for tabs that are closed for good, and if there are too many
   * peers.
   */
  #peerOf(tab: TabId): MeshPeer | null {
    const existing = this.#peers.get(tab)
    if (existing !== undefined) return existing
    if (tab === this.#options.tab || this.#closedTabs.has(tab) || this.#isClosed || this.#peers.size >= PEERS_MAX) {
      return null
    }
    const peer = new MeshPeer(tab, this.#owner)
    this.#peers.set(tab, peer)
    return peer
  }

  #prune(tab: TabId): void {
    if (this.#peers.get(tab)?.isIdle === true) this.#peers.delete(tab)
  }

  #handlePeerEvent(tab: TabId, event: MeshPeerEvent): void {
    const listener = this.#listener
    switch (event.type) {
      case 'up':
        this.#handleRoomChange()
        return listener?.up(tab, event.hello)
      case 'hello':
        return listener?.hello(tab, event.hello)
      case 'down':
        this.#handleRoomChange()
        return listener?.down(tab)
      case 'carry':
        return this.#relays.handle(tab, event)
      case 'message':
        return listener?.message(tab, event.message)
      case 'gone':
        return this.#forget(tab, 'gone')
      case 'refused':
        this.#forget(tab, 'refused')
        return listener?.refused(tab, event.reason)
    }
  }

  #forget(tab: TabId, why: 'gone' | 'refused'): void {
    this.#peers.get(tab)?.destroy()
    this.#peers.delete(tab)
    this.#closedTabs.add(tab, why)
    this.#relays.forget(tab)
    this.#handleRoomChange()
  }

  #end(): void {
    this.#isClosed = true
    this.#isSignalingUp = false
    this.#relays.end()
    this.#signaling?.close()
    this.#alarm.end()
  }

  #tick(now: Millis, { isLate, isLagging }: Lateness): void {
    this.#relays.tick()
    this.#topology.tick(now, isLagging)
    for (const peer of this.#peers.values()) {
      peer.tick(now, isLate)
      this.#prune(peer.tab)
    }
  }

  #count(counter: string): void {
    this.#counts.set(counter, (this.#counts.get(counter) ?? 0) + 1)
  }
}

// The mesh's single timer, set to the earliest deadline.

/** If our own timer fires later than this, received frames may be queued behind it. */
const LATE: Millis = 125

interface Lateness {
  /** The deadline was missed. It may have been in the past when the timer was set. */
  readonly isLate: boolean
  /** The timer itself fired late, so the page is busy or throttled. */
  readonly isLagging: boolean
}

export class Alarm {
  readonly #clock: Clock
  readonly #dueAt: () => Millis
  readonly #tick: (now: Millis, lateness: Lateness) => void
  #timer: { readonly at: Millis; readonly expectedAt: Millis; readonly cancel: () => void } | null = null
  #isEnded = false

  constructor(clock: Clock, dueAt: () => Millis, tick: (now: Millis, lateness: Lateness) => void) {
    this.#clock = clock
    this.#dueAt = dueAt
    this.#tick = tick
  }

  /** Moves the timer forward if the earliest deadline is now sooner. */
  reschedule(): void {
    const at = this.#isEnded ? Infinity : this.#dueAt()
    if (at === Infinity || (this.#timer !== null && this.#timer.at <= at)) return
    this.#timer?.cancel()
    // Replacing an overdue timer must not hide its lag.
    const expectedAt = Math.min(Math.max(at, this.#clock.now()), this.#timer?.expectedAt ?? Infinity)
    this.#timer = { at, expectedAt, cancel: this.#clock.wake(at, () => this.#fire(at, expectedAt)) }
  }

  end(): void {
    this.#isEnded = true
    this.#timer?.cancel()
    this.#timer = null
  }

  #fire(at: Millis, expectedAt: Millis): void {
    this.#timer = null
    const now = this.#clock.now()
    this.#tick(now, { isLate: now - Math.max(at, 0) >= LATE, isLagging: now - expectedAt >= LATE })
    this.reschedule()
  }
}

// Tabs that are gone or refused, and are never connected again.

/** Beyond this many, the oldest entries are evicted. Their pages closed long ago. */
const CLOSED_MAX = 1_000

class ClosedTabs {
  readonly #tabs = new Map<TabId, 'gone' | 'refused'>()

  has(tab: TabId): boolean {
    return this.#tabs.has(tab)
  }

  add(tab: TabId, state: 'gone' | 'refused'): void {
    this.#tabs.set(tab, state)
    const oldest = this.#tabs.keys().next()
    if (this.#tabs.size > CLOSED_MAX && oldest.done !== true) this.#tabs.delete(oldest.value)
  }

  get all(): readonly { readonly tab: TabId; readonly state: 'gone' | 'refused' }[] {
    return [...this.#tabs].map(([tab, state]) => ({ tab, state }))
  }
}

// The farewell of a closing page: one last frame to each peer.

const NO_MESSAGE = new Uint8Array(0)

/** Sends each peer a `bye` frame and removes it, in the order of `frames`. */
function sendFarewells(peers: Map<TabId, MeshPeer>, frames: Parameters<Transport['farewell']>[0]): void {
  const lastMessages = new Map(frames.map(({ tab, message }) => [tab, message]))
  // Relayed peers go first, because their frames travel over the direct links that are about to close.
  for (const isDirect of [false, true]) {
    for (const tab of new Set([...lastMessages.keys(), ...peers.keys()])) {
      const peer = peers.get(tab)
      if (peer === undefined || (peer.direct !== null) !== isDirect) continue
      const message = lastMessages.get(tab) ?? NO_MESSAGE
      peer.end({ type: 'bye', message: message.byteLength > LIMITS.farewellBytes ? NO_MESSAGE : message })
      peers.delete(tab)
    }
  }
}
