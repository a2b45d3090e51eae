/** Finds the stored log of a tab's previous cluster, to return to that cluster or to display it during a switch. */
import type { Host } from '../host/host.ts'
import type { NodeId } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { isVoter } from '../raft/quorum.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { newestFirst, nodesInState } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { splitRecords } from '../supervisor/records.ts'
import { clusterOfHolder, hasCopy } from './cluster-choice.ts'
import type { RecoveryStrategy } from './strategy.ts'
import { replayLog, agreedLog, configurationIn, readJournal } from '../supervisor/stored-log.ts'

interface LockProbe {
  /** True if the lock of this node is free or held here. */
  isFree(node: NodeId): Promise<boolean>
}

/**
 * The newest journal that this browser wrote as a voter of an earlier cluster. The user has seen that state, so the tab
 * returns to it if the current cluster loses its leader before the tab becomes a voter. `isEmpty`: the tab has no log
 * in the current cluster, so a learner's journal will do.
 */
export async function previousJournal(
  { registry, room, disk }: Pick<SupervisorOptions, 'registry' | 'room' | 'disk'>,
  cluster: ClusterId | null,
  locks: LockProbe,
  isEmpty: boolean,
): Promise<Replayed | null> {
  const records = nodesInState(['left', 'unplaced'], splitRecords(await registry.nodes(room)).nodes, cluster)
  let ofLearner: Replayed | null = null
  for (const { node } of newestFirst(records)) {
    if (!(await locks.isFree(node))) continue
    const read = await readJournal(disk, node)
    if (!read.ok || read.value.cluster === cluster) continue
    const configuration = configurationIn(read.value)
    if (isVoter(configuration, node)) return read.value
    if (isEmpty && configuration.voters.length > 0) ofLearner ??= read.value
  }
  return ofLearner
}

/**
 * The previous cluster's replica, for a page that opens in the middle of a switch. Null if `here` already contains all
 * of it: showing the older state would hide later edits for as long as there is no leader.
 */
export async function previousReplica<R, M extends HostedReplica<R>>(
  options: Pick<SupervisorOptions, 'registry' | 'room' | 'disk'>,
  strategy: Pick<RecoveryStrategy<R, M>, 'empty' | 'hasAll'>,
  cluster: ClusterId,
  locks: LockProbe,
  here: { readonly replica: M; readonly isEmpty: boolean },
): Promise<M | null> {
  const left = await previousJournal(options, cluster, locks, here.isEmpty)
  const log = left === null ? null : agreedLog(left)
  const replica = log === null ? null : replayLog(strategy.empty(), log)
  return log === null || replica === null || strategy.hasAll(here.replica, { log, replica }) ? null : replica
}

/** The cluster to which a tab returns after waiting unsuccessfully for a leader. Null if it should stay. */
export async function previousCluster(
  options: SupervisorOptions,
  host: Host,
  locks: LockProbe,
): Promise<ClusterId | null> {
  const left = await previousJournal(options, host.cluster, locks, !hasCopy(host)).catch(() => null)
  return left?.cluster ?? clusterOfHolder(host)
}
