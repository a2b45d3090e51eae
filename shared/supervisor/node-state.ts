/**
 * Derives a node's state from its registry record. Several builds have added flags to the record, and only this file
 * interprets their combinations. ARCHITECTURE.md says what a tab does with a node in each state.
 */
import type { ClusterId } from '../wire/envelope.ts'
import type { NodeRecord } from './ports.ts'

export type NodeState =
  /** The tab may run the node, unless another tab does. */
  | 'usable'
  /** The record names no cluster, as in version 0.1.0 and for a new list. The journal does. */
  | 'unplaced'
  /** The node belongs to another cluster of the list, and its log may need merging. */
  | 'left'
  /** The node belongs to another cluster, and its log is merged as far as the current level allows. */
  | 'merged'
  /** The node never runs again, because this profile was cloned or restored. Its log may need merging. */
  | 'copied'
  /** The node never runs again. Its journal stays, so that its contents can be saved elsewhere. */
  | 'retired'

/** `tabCluster`: the tab's cluster, or null if it has none. If omitted, any cluster matches. */
export function stateOf({ retired, isCopied, isIn, cluster }: NodeRecord, tabCluster?: ClusterId | null): NodeState {
  if (isCopied === true) return 'copied'
  if (retired) return 'retired'
  if (tabCluster === undefined || cluster === tabCluster) return 'usable'
  if (cluster === undefined) return 'unplaced'
  return isIn === true ? 'merged' : 'left'
}

/** The records of nodes in one of these states. `tabCluster`: see `stateOf`. */
export function nodesInState(
  states: readonly NodeState[],
  records: readonly NodeRecord[],
  tabCluster?: ClusterId | null,
): readonly NodeRecord[] {
  return records.filter((record) => states.includes(stateOf(record, tabCluster)))
}

/** The nodes of this browser's most recent cluster first, and those of one cluster by the length of their logs. */
export function newestFirst(records: readonly NodeRecord[]): readonly NodeRecord[] {
  return records.toSorted((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0) || b.lastIndex - a.lastIndex)
}

/**
 * This browser's most recent cluster, and how many it was in before. `cluster` is undefined if all usable nodes are in
 * one cluster.
 */
export function latestCluster(records: readonly NodeRecord[]): {
  readonly cluster: ClusterId | undefined
  readonly epoch: number
} {
  const usable = nodesInState(['usable'], records)
  const newest = newestFirst(usable).find(({ cluster }) => cluster !== undefined)
  const epoch = newest?.epoch ?? 0
  // Older builds do not record the cluster. Their nodes never left the first one.
  const isSingleCluster = usable.every(
    ({ cluster }) => cluster === newest?.cluster || (epoch === 0 && cluster === undefined),
  )
  return { cluster: isSingleCluster ? undefined : newest?.cluster, epoch }
}
