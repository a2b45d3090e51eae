/** The copy to which a tab returns, or that it shows while it moves. */
import type { Host } from '../host/host.ts'
import type { NodeId } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { isVoter } from '../raft/quorum.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { nodesThatAre } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { clusterOfHolder, hasCopy } from './cluster-choice.ts'
import type { RecoveryStrategy } from './strategy.ts'
import { afterLog, agreedLog, configurationIn, readJournal } from '../supervisor/stored-log.ts'

interface Locking {
  /** True if the lock of this node is free or held here. */
  isFree(node: NodeId): Promise<boolean>
}

/**
 * The newest copy that this browser stored as a voter before it came to this cluster. People saw that copy, and if this tab never becomes
 * a voter here and there is no leader, it returns to it. `isEmpty`: this tab has received nothing here, so the copy of a learner will do.
 */
export async function copyLeft(
  { registry, room, disk }: Pick<SupervisorOptions, 'registry' | 'room' | 'disk'>,
  cluster: ClusterId | null,
  copies: Locking,
  isEmpty: boolean,
): Promise<Replayed | null> {
  const records = nodesThatAre(['left', 'unplaced'], await registry.nodes(room), cluster)
  let ofLearner: Replayed | null = null
  for (const { node } of records.toSorted((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0))) {
    if (!(await copies.isFree(node))) continue
    const read = await readJournal(disk, node)
    if (!read.ok || read.value.cluster === cluster) continue
    const inForce = configurationIn(read.value)
    if (isVoter(inForce, node)) return read.value
    if (isEmpty && inForce.voters.length > 0) ofLearner ??= read.value
  }
  return ofLearner
}

/**
 * The replica of that copy, for a page that opens in another cluster. Null if `here` has everything: then the copy is only older, and what was
 * agreed since would be missing on the page for as long as nobody leads.
 */
export async function replicaLeft<R, M extends HostedReplica<R>>(
  options: Pick<SupervisorOptions, 'registry' | 'room' | 'disk'>,
  kind: Pick<RecoveryStrategy<R, M>, 'empty' | 'hasAll'>,
  cluster: ClusterId,
  copies: Locking,
  here: { readonly replica: M; readonly isEmpty: boolean },
): Promise<M | null> {
  const left = await copyLeft(options, cluster, copies, here.isEmpty)
  const log = left === null ? null : agreedLog(left)
  const replica = log === null ? null : afterLog(kind.empty(), log)
  return log === null || replica === null || kind.hasAll(here.replica, { log, replica }) ? null : replica
}

/** The cluster to which a tab returns that waits in vain for a leader. Null: it stays. */
export async function clusterLeft(options: SupervisorOptions, host: Host, copies: Locking): Promise<ClusterId | null> {
  const left = await copyLeft(options, host.cluster, copies, !hasCopy(host)).catch(() => null)
  return left?.cluster ?? clusterOfHolder(host)
}
