/**
 * Lets the other tabs take over before this browser deletes a list (K7). Otherwise, if this browser's nodes were needed
 * for a majority, nothing could be agreed afterwards.
 */
import type { Clock } from '../../shared/host/ports.ts'
import { sleep } from '../../shared/host/sleep.ts'
import type { Status } from '../../shared/host/status.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { majorityOf } from '../../shared/raft/quorum.ts'
import type { Browser } from './browser.ts'
import { openList } from './open-list.ts'
import type { OpenList } from './open-list.ts'

/**
 * How long to search for peers that have the list, and how long to wait until they have a majority without this
 * browser.
 */
const SEEK_MS = 4_000
const TAKE_OVER_MS = 15_000
/** How long to wait for the reconciliation of what this browser agreed in a previous cluster. */
const RECONCILE_MS = 60_000
/** How long to wait for a connection to the server that should delete its copy. */
const CONNECT_MS = 10_000
const POLL_MS = 100

/**
 * Sends a Stop, and then leaves the list, which it opens first if `open` is null. Resolves to false if the server did
 * not confirm the Stop. The list is then closed without a hand-over, because this browser must keep its copy.
 */
export async function leaveAfterStop(browser: Browser, secret: string, open: OpenList | null): Promise<boolean> {
  const { clock } = browser
  const record = (await browser.registry.lists()).find((known) => known.secret === secret)
  const list = open ?? (await openList(browser, secret, () => {}, {}))
  list.onServer.memory.restore(record)
  const deadline = clock.now() + CONNECT_MS
  await until(clock, () => list.onServer.canRequest || clock.now() >= deadline)
  const isStopped = await stopKeeping(list.onServer)
  if (isStopped) await leaveList(browser, list)
  else list.leave()
  return isStopped
}

/**
 * Tries to fetch the server's edits first, for the other connected tabs. The question before Forget has said that edits
 * which only the server has are lost, so it stops in any case.
 */
export async function stopKeeping(keeper: Pick<OpenList['onServer'], 'canRequest' | 'stop'>): Promise<boolean> {
  if (!keeper.canRequest) return false
  const result = await keeper.stop(false)
  return (result === 'not-current' && keeper.canRequest ? await keeper.stop(true) : result) === 'stopped'
}

/** Opens a closed list only to leave it. Does nothing if another tab of this browser has it open. */
export async function leaveClosedList(
  browser: Browser,
  { room, secret }: Pick<ListRecord, 'room' | 'secret'>,
): Promise<void> {
  const [records, held] = await Promise.all([browser.registry.nodes(room), browser.locks?.held()])
  if (splitRecords(records).contentKeys.some((key) => held?.has(nodeLock(key)) === true)) return
  await leaveList(browser, await openList(browser, secret, () => {}, {}))
}

/** Sends the farewell once the others no longer need this browser, or after a timeout. */
export async function leaveList(
  { clock }: { readonly clock: Clock },
  open: Pick<OpenList, 'client' | 'leave'>,
): Promise<void> {
  const began = clock.now()
  const isOver = (): boolean => {
    const { status, isReconciled: areCopiesIn } = open.client
    const waited = clock.now() - began
    if (!status.peers.some(({ nodes }) => nodes.length > 0)) return waited >= SEEK_MS
    if (areCopiesIn && canSpare(status)) return true
    return waited >= (areCopiesIn || status.leader === null ? TAKE_OVER_MS : RECONCILE_MS)
  }
  await until(clock, isOver)
  open.leave()
}

async function until(clock: Clock, holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(clock, POLL_MS)
}

/**
 * True if nothing is uncommitted and a majority of the other voters is connected and, if this tab leads, fully
 * replicated.
 */
export function canSpare({ voters, hosted, peers, members, leader, lastIndex, commitIndex, pending }: Status): boolean {
  // A successor may ack its promotion before this leader has stored it. The farewell could not remove the leader then
  // (L14).
  if (commitIndex < lastIndex) return false
  const others = voters.filter((voter) => !hosted.includes(voter))
  const isReady = (voter: string): boolean => {
    const progress = members.find(({ node }) => node === voter)?.progress ?? null
    return peers.some(({ nodes }) => nodes.includes(voter)) && (progress === null || progress.matchIndex === lastIndex)
  }
  return (
    leader !== null && pending === 0 && others.length > 0 && others.filter(isReady).length >= majorityOf(others.length)
  )
}
