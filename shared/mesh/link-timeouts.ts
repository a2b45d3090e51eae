/**
 * How long a peer may be silent before its link counts as lost (N3). Four pings are sent per timeout, so it also sets
 * the cost of an idle link. Each side computes its own timeout, and the link holds as long as they differ by less than
 * a factor of four.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { TIMES } from '../limits.ts'
import type { MeshPeerOwner } from './options.ts'

/** Timeout per peer on the server relay, where a tab serves its peers in turn and a full signal takes this long. */
const SERVER_TIMEOUT_PER_PEER: Millis = 250
/**
 * Timeouts for relayed connections in a large room. A relay peer or the server reports the loss of either side, so
 * hardly any pings are needed. Through the server, builds up to 1.0.0 expect one within half a minute.
 */
const SPARSE_TIMEOUTS = { withRelayPeer: 240_000, withServer: 96_000, without: 30_000 } as const

export function directTimeout({ topology }: MeshPeerOwner): Millis {
  return TIMES.linkLost + topology.extraTimeout
}

export function relayedTimeout(
  tab: TabId,
  owner: MeshPeerOwner,
  { isUp, isPresent }: { readonly isUp: boolean; readonly isPresent: boolean },
): Millis {
  const path = owner.relays().pathTo(tab)
  const hasRelayPeer = path !== null && typeof path === 'object'
  if (owner.topology.isLarge) {
    if (hasRelayPeer && isUp) return SPARSE_TIMEOUTS.withRelayPeer
    if (path !== 'server' || owner.involvesKeeper(tab)) return SPARSE_TIMEOUTS.without
    if (!isPresent) return Math.min(SPARSE_TIMEOUTS.without, directTimeout(owner))
    return isUp ? SPARSE_TIMEOUTS.withServer : SPARSE_TIMEOUTS.without
  }
  return path === 'server' && !owner.involvesKeeper(tab)
    ? Math.max(TIMES.linkLost, owner.topology.others * SERVER_TIMEOUT_PER_PEER)
    : TIMES.linkLost
}
