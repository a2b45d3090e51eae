/**
 * How long the other side of a link may be silent before it counts as lost (N3). Four pings fit into that time, so it also decides what an
 * idle link costs. Each side works it out by itself, and the link holds while they differ by less than a factor of four.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { TIMES } from '../limits.ts'
import type { PairOwner } from './options.ts'

/** Over the server, a tab sends to one other tab at a time, ten times a second. This is for each tab that waits for its turn. */
const SERVER_FOR_EACH: Millis = 250
/** On a detour in a large room. A carrier reports the loss of either side, so hardly any pings are needed while there is one. */
const LOOSE = { withCarrier: 240_000, without: 30_000 } as const

export function directSilence(tab: TabId, { crowd }: PairOwner): Millis {
  return TIMES.linkLost + crowd.slackFor(tab)
}

export function detourSilence(tab: TabId, owner: PairOwner, isUp: boolean): Millis {
  const way = owner.ways().to(tab)
  const hasCarrier = way !== null && typeof way === 'object'
  if (owner.crowd.isLoose(tab)) return hasCarrier && isUp ? LOOSE.withCarrier : LOOSE.without
  return way === 'server' && !owner.isServed(tab) ? Math.max(TIMES.linkLost, owner.crowd.others * SERVER_FOR_EACH) : TIMES.linkLost
}
