/**
 * What this browser's notes say of a node. Several builds have added flags to them, and only this file knows what those mean together.
 * ARCHITECTURE.md says what a tab does with a node in each state.
 */
import type { ClusterId } from '../wire/envelope.ts'
import type { NodeRecord } from './ports.ts'

export type NodeState =
  /** The tab may run it, if no other tab does. */
  | 'usable'
  /** The note does not say in which cluster it is, as in 0.1.0 and for a new list. Its journal does. */
  | 'unplaced'
  /** It belongs to another cluster of the list, and may have something that the list does not have. */
  | 'left'
  /** The same, but the list has everything of it that the level in force knows. */
  | 'merged'
  /** It never runs again, because this profile was copied or restored. It may have something that the list does not have. */
  | 'copied'
  /** It never runs again. Its journal stays, so that its contents can be saved elsewhere. */
  | 'retired'
  /** This is no node, but the undecided conflicts between the copy of one and the list. */
  | 'conflicts'

/** `here`: the cluster of the tab, or null if it is in none. Not given: any cluster will do. */
export function stateOf({ retired, isCopied, isIn, cluster, clashes }: NodeRecord, here?: ClusterId | null): NodeState {
  if (clashes !== undefined) return 'conflicts'
  if (isCopied === true) return 'copied'
  if (retired) return 'retired'
  if (here === undefined || cluster === here) return 'usable'
  if (cluster === undefined) return 'unplaced'
  return isIn === true ? 'merged' : 'left'
}

/** The records of nodes in one of these states. `here`: see `stateOf`. */
export function nodesThatAre(states: readonly NodeState[], records: readonly NodeRecord[], here?: ClusterId | null): readonly NodeRecord[] {
  return records.filter((record) => states.includes(stateOf(record, here)))
}

/** The last cluster of this browser, and in how many it was before. `cluster` is undefined for a list that never went on elsewhere. */
export function latest(records: readonly NodeRecord[]): { readonly cluster: ClusterId | undefined; readonly epoch: number } {
  const usable = nodesThatAre(['usable'], records)
  const newest = usable
    .filter(({ cluster }) => cluster !== undefined)
    .toSorted((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0) || b.lastIndex - a.lastIndex)[0]
  const epoch = newest?.epoch ?? 0
  // Tabs of older builds do not say in which cluster they are. They never left the first one.
  const isOnlyOne = usable.every(({ cluster }) => cluster === newest?.cluster || (epoch === 0 && cluster === undefined))
  return { cluster: isOnlyOne ? undefined : newest?.cluster, epoch }
}
