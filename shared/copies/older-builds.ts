/** Tabs of older builds that cannot read this list any more. Refused, they ask their users to reload. */
import type { Host } from '../host/host.ts'
import { isLed } from '../host/hosted-nodes.ts'
import type { Millis } from '../host/ports.ts'
import type { PeerTab } from '../host/routes.ts'
import { configurationOf } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'

/** Longer than elections take, and shorter than a tab waits for a leader before it moves. */
const STAYS_UNLED_MS: Millis = 5_000

/**
 * Call repeatedly. A tab that is refused before it moves here keeps its copy, and its link is not tried again. A tab that votes here is
 * not refused, because a majority may need it (C13).
 */
export function refuseOlder({ main, cluster: here, options, routes }: Host, now: Millis): void {
  const { replica, transport } = options
  if (main === null || here === null) return
  const isComing = ({ hello: { cluster, hosted, led, level = 1 }, since }: PeerTab): boolean => {
    const isUnled = led === false && now - since >= STAYS_UNLED_MS
    // A tab that has nothing, and waits in another cluster, would never ask for this list.
    if (!isLed(main)) return cluster !== null && cluster !== here && isUnled && level <= 1
    if (cluster === here) return !hosted.some(({ node }) => isVoter(configurationOf(main), node))
    return cluster !== null && led !== undefined && (here < cluster || isUnled)
  }
  for (const peer of routes.peers) if (peer.hello.levels.max < replica.level && isComing(peer)) transport.refuse(peer.tab, 'protocol')
}
