/** Forces a new cluster for a list, with a node in this browser as its only voter. */
import type { Host } from '../host/host.ts'
import { configurationOf } from '../raft/node.ts'
import { membersOf } from '../raft/quorum.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { compareLogs } from '../supervisor/adoption.ts'
import { nodeLock } from '../supervisor/held-locks.ts'
import { createSeededNode, storeFirstNode } from '../supervisor/create-node.ts'
import { replayLog, logOf, readJournal, storedLog } from '../supervisor/stored-log.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'
import { newestFirst, nodesInState } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'

/** Creates a replica that has applied nothing. */
type CreateReplica = () => HostedReplica<unknown> & { markAsForced?(cluster: ClusterId): void }

/**
 * Creates the next cluster and returns its id, or null if this browser could not store it. A guest cannot create one:
 * it gets the current id, and rejoins with a new node.
 */
export async function createNextCluster(
  options: SupervisorOptions,
  empty: CreateReplica,
  host: Host,
  epoch: number,
): Promise<ClusterId | null> {
  const newest = host.hosted.toSorted((a, b) => compareLogs(b.log, a.log))[0]
  if (options.locks === null) return host.cluster
  if (newest === undefined || host.cluster === null) return null
  // A node that saw two leaders in one term may have an empty log. Rejoin the same cluster with a new node.
  if (newest.log.lastIndex === 0) return host.cluster
  // If a leader contradicts this log, the other tabs should stay with that leader, so the new id must be greater.
  const isAfter = isMinority(host) || newest.isContradicted
  const cluster = nextClusterId(host.cluster, isAfter, () => options.clock.random())
  return (await createClusterFromLog(options, empty, logOf(newest), { cluster, epoch }).catch(() => false))
    ? cluster
    : null
}

/**
 * Creates a cluster from the logs of a cloned or restored profile, whose nodes never run again. Does so only if no
 * usable node with a log is stored. The new id is greater, so this browser joins the other tabs' cluster once it meets
 * them. Returns true if a cluster was created.
 */
export async function createClusterFromClones(
  options: SupervisorOptions,
  empty: CreateReplica,
  stored: readonly NodeRecord[],
): Promise<boolean> {
  const hasUsableLog = nodesInState(['usable'], stored).some(({ lastIndex }) => lastIndex > 0)
  if (hasUsableLog) return false
  for (const copy of newestFirst(nodesInState(['copied'], stored))) {
    if (!copy.isFormer && (await createClusterFromNode(options, empty, copy).catch(() => false))) return true
  }
  return false
}

async function createClusterFromNode(
  options: SupervisorOptions,
  empty: CreateReplica,
  { node, epoch = 0 }: NodeRecord,
): Promise<boolean> {
  const { clock, disk, locks } = options
  const lock = await locks?.take(nodeLock(node), 0)
  if (!lock) return false
  try {
    const read = await readJournal(disk, node)
    if (!read.ok) return false
    const cluster = nextClusterId(read.value.cluster, true, () => clock.random())
    return await createClusterFromLog(options, empty, storedLog(read.value), { cluster, epoch: epoch + 1 })
  } finally {
    lock.release()
  }
}

/**
 * Seeds a cluster with the whole log, committed or not, because no remaining member may know what was committed. False
 * if the log is empty, or if this build cannot apply it.
 */
export async function createClusterFromLog(
  options: SupervisorOptions,
  empty: CreateReplica,
  log: StoredLog,
  place: { readonly cluster: ClusterId; readonly epoch: number; readonly isFastForward?: true },
): Promise<boolean> {
  const state = replayLog(empty(), log)
  if (state === null) return false
  if (!place.isFastForward) state.markAsForced?.(place.cluster)
  // Keep the log's tail, which may reach further back than the history in the state (O7).
  const tail = state.hasHistory
    ? log.entries.filter(({ index }) => index > state.lastApplied - options.settings.logTail)
    : []
  return (
    (await storeFirstNode(options, place, (identity) => createSeededNode(options.disk, identity, state, tail)))?.ok ===
    true
  )
}

/**
 * The id of a new cluster for this list. It is lower than the old id, so that returning tabs join the new cluster. If
 * most machines are disconnected it is higher, because they probably continue on their own. `random` returns a number
 * in [0, 1).
 */
export function nextClusterId(left: ClusterId, isMinority: boolean, random: () => number): ClusterId {
  const step = 1 + Math.floor(random() * 255)
  const first = Number.parseInt(left.slice(0, 8), 16) + (isMinority ? step : -step)
  const digits = Math.min(Math.max(first, 0), 0xffffffff).toString(16).padStart(8, '0')
  return digits + Array.from({ length: 24 }, () => Math.floor(random() * 16).toString(16)).join('')
}

/**
 * True if fewer than half of the voting machines are this one or connected to it. The others may then continue on their
 * own.
 */
function isMinority({ main, options, routes }: Host): boolean {
  const members = main === null ? [] : membersOf(configurationOf(main)).filter(({ votes }) => votes)
  const machines = new Set(members.map(({ machine }) => machine))
  const reachable = new Set([options.machine, ...routes.peers.map(({ hello }) => hello.machine)])
  return [...machines].filter((machine) => reachable.has(machine)).length * 2 < machines.size
}
