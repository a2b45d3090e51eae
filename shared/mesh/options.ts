/** The parts that a mesh is made of, what its pairs share, and the events that they report. */
import type { Clock, Millis, TabId } from '../host/ports.ts'
import type { IceServer } from '../signaling.ts'
import type { Topology, CrowdRules } from './topology.ts'
import type { LineEvent } from './link.ts'
import type { RelayRouter } from './relay-router.ts'
import type { Introduce, LocalChannel, NearEvents, OpenChannel } from './types.ts'
import type { Seal } from './encryption.ts'

export interface MeshOptions {
  readonly tab: TabId
  readonly clock: Clock
  readonly openChannel: OpenChannel
  readonly introduce: Introduce
  /** Null if the tabs of this browser cannot talk to each other. */
  readonly openNear: ((events: NearEvents) => LocalChannel) | null
  /** This mesh runs in the signaling server, which delivers its signals at once and without a limit. */
  readonly isInServer?: boolean
  /** For pieces that other tabs carry. */
  readonly seal: Seal
  /** True if the tab's id proves that it knows the link's secret. */
  readonly isProven: (tab: TabId) => boolean
  /** Whether a tab without that proof may be answered after this HELLO. Called for each HELLO. */
  readonly admits: (hello: Uint8Array) => boolean
  /** For tests. */
  readonly crowd?: CrowdRules
}

export type PairState = 'waiting' | 'connecting' | 'up' | 'silent'

/**
 * The state of links to the tabs in the room: all are up, some are being made, or some do not come up. `full`: the signaling server lets
 * no more tabs into the room.
 */
export type Reach = 'linked' | 'trying' | 'apart' | 'full'

export type PairEvent =
  | Exclude<LineEvent, { readonly type: 'closed' | 'bye' | 'refused' }>
  /** The other page is closed for good. Its last `message` and a `down` came before. */
  | { readonly type: 'gone' }
  | { readonly type: 'refused'; readonly reason: string }

export interface PairOwner {
  readonly tab: TabId
  readonly openChannel: OpenChannel
  now(): Millis
  random(): number
  hello(): Uint8Array
  isCut(tab: TabId): boolean
  /** Only the direct link is cut. */
  isParted(tab: TabId): boolean
  /** One of the two is a keeper, so they meet over the signaling server only (N13). */
  isServed(tab: TabId): boolean
  readonly isInServer: boolean
  /** The tab's id proves that it knows the link's secret. */
  isProven(tab: TabId): boolean
  /** Whether a tab without that proof may be answered. */
  admits(hello: Uint8Array): boolean
  ice(): readonly IceServer[]
  /** The signaling server is connected. */
  isIntroduced(): boolean
  readonly crowd: Topology
  /** It is connected, and there are not too many attempts. */
  canStart(): boolean
  nextEpoch(): number
  signal(to: TabId, bytes: Uint8Array): void
  /** Indirect connections, for tabs without a direct link. */
  ways(): RelayRouter
  /** This many bytes were sent or received, without those carried for others. */
  moved(bytes: number): void
  count(what: string): void
  tell(tab: TabId, event: PairEvent): void
  /** Something may be due earlier than before. */
  reschedule(): void
}
