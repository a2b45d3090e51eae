/** The mesh's options, the context that its peers share, and the events that peers report. */
import type { Clock, Millis, TabId } from '../host/ports.ts'
import type { IceServer } from '../signaling.ts'
import type { Topology, TopologyRules } from './topology.ts'
import type { AccessLine, PeerLinkEvent } from './link.ts'
import type { RelayRouter } from './relay-router.ts'
import type { OpenSignaling, LocalChannel, LocalChannelEvents, OpenChannel } from './types.ts'
import type { MeshFaults } from './fault-switch.ts'
import type { PeerCipher } from './encryption.ts'

export interface MeshOptions {
  readonly tab: TabId
  readonly clock: Clock
  readonly openChannel: OpenChannel
  readonly openSignaling: OpenSignaling
  /** Opens the channel to other tabs of this browser. Null if there is no such channel. */
  readonly openLocalChannel: ((events: LocalChannelEvents) => LocalChannel | null) | null
  /** True if no rate limit applies to this mesh's signals, so that it need not pace them. */
  readonly hasUnlimitedSignals?: boolean
  /** Encrypts the fragments that other peers relay. */
  readonly cipher: PeerCipher
  /** True if the tab's id proves that it knows the share link's secret. */
  readonly isProven: (tab: TabId) => boolean
  /** Needed for `cut`, `part` and `heal`, which rooms do not offer. */
  readonly faults?: MeshFaults | undefined
  /** Overrides the topology rules in tests. */
  readonly topologyRules?: TopologyRules
}

export type MeshPeerState = 'waiting' | 'connecting' | 'up' | 'silent'

/**
 * Connectivity to the tabs in the room. `linked`: all links are up. `trying`: some are still connecting. `apart`: some
 * fail to connect. `full`: the signaling server refused this tab because the room is full.
 */
export type Reach = 'linked' | 'trying' | 'apart' | 'full'

export type MeshPeerEvent =
  | Exclude<PeerLinkEvent, { readonly type: 'closed' | 'bye' | 'refused' }>
  /** The peer's page has closed for good. Its last `message` and a `down` event precede this. */
  | { readonly type: 'gone' }
  | { readonly type: 'refused'; readonly reason: string }

export interface MeshPeerOwner {
  readonly tab: TabId
  readonly openChannel: OpenChannel
  readonly line: AccessLine
  now(): Millis
  random(): number
  hello(): Uint8Array
  isCut(tab: TabId): boolean
  /** True if an injected fault cuts only the direct link. */
  isParted(tab: TabId): boolean
  /** True if this tab or the peer is a keeper, so that they connect only through the signaling server (N13). */
  involvesKeeper(tab: TabId): boolean
  readonly hasUnlimitedSignals: boolean
  /** True if the tab's id proves that it knows the share link's secret. */
  isProven(tab: TabId): boolean
  ice(): readonly IceServer[]
  /** True while the signaling server is connected. */
  isSignalingUp(): boolean
  readonly topology: Topology
  /** True if signaling is up and the limit on concurrent connection attempts is not reached. */
  canStart(): boolean
  nextEpoch(): number
  signal(to: TabId, bytes: Uint8Array): void
  /** The router for tabs without a direct link. */
  relays(): RelayRouter
  /** Reports bytes sent or received, excluding those relayed for other tabs. */
  countBytes(bytes: number): void
  count(counter: string): void
  emit(tab: TabId, event: MeshPeerEvent): void
  /** Called when a deadline may have moved earlier. */
  reschedule(): void
}
