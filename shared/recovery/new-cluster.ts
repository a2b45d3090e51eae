/** Goes on with a list in its next cluster, whose only voter is in this browser. */
import type { Host } from '../host/host.ts'
import { UNION_LEVEL } from '../limits.ts'
import { configurationOf } from '../raft/node.ts'
import { membersOf } from '../raft/quorum.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { compareLogs } from '../supervisor/adoption.ts'
import { nodeLock } from '../supervisor/held-locks.ts'
import { beginWith, storeFounder } from '../supervisor/create-node.ts'
import { afterLog, logOf, readJournal, storedLog } from '../supervisor/stored-log.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'
import { nodesThatAre } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'

/** A state machine that has applied nothing. */
type Empty = () => HostedReplica<unknown>

/** The next cluster. Null if this browser could not store it. A guest never can: it joins the same cluster again, with a new node. */
export async function foundNext(options: SupervisorOptions, empty: Empty, host: Host, epoch: number): Promise<ClusterId | null> {
  const newest = host.hosted.toSorted((a, b) => compareLogs(b.log, a.log))[0]
  if (options.locks === null) return host.cluster
  if (newest === undefined || host.cluster === null) return null
  // A node that saw two leaders in one term may have received nothing yet. A new node replaces it.
  if (newest.log.lastIndex === 0 && host.borrowing.lent === null) return host.cluster
  // A leader that contradicts this log is there, so the others stay with it.
  const isAfter = isMinority(host) || newest.isContradicted
  const cluster = nextCluster(host.cluster, isAfter, () => options.clock.random())
  // Whoever lent this state has more, perhaps, and adds it later.
  const log = newest.log.lastIndex > 0 ? logOf(newest) : { snapshot: host.borrowing.lent, entries: [] }
  return (await foundAfter(options, empty, log, { cluster, epoch }).catch(() => false)) ? cluster : null
}

/**
 * The nodes of a profile that was copied or restored from a backup never run again. If nothing else of the list is stored here, apart
 * from nodes that have received nothing, it goes on from them in a cluster of its own. Its id is greater, so this browser comes to the
 * others once it meets them. Returns true if it did.
 */
export async function foundFromCopies(options: SupervisorOptions, empty: Empty, stored: readonly NodeRecord[]): Promise<boolean> {
  const isHere = nodesThatAre(['usable'], stored).some(({ lastIndex }) => lastIndex > 0)
  if (options.replication.levels.max < UNION_LEVEL || isHere) return false
  for (const copy of nodesThatAre(['copied'], stored)) if (await foundFrom(options, empty, copy).catch(() => false)) return true
  return false
}

async function foundFrom(options: SupervisorOptions, empty: Empty, { node, epoch = 0 }: NodeRecord): Promise<boolean> {
  const { clock, disk, locks } = options
  const lock = await locks?.take(nodeLock(node), 0)
  if (!lock) return false
  try {
    const read = await readJournal(disk, node)
    if (!read.ok) return false
    const cluster = nextCluster(read.value.cluster, true, () => clock.random())
    return await foundAfter(options, empty, storedLog(read.value), { cluster, epoch: epoch + 1 })
  } finally {
    lock.release()
  }
}

/**
 * The cluster begins with the whole log, committed or not, because nobody may be left who knows what was committed. False if this build cannot
 * apply the log, or if the log is empty.
 */
async function foundAfter(
  options: SupervisorOptions,
  empty: Empty,
  log: StoredLog,
  place: { readonly cluster: ClusterId; readonly epoch: number },
): Promise<boolean> {
  const state = afterLog(empty(), log)
  if (state === null) return false
  // The log may reach further back than the history in the state (O7).
  const tail = state.hasHistory ? log.entries.filter(({ index }) => index > state.lastApplied - options.settings.logTail) : []
  return (await storeFounder(options, place, (minting) => beginWith(options.disk, minting, state, tail)))?.ok === true
}

/**
 * The id of a new cluster for this list. It is less than the old one, so that returning tabs come to this cluster. If more than half of
 * the machines are elsewhere, it is greater, because they probably go on by themselves. `random` is in [0, 1).
 */
export function nextCluster(left: ClusterId, isMinority: boolean, random: () => number): ClusterId {
  const step = 1 + Math.floor(random() * 255)
  const first = Number.parseInt(left.slice(0, 8), 16) + (isMinority ? step : -step)
  const digits = Math.min(Math.max(first, 0), 0xffffffff).toString(16).padStart(8, '0')
  return digits + Array.from({ length: 24 }, () => Math.floor(random() * 16).toString(16)).join('')
}

/** True if more machines are missing than are here and connected. They may then go on by themselves. */
function isMinority({ main, options, routes }: Host): boolean {
  const members = main === null ? [] : membersOf(configurationOf(main)).filter(({ votes }) => votes)
  const machines = new Set(members.map(({ machine }) => machine))
  const near = new Set([options.machine, ...routes.peers.map(({ hello }) => hello.machine)])
  return [...machines].filter((machine) => near.has(machine)).length * 2 < machines.size
}
