/** Finds a keeper's node among the records of its registry. */
import { compareLogs } from './adoption.ts'
import { latestCluster, newestFirst, nodesInState } from './node-state.ts'
import type { NodeRecord } from './ports.ts'

/** The node that the keeper would run, or else the restored one from whose log it would force a cluster (G10d). */
export function currentNode(nodes: readonly NodeRecord[]): NodeRecord | undefined {
  const usable = nodesInState(['usable', 'unplaced'], nodes, latestCluster(nodes).cluster)
  const [newest] = usable.toSorted((a, b) => compareLogs(b, a))
  return (newest?.lastIndex ?? 0) > 0 ? newest : (newestFirst(nodesInState(['copied'], nodes))[0] ?? newest)
}
