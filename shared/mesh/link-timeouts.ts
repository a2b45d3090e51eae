/**
 * How long a peer may be silent before its link counts as lost (N3). Four pings are sent per timeout, so it also sets
 * the cost of an idle link. Each side computes its own timeout, and the link holds as long as they differ by less than
 * a factor of four.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { TIMES } from '../limits.ts'
import type { MeshPeerOwner } from './options.ts'

/** Extra timeout per peer on the server relay, where a tab sends to one peer at a time, ten times a second. */
const SERVER_TIMEOUT_PER_PEER: Millis = 250
/**
 * Timeouts for relayed connections in a large room. A relay peer reports the loss of either side, so hardly any pings
 * are needed while there is one.
 */
const SPARSE_TIMEOUTS = { withRelayPeer: 240_000, without: 30_000 } as const

export function directTimeout(tab: TabId, { topology }: MeshPeerOwner): Millis {
  return TIMES.linkLost + topology.extraTimeoutFor(tab)
}

export function relayedTimeout(tab: TabId, owner: MeshPeerOwner, isUp: boolean): Millis {
  const path = owner.relays().pathTo(tab)
  const hasRelayPeer = path !== null && typeof path === 'object'
  if (owner.topology.isSparse(tab)) {
    return hasRelayPeer && isUp ? SPARSE_TIMEOUTS.withRelayPeer : SPARSE_TIMEOUTS.without
  }
  return path === 'server' && !owner.involvesKeeper(tab)
    ? Math.max(TIMES.linkLost, owner.topology.others * SERVER_TIMEOUT_PER_PEER)
    : TIMES.linkLost
}
