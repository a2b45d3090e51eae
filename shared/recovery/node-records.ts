/** Keeps this browser's notes of its nodes right: when a list is opened, and when the old copy of one has been merged. */
import type { NodeId } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { stateOf } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord, Registry } from '../supervisor/ports.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { foundFromCopies } from './new-cluster.ts'
import { lastOf, readJournal } from '../supervisor/stored-log.ts'

export async function storedNodes(options: SupervisorOptions, empty: () => HostedReplica<unknown>): Promise<readonly NodeRecord[]> {
  const { registry, room } = options
  const stored = await registry.nodes(room)
  const hasChanged = (await completeRestored(options, stored)) || (await foundFromCopies(options, empty, stored))
  return hasChanged ? registry.nodes(room) : stored
}

/**
 * A registry that was restored knows neither the logs nor the clusters of its nodes, so an old copy could be opened instead of the newest.
 * The journals know both. Returns true if records were written.
 */
async function completeRestored({ registry, disk }: SupervisorOptions, stored: readonly NodeRecord[]): Promise<boolean> {
  const isRestored = stored.every((record) => stateOf(record, null) === 'unplaced' && record.lastIndex === 0)
  if (stored.length < 2 || !isRestored) return false
  const read = await Promise.all(stored.map(({ node }) => readJournal(disk, node)))
  const journals = read.flatMap((journal) => (journal.ok ? [journal.value] : []))
  const clusters = inOrder(journals)
  for (const journal of journals) {
    const { node, cluster, incarnation } = journal
    const record = stored.find((one) => one.node === node)! // Its journal was read because of this record.
    await registry.putNode({ ...record, ...lastOf(journal), incarnation, cluster, epoch: clusters.indexOf(cluster) })
  }
  return journals.length > 0
}

/** The clusters in the order in which this browser came to them: it creates a node in each. */
function inOrder(journals: readonly Replayed[]): readonly Replayed['cluster'][] {
  const newestFirst = journals.toSorted((a, b) => b.createdAt - a.createdAt)
  return [...new Set(newestFirst.map(({ cluster }) => cluster))].toReversed()
}

/** The list has everything of this node that its level knows. The journal stays until the level rises, and the page does not return to it. */
export async function noteAsMerged(registry: Registry, room: string, node: NodeId): Promise<void> {
  const record = await noteOf(registry, room, node)
  if (record !== undefined && record.isIn !== true) await registry.putNode({ ...record, isIn: true })
}

/** The journal of this node is deleted. Open conflicts are kept. */
export async function forgetNode(registry: Registry, room: string, node: NodeId): Promise<void> {
  const noted = await noteOf(registry, room, conflictsOf(node))
  if (noted?.clashes?.length === 0) await registry.removeNode(noted.node)
  else if (noted !== undefined) await registry.putNode({ ...noted, isIn: true })
  await registry.removeNode(node)
}

/** The conflicts between the copy of this node and the list have a record of their own, which stays when that of the node goes. */
export const conflictsOf = (node: NodeId): NodeId => `clashes of ${node}`

export async function noteOf(registry: Registry, room: string, node: NodeId): Promise<NodeRecord | undefined> {
  return (await registry.nodes(room)).find((record) => record.node === node)
}
