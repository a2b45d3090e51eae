/** The two interfaces below the mesh, so that the mesh can be tested without a browser. */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import type { IceServer, Joined, KeepRequest, KeepStatus, SignalingRefusal } from '../signaling.ts'
import type { Candidate } from './signals.ts'

export type ChannelSignal =
  | { readonly type: 'offer' | 'answer'; readonly sdp: string }
  | { readonly type: 'candidate'; readonly candidate: Candidate }

/** One peer connection with its data channel, ordered and reliable while it lasts. Its methods do not throw. */
export interface Channel {
  readonly capacity: Capacity
  /** Returns false if the frame was not accepted. With `mayBeLost` it may be lost or overtaken, and never delays a later one. */
  send(frame: Uint8Array, mayBeLost?: boolean): boolean
  /** How many accepted bytes have not been sent yet. */
  buffered(): number
  /** Only signals that `decodeSignal` has accepted. */
  signal(signal: ChannelSignal): void
  /** False before ICE has found the other side, and after it has lost it. */
  isConnected(): boolean
  /** Closes at once. The last frame arrives if nothing was buffered before it. No events follow. */
  destroy(): void
  /** Closes once everything was sent, or after a second. No events follow. */
  finish(): void
}

export interface Capacity {
  /** `frame` and `bulk` are in bytes. */
  readonly frame: number
  /** How much bulk may be buffered before a small message, or before the last one of a closing page. */
  readonly bulk: number
  /** A HELLO that has changed is told again after this pause at the earliest. */
  readonly helloPause: Millis
}

export interface ChannelEvents {
  /** Never called before the function that creates the channel has returned. */
  opened(): void
  /** Null for anything but binary data. */
  frame(bytes: Uint8Array | null): void
  /** `buffered` has fallen to DRAINED_BYTES or less. */
  drained(): void
  signal(signal: ChannelSignal): void
  /** Called at most once, and not after `destroy`. */
  closed(): void
}

/** The limits of a data channel. */
export const DIRECT_CAPACITY: Capacity = { frame: LIMITS.frameBytes, bulk: 96 * 1024, helloPause: 0 }
/** At this level the channel asks for more. */
export const DRAINED_BYTES = 32 * 1024

export type OpenChannel = (options: { readonly initiator: boolean; readonly ice: readonly IceServer[] }, events: ChannelEvents) => Channel

/** The connection to the signaling server. It reconnects by itself. */
export interface SignalingClient {
  /** Lost while there is no connection. */
  signal(to: TabId, bytes: Uint8Array): void
  /** The network may be back, so try now. */
  retryNow(): void
  /** Asks the signaling server to keep the list, or to forget it. Resolves with why it did not, or null. A keeper never asks. */
  keep?(request: KeepRequest): Promise<SignalingRefusal | null>
  close(): void
}

export interface IntroducerEvents {
  up(joined: Joined): void
  down(): void
  /** There are as many tabs in the room as may be. This one keeps trying. */
  full(): void
  joined(tab: TabId): void
  left(tab: TabId): void
  signal(from: TabId, bytes: Uint8Array): void
  /** Somebody pressed Keep or Stop. */
  kept?(status: KeepStatus): void
  /** Something was not understood, or was refused. */
  count(what: string): void
}

/** How frames reach another tab. `near`: within this browser. */
export type PeerPath = 'straight' | 'near' | { readonly over: TabId } | 'server'

/** The connection to the other tabs of this browser. */
export interface LocalChannel {
  /** Asks whether that tab is there. Null asks all. */
  call(to: TabId | null): void
  send(to: TabId, piece: Uint8Array): void
  close(): void
}

export interface NearEvents {
  here(tab: TabId): void
  arrived(from: TabId, piece: Uint8Array): void
}

export type Introduce = (events: IntroducerEvents) => SignalingClient
