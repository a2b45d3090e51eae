/**
 * Maintains the registry's node records: repairs them when a list is opened, and updates them when a previous cluster's
 * log has been merged.
 */
import type { NodeId } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { stateOf } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { Registry } from '../supervisor/ports.ts'
import {
  findConflicts,
  findNode,
  removeConflicts,
  splitRecords,
  updateConflicts,
  type RecordsByKind,
} from '../supervisor/records.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { createClusterFromClones } from './new-cluster.ts'
import { lastOf, readJournal } from '../supervisor/stored-log.ts'

export async function repairedRecords(
  options: SupervisorOptions,
  empty: () => HostedReplica<unknown>,
): Promise<RecordsByKind> {
  const { registry, room } = options
  const stored = splitRecords(await registry.nodes(room))
  const hasChanged =
    (await completeRestored(options, stored)) || (await createClusterFromClones(options, empty, stored.nodes))
  return hasChanged ? splitRecords(await registry.nodes(room)) : stored
}

/**
 * Fills in the records of a rebuilt registry from the journals. Such records have neither log position nor cluster, so
 * a previous cluster's node could be opened instead of the newest. Returns true if records were written.
 */
async function completeRestored(
  { registry, disk }: SupervisorOptions,
  { nodes, hasOnlyNodes }: RecordsByKind,
): Promise<boolean> {
  const isRestored =
    hasOnlyNodes && nodes.every((record) => stateOf(record, null) === 'unplaced' && record.lastIndex === 0)
  if (nodes.length < 2 || !isRestored) return false
  const read = await Promise.all(nodes.map(({ node }) => readJournal(disk, node)))
  const journals = read.flatMap((journal) => (journal.ok ? [journal.value] : []))
  const clusters = clustersInJoinOrder(journals)
  for (const journal of journals) {
    const { node, cluster, incarnation } = journal
    const record = nodes.find((one) => one.node === node)! // Its journal was read because of this record.
    await registry.putNode({ ...record, ...lastOf(journal), incarnation, cluster, epoch: clusters.indexOf(cluster) })
  }
  return journals.length > 0
}

/** The clusters in the order in which this browser joined them, judged by when it created a node in each. */
function clustersInJoinOrder(journals: readonly Replayed[]): readonly Replayed['cluster'][] {
  const newestFirst = journals.toSorted((a, b) => b.createdAt - a.createdAt)
  return [...new Set(newestFirst.map(({ cluster }) => cluster))].toReversed()
}

/**
 * Marks a node as merged as far as the current level allows. Its journal stays until the level rises, and the tab never
 * returns to its cluster.
 */
export async function markAsMerged(registry: Registry, room: string, node: NodeId): Promise<void> {
  const record = await findNode(registry, room, node)
  if (record !== undefined && record.isIn !== true) await registry.putNode({ ...record, isIn: true })
}

/** Removes the record of a node whose journal was deleted. Its unresolved conflicts stay. */
export async function forgetNode(registry: Registry, room: string, node: NodeId): Promise<void> {
  const found = await findConflicts(registry, room, node)
  if (found?.conflicts.length === 0) await removeConflicts(registry, found)
  else if (found !== undefined) await updateConflicts(registry, found, { isMerged: true })
  await registry.removeNode(node)
}
