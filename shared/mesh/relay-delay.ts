/**
 * How long a tab waits for its first direct link to a peer before it looks for a relay. A relay sought too early costs
 * traffic that the direct link makes useless, and one sought too late delays a tab whose network blocks WebRTC.
 * topology.ts defines the terms for rooms and tabs.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { MeshPeerOwner } from './options.ts'

/** Exactly one case applies to a peer: the first that matches. */
type RelayCase =
  /** The signaling server is not connected, so no direct link can form. */
  | 'offline'
  /** This tab leads a large room and is not constrained. The peer cannot edit without it (N18d). */
  | 'urgent'
  /** The room is small, or this tab is a constrained leader. */
  | 'ordinary'
  /** The room is large, and this tab is attempting a link: as a voter, or because the peer is its fallback (N15b). */
  | 'wanted'
  /** The room is large, and this tab attempts no link. The peer will, if it votes; otherwise they need a relay. */
  | 'unwanted'

/** A direct link that will come up at all usually has by then. */
export const RELAY_AFTER: Millis = 3_000
/** Not zero, so that the tab from which the newcomer fetches its log answers first. */
const URGENT_AFTER: Millis = 500
/** Not zero, because the signaling client may still be connecting. It is slower the more tabs its browser has. */
const OFFLINE = { after: 1_000, perPeer: 500, freePeers: 4 } as const

/** `jitter` returns a number from 0 to 1, which must stay the same for this peer. */
export function relayDelay(tab: TabId, owner: MeshPeerOwner, jitter: () => number): Millis {
  const { topology } = owner
  // Zero unless this tab is constrained (N16d).
  const { stagger } = topology
  switch (caseOf(tab, owner)) {
    case 'offline':
      return OFFLINE.after + Math.max(0, topology.others - OFFLINE.freePeers) * OFFLINE.perPeer
    case 'urgent':
      return URGENT_AFTER
    case 'ordinary':
      return RELAY_AFTER
    case 'wanted':
      // A constrained tab's attempt may have to wait for a slot.
      return RELAY_AFTER + 2 * stagger
    case 'unwanted': {
      // A few voters relay for hundreds of such pairs, so their starts are spread: over a quarter of the extra
      // timeout (N16a), and from one to three staggers.
      const spread = topology.extraTimeout / 4 + 2 * stagger
      return RELAY_AFTER + stagger + spread * jitter()
    }
  }
}

/**
 * A lower bound on `relayDelay`, for a peer that has had no link `since`. An overloaded leader postpones
 * relayed connections, whose traffic would starve its WebRTC handshakes (N18e). The bound is capped, because a
 * throttled timer is always late. In a small room the cap is zero.
 */
export function overloadDelay({ topology }: MeshPeerOwner, since: Millis): Millis {
  return topology.leads ? Math.min(topology.overloadedUntil - since, 2 * topology.extraTimeout) : 0
}

function caseOf(tab: TabId, owner: MeshPeerOwner): RelayCase {
  const { topology } = owner
  if (!owner.isSignalingUp()) return 'offline'
  if (topology.isUrgent) return 'urgent'
  if (topology.leads || !topology.isLarge) return 'ordinary'
  return topology.wants(tab) ? 'wanted' : 'unwanted'
}
