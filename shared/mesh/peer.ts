/**
 * The connection to one peer: the direct link, and a relayed connection while there is none. Messages use the direct
 * link if it is up. A switch between the two is reported as a `down` followed by an `up`.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { frameKind } from '../wire/envelope.ts'
import { RelayedConnection } from './relayed-connection.ts'
import { DirectConnection } from './direct-connection.ts'
import { decodeFrame } from './frames.ts'
import type { LastFrame, PeerLink, PeerLinkEvent } from './link.ts'
import type { MeshPeerEvent, MeshPeerOwner, MeshPeerState, Reach } from './options.ts'
import { relayedTimeout } from './link-timeouts.ts'
import { overloadDelay, RELAY_AFTER, relayDelay } from './relay-delay.ts'
import type { PeerPath } from './types.ts'

/**
 * A peer counts as unreachable after this long. A live page connects sooner, even with a one-way latency of a second.
 */
const UNREACHABLE_AFTER: Millis = 8_000
/**
 * The same timeout after a lost link. The peer may have crashed, which the signaling server takes ten seconds to
 * notice.
 */
const UNREACHABLE_AGAIN_AFTER: Millis = 15_000

/** The worst connectivity among the peers. */
export function worstReach(peers: Iterable<MeshPeer>, now: Millis): Reach {
  const reaches = [...peers].map((peer) => peer.reach(now))
  return reaches.includes('apart') ? 'apart' : reaches.includes('trying') ? 'trying' : 'linked'
}

export class MeshPeer {
  readonly tab: TabId
  readonly #owner: MeshPeerOwner
  readonly #direct: DirectConnection
  readonly #relayed: RelayedConnection
  readonly #involvesKeeper: boolean
  #isClosed = false
  /** A random number from 0 to 1 that staggers when the peers in a large room seek a relay. */
  #jitter: number | null = null
  /** The messages of `sendEarly`, until a link is up. */
  readonly #earlyMessages: Uint8Array[] = []

  constructor(tab: TabId, owner: MeshPeerOwner) {
    this.tab = tab
    this.#owner = owner
    const involvesKeeper = owner.involvesKeeper(tab)
    this.#involvesKeeper = involvesKeeper
    this.#direct = new DirectConnection(tab, {
      ...owner,
      canStart: () => !involvesKeeper && owner.canStart(),
      isCut: () => owner.isCut(tab) || owner.isParted(tab),
      emit: (_, event) => this.#handleDirectEvent(event),
    })
    this.#relayed = new RelayedConnection({
      line: owner.line,
      now: () => owner.now(),
      hello: () => owner.hello(),
      isCut: () => owner.isCut(tab),
      // Only a tab that knows the secret could have encrypted a relayed fragment.
      isProven: true,
      reschedule: () => owner.reschedule(),
      count: (what) => owner.count(what),
      countBytes: (bytes) => owner.countBytes(bytes),
      emit: (event) => this.#handleRelayedEvent(event),
      hasRelay: () => owner.relays().pathTo(tab) !== null,
      isSlow: () => !involvesKeeper && owner.relays().pathTo(tab) === 'server',
      isSparse: () => !involvesKeeper && owner.topology.isLarge,
      involvesKeeper,
      hasUnlimitedSignals: owner.hasUnlimitedSignals,
      silence: () =>
        relayedTimeout(tab, owner, { isUp: this.#relayed.link?.isUp === true, isPresent: this.#direct.isPresent }),
      extraDelay: () => (involvesKeeper || owner.topology.wants(tab) ? 0 : owner.topology.stagger),
      seek: () => owner.relays().seek(tab),
      relay: (fragment) => owner.relays().send(tab, fragment),
      burst: (fragment) => this.#isEarly && owner.relays().burst(tab, fragment),
      dropPath: () => owner.relays().dropPath(tab),
    })
  }

  get state(): MeshPeerState {
    return this.#relayed.link?.isUp === true ? 'up' : this.#direct.state
  }

  /** True while the signaling server lists the peer, or a link to it is up. */
  get isInRoom(): boolean {
    return this.#direct.isPresent || this.link !== null
  }

  get holdsSlot(): boolean {
    return this.#direct.holdsSlot
  }

  /** True if the peer is in the room, is no keeper, and has no direct link yet. */
  get canLink(): boolean {
    return !this.#involvesKeeper && this.#direct.missing !== null
  }

  get usesServer(): boolean {
    return this.#owner.relays().pathTo(this.tab) === 'server'
  }

  /** True if the peer is in the room and its first link is not up yet. */
  get isAwaited(): boolean {
    return this.link === null && this.#direct.missing?.isAgain === false && !this.#owner.isCut(this.tab)
  }

  get isIdle(): boolean {
    return this.#direct.isIdle && this.#relayed.link === null
  }

  /** The direct link while it is up. Only direct links relay for other tabs. */
  get direct(): PeerLink | null {
    return this.#direct.link
  }

  /** The link in use, direct or relayed. Null if neither is up. */
  get link(): PeerLink | null {
    const relayed = this.#relayed.link
    return this.#direct.link ?? (relayed?.isUp === true ? relayed : null)
  }

  get path(): PeerPath {
    const isUnexpected = this.#owner.topology.wants(this.tab) || this.usesServer
    const isRelayed = this.direct === null && !this.#involvesKeeper && !this.#isEarly && isUnexpected
    return (isRelayed ? this.#owner.relays().pathTo(this.tab) : null) ?? 'straight'
  }

  get dueAt(): Millis {
    return Math.min(this.#direct.dueAt, Math.max(this.#relayFrom, this.#relayed.dueAt))
  }

  /**
   * `trying` while the peer is in the room without a needed link, and `apart` once that has lasted longer than
   * connecting or closing takes.
   */
  reach(now: Millis): Reach {
    const needsLink = this.link === null && !this.#owner.isCut(this.tab) && this.#owner.topology.wants(this.tab)
    const missing = needsLink ? this.#direct.missing : null
    if (missing === null) return 'linked'
    const timeout = (missing.isAgain ? UNREACHABLE_AGAIN_AFTER : UNREACHABLE_AFTER) + this.#owner.topology.extraTimeout
    return now - missing.since >= timeout ? 'apart' : 'trying'
  }

  setPresent(isPresent: boolean): void {
    this.#direct.setPresent(isPresent)
    // The server dropped the signals that were sent while either tab was not connected.
    if (isPresent && !this.#involvesKeeper && this.usesServer) this.#relayed.link?.announceAgain()
    if (isPresent || !this.#involvesKeeper) return
    // The server is the only path to or from a keeper, so close at once instead of waiting for the timeout.
    const wasUp = this.#relayed.link?.isUp === true
    this.#relayed.destroy()
    if (wasUp) this.#emit({ type: 'down' })
  }

  tick(now: Millis, isLate: boolean): void {
    this.#direct.tick(now, isLate)
    if (now >= this.#relayFrom) this.#relayed.tick(now, isLate)
  }

  /** Opens the relayed connection at once, and sends the message behind its handshake. */
  sendEarly(message: Uint8Array): void {
    if (this.link !== null) return this.link.send(message)
    this.#earlyMessages.push(message)
    this.#owner.relays().allowServer(this.tab)
    this.#relayed.begin()
    this.#relayed.link!.sendEarly(message)
  }

  /** Enters or leaves idle mode on both links. */
  rest(isIdle: boolean): void {
    this.#direct.link?.rest(isIdle)
    this.#relayed.link?.rest(isIdle)
  }

  /** Retries without waiting for the backoff. Call it when network conditions have improved. */
  retryNow(): void {
    this.#direct.retryNow()
    this.#relayed.retryNow()
  }

  /**
   * Handles a WebRTC signal. Ignored if a keeper is involved, because a keeper has no direct links.
   */
  receive(bytes: Uint8Array): void {
    if (!this.#involvesKeeper) this.#direct.receive(bytes)
  }

  /** Called when a relay path to the peer was found. */
  relayFound(): void {
    // Any frame shows the peer this path, which its own searches may miss. In a large room the next one is far off.
    if (this.#owner.topology.isLarge && !this.usesServer) this.#relayed.link?.ping()
    if (this.#owner.now() >= this.#relayFrom) this.#relayed.begin()
    this.#owner.reschedule()
  }

  /** Called when the relay peer was lost. The last frames sent through it may be lost too. */
  relayLost(): void {
    this.#relayed.link?.announceAgain()
    this.#relayed.retryNow()
    this.#owner.reschedule()
  }

  receiveRelayed(fragment: Uint8Array): void {
    if (this.#isClosed) return
    if (this.direct !== null) return this.#receiveOvertaken(fragment)
    this.#relayed.receive(fragment)
    this.#owner.reschedule()
  }

  /** Sends a final frame on every open channel, even a silent one, and closes them. */
  end(frame: LastFrame): void {
    this.#isClosed = true
    this.#relayed.link?.end(frame)
    this.#owner.relays().flush(this.tab)
    this.#direct.end(frame)
  }

  destroy(): void {
    this.#isClosed = true
    this.#relayed.destroy()
    this.#direct.destroy()
  }

  /**
   * The time from which a relayed connection is needed. Infinity while the direct link is up or the peer is not in the
   * room.
   */
  get #relayFrom(): Millis {
    if (this.#relayed.link !== null) return this.direct === null ? -Infinity : Infinity
    const { missing } = this.#direct
    if (missing === null || this.#isClosed || this.#owner.isCut(this.tab) || !this.#owner.isProven(this.tab)) {
      return Infinity
    }
    // A lost link is replaced at once, and a keeper has no direct links.
    if (missing.isAgain || this.#involvesKeeper) return missing.since
    return missing.since + Math.max(this.#relayDelay, overloadDelay(this.#owner, missing.since))
  }

  /**
   * True while the first direct link is not overdue. A relayed connection then comes from `sendEarly`, and indicates no
   * problem.
   */
  get #isEarly(): boolean {
    const { missing } = this.#direct
    const delay = this.#owner.isSignalingUp() ? RELAY_AFTER : Math.min(RELAY_AFTER, this.#relayDelay)
    return missing?.isAgain === false && this.#owner.now() < missing.since + delay
  }

  get #relayDelay(): Millis {
    return relayDelay(this.tab, this.#owner, () => (this.#jitter ??= this.#owner.random()))
  }

  /**
   * Handles a fragment that the peer relayed before its direct link was up. Only a message of `room.send` is delivered,
   * because it may be overtaken and is never sent again. All others are repeated after `up`, and rely on their order.
   */
  #receiveOvertaken(fragment: Uint8Array): void {
    const frame = decodeFrame(fragment)
    if (!frame.ok || frame.value.type !== 'whole' || this.#owner.isCut(this.tab)) return
    const { message } = frame.value
    if (frameKind(message) === 'broadcast') this.#emit({ type: 'message', message })
  }

  /** Moves the low-priority frames that wait for the server to the direct link, and drops the relay's state (O23f). */
  #leaveRelay(): void {
    const relays = this.#owner.relays()
    // On the reliable channel, so that they cannot overtake the handshake.
    for (const frame of relays.lowPriorityFrames(this.tab)) this.direct?.channel.send(frame)
    relays.forget(this.tab)
  }

  #handleDirectEvent(event: MeshPeerEvent): void {
    if (event.type === 'up') this.#leaveRelay()
    if (event.type === 'up' && this.#relayed.link !== null) {
      const wasUp = this.#relayed.link.isUp
      this.#relayed.destroy()
      if (wasUp) this.#emit({ type: 'down' })
    }
    if (event.type === 'down') this.#relayed.retryNow()
    if (event.type === 'down') this.#owner.relays().down(this.tab)
    if (event.type === 'gone' || event.type === 'refused') this.#end()
    this.#emit(event)
  }

  #handleRelayedEvent(event: PeerLinkEvent): void {
    switch (event.type) {
      // A relayed connection never relays for others, so that fragments cannot loop.
      case 'carry':
      case 'closed':
        return undefined
      case 'bye':
        if (this.link !== null && event.message.byteLength > 0) this.#emit({ type: 'message', message: event.message })
        return this.#terminate({ type: 'gone' })
      case 'refused':
        return this.#terminate(event)
      case 'up':
        this.#relayed.retryNow()
        return this.#emit(event)
      case 'down':
      case 'hello':
      case 'message':
        return this.#emit(event)
    }
  }

  #terminate(event: MeshPeerEvent): void {
    this.#end()
    this.#emit(event)
  }

  /** Cleans up after the peer has closed for good, whichever link reported it. */
  #end(): void {
    const wasUp = this.link !== null
    this.destroy()
    if (wasUp) this.#emit({ type: 'down' })
  }

  #emit(event: MeshPeerEvent): void {
    if (event.type === 'up') {
      // If the direct link came up first, an early message or its reply was dropped with the relayed connection.
      for (const message of this.#earlyMessages.splice(0)) this.direct?.send(message)
    }
    this.#owner.emit(this.tab, event)
  }
}
