/**
 * The interfaces beneath the mesh (data channel, signaling client, same-browser channel), so that it can be tested
 * without a browser.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import type { IceServer, Joined, KeepFailure, KeepRequest, KeepStatus, PushOffer, PushRequest } from '../signaling.ts'
import type { LinkMarker, MarkerWatcher } from '../wire/link-marker.ts'
import type { Candidate } from './signals.ts'

export type ChannelSignal =
  | { readonly type: 'offer' | 'answer'; readonly sdp: string }
  | { readonly type: 'candidate'; readonly candidate: Candidate }

/** One peer connection with its data channel, ordered and reliable while it lasts. Its methods do not throw. */
export interface Channel {
  readonly capacity: Capacity
  /**
   * Returns false if the frame was not accepted. With `mayBeLost` the frame may be lost or reordered, and never delays
   * a later one.
   */
  send(frame: Uint8Array, mayBeLost?: boolean): boolean
  /** How many accepted bytes have not been sent yet. */
  buffered(): number
  /** Applies a remote signal. Pass only signals that `decodeSignal` has accepted. */
  signal(signal: ChannelSignal): void
  /** False before ICE has connected to the peer, and after it has lost the peer. */
  isConnected(): boolean
  /** Closes at once. The last frame arrives if nothing was buffered before it. No events follow. */
  destroy(): void
  /** Closes once everything was sent, or after a second. No events follow. */
  finish(): void
}

export interface Capacity {
  /** The maximum frame size in bytes. */
  readonly frame: number
  /** The maximum bytes of bulk data that may be buffered ahead of a small message or a closing page's last message. */
  readonly bulk: number
  /** The interval between HELLO updates, after a short burst. */
  readonly helloPause: Millis
}

export interface ChannelEvents {
  /** Never called before the function that creates the channel has returned. */
  opened(): void
  /** Called for each received frame. `bytes` is null if the data was not binary. */
  frame(bytes: Uint8Array | null): void
  /** Called when `buffered` has fallen to DRAINED_BYTES or less. */
  drained(): void
  signal(signal: ChannelSignal): void
  /** Called at most once, and not after `destroy`. */
  closed(): void
}

/** The limits of a data channel. */
export const DIRECT_CAPACITY: Capacity = { frame: LIMITS.frameBytes, bulk: 96 * 1024, helloPause: 0 }
/** The low-water mark at which a data channel emits `drained`. */
export const DRAINED_BYTES = 32 * 1024

/** A channel that has buffered more than this takes no low-priority frames. */
export const BUSY_BYTES = 8 * 1024

export type OpenChannel = (
  options: { readonly initiator: boolean; readonly ice: readonly IceServer[] },
  events: ChannelEvents,
) => Channel

/** The connection to the signaling server. It reconnects by itself. */
export interface SignalingClient {
  /** Sends a signal to a tab. It is dropped while the client is disconnected. */
  signal(to: TabId, bytes: Uint8Array): void
  /** Reconnects without waiting for the backoff, because the network may be back. */
  retryNow(): void
  /**
   * Asks the signaling server to keep the list or to stop keeping it. Resolves to the refusal, or null on success. A
   * keeper never calls this.
   */
  keep?(request: KeepRequest): Promise<KeepFailure | null>
  readonly store?: StoreChannel
  readonly push?: PushChannel
  /** See `MarkerPort`. */
  publishMarkers?(markers: readonly LinkMarker[]): void
  close(): void
}

/** The `push` event on a tab's socket. */
export interface PushChannel {
  /** Null if the server forwards no push messages. Undefined until it has answered a join. */
  offer(): PushOffer | null | undefined
  /** Emits before it returns. Resolves to the unchecked answer, or to null if the socket is or gets disconnected. */
  send(request: PushRequest): Promise<unknown>
}

/** The `store` event on a tab's socket. `shared/keeper/encrypted` validates its contents, and loads on demand. */
export interface StoreChannel {
  /** Requests arrive in order. Resolves to the answer, or to null if the socket is or gets disconnected. */
  request(request: object): Promise<unknown>
  /** Hands this tab a signal as if the server had forwarded it. */
  deliver(from: TabId, bytes: Uint8Array): void
  /** Set while this tab runs an encrypted keeper. */
  holder: {
    readonly keeper: TabId
    event(event: unknown): void
    /** Receives this tab's own signals to the keeper, which need not pass the server. */
    signal(bytes: Uint8Array): void
    down(): void
  } | null
}

export interface SignalingEvents {
  up(joined: Joined): void
  down(): void
  /** The join was refused because the room is full. The client keeps retrying. */
  full(): void
  /** An attempt to connect and join has failed, perhaps because of the app's login. The client keeps retrying. */
  connectFailed?(isUnauthorized: boolean): void
  joined(tab: TabId): void
  left(tab: TabId): void
  signal(from: TabId, bytes: Uint8Array): void
  /** The list's keep status changed, as when a user pressed Keep or Stop. */
  kept?(status: KeepStatus): void
  /** The client joins with this id, and reports a marker that arrives later. */
  readonly markerWatcher?: Omit<MarkerWatcher, 'connected'> | undefined
  /** Counts a malformed or refused message. */
  count(counter: string): void
}

/**
 * How frames reach a peer. `straight`: the direct link. `near`: this browser's BroadcastChannel. `over`: a relay peer.
 * `server`: the signaling server.
 */
export type PeerPath = 'straight' | 'near' | { readonly over: TabId } | 'server'

/** The connection to the other tabs of this browser. */
export interface LocalChannel {
  /** Probes whether the tab `to` is in this browser. Null probes all tabs. */
  probe(to: TabId | null): void
  send(to: TabId, fragment: Uint8Array): void
  close(): void
}

export interface LocalChannelEvents {
  here(tab: TabId): void
  arrived(from: TabId, fragment: Uint8Array): void
}

export type OpenSignaling = (events: SignalingEvents) => SignalingClient
