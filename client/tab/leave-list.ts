/**
 * Lets the other tabs take over before this browser deletes a list (K7). If only its disk completed a majority, nothing could be agreed
 * afterwards.
 */
import type { Clock } from '../../shared/host/ports.ts'
import type { Status } from '../../shared/host/status.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { majorityOf } from '../../shared/raft/quorum.ts'
import type { Browser } from './browser.ts'
import { openList } from './open-list.ts'
import type { OpenList } from './open-list.ts'

/** How long to look for others with the list, and then how long to wait until they can go on without this browser. */
const SEEK_MS = 4_000
const TAKE_OVER_MS = 15_000
/** How long they may take for what was agreed here while this browser was in another cluster. */
const BRING_IN_MS = 60_000
const LOOK_MS = 100

/** Opens a closed list only for this purpose. If another tab of this browser has it open, that tab goes on. */
export async function leaveClosedList(browser: Browser, { room, secret }: Pick<ListRecord, 'room' | 'secret'>): Promise<void> {
  const [nodes, held] = await Promise.all([browser.registry.nodes(room), browser.locks?.held()])
  if (nodes.some(({ node }) => held?.has(nodeLock(node)) === true)) return
  await leaveList(browser, await openList(browser, secret, () => {}, {}))
}

/** Says farewell once the others can go on without this browser, or if there is nobody. */
export async function leaveList({ clock }: { readonly clock: Clock }, open: Pick<OpenList, 'client' | 'leave'>): Promise<void> {
  const began = clock.now()
  const isOver = (): boolean => {
    const { status, areCopiesIn } = open.client
    const waited = clock.now() - began
    if (!status.peers.some(({ nodes }) => nodes.length > 0)) return waited >= SEEK_MS
    if (areCopiesIn && canSpare(status)) return true
    return waited >= (areCopiesIn || status.leader === null ? TAKE_OVER_MS : BRING_IN_MS)
  }
  while (!isOver()) await new Promise<void>((resolve) => clock.wake(clock.now() + LOOK_MS, resolve))
  open.leave()
}

/** True if a majority of the other voters is connected and, if this tab leads, has everything. */
export function canSpare({ voters, hosted, peers, members, leader, lastIndex, pending }: Status): boolean {
  const others = voters.filter((voter) => !hosted.includes(voter))
  const isReady = (voter: string): boolean => {
    const progress = members.find(({ node }) => node === voter)?.progress ?? null
    return peers.some(({ nodes }) => nodes.includes(voter)) && (progress === null || progress.matchIndex === lastIndex)
  }
  return leader !== null && pending === 0 && others.length > 0 && others.filter(isReady).length >= majorityOf(others.length)
}
