/** Derives the `ClusterView` at the displayed frame, so that the texts and the table always match the diagram. */
import type { NodeId } from '../../shared/raft/types.ts'
import { leaderIn } from './playback/queries.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import type { ClusterView, Tab } from '../view.ts'
import { partsOf } from './layout.ts'
import { logOf } from './log-cells.ts'

/** `tabOf` maps a node to its tab. It returns null for a node that is unknown or should be omitted. */
export function clusterViewAt(
  frame: ClusterFrame,
  view: ClusterView,
  tabOf: (node: DrawnNode) => Tab | null,
): ClusterView {
  const known = frame.nodes.flatMap((node) => {
    const tab = tabOf(node)
    return tab === null ? [] : [{ node, tab: tabAt(tab, node) }]
  })
  // No tab has reported yet.
  if (known.length === 0) return view
  // This tab may have joined after the displayed frame.
  const own = known.find(({ tab }) => tab.me)?.node
  const hasMajority = own === undefined || reachesMajority(frame, own)
  // With two leaders, take the newer one. Without a majority, a stale leader may still consider itself leader.
  const leader = known.find(({ node }) => node.id === leaderIn(frame)?.id)?.tab.id ?? null
  const health = hasMajority ? (leader === null ? 'electing' : 'healthy') : 'no-majority'
  return { ...view, tabs: known.map(({ tab }) => tab), leader: hasMajority ? leader : null, health }
}

function tabAt(tab: Tab, node: DrawnNode): Tab {
  const { role, state, term, voters, id } = node
  if (state === 'unknown') return { ...tab, role: 'follower', reach: 'unknown', term: null, log: null }
  return {
    ...tab,
    role: role === 'pre-candidate' ? 'follower' : role,
    voter: voters.length === 0 || voters.includes(id),
    reach: state === 'gone' ? 'lost' : 'up',
    term,
    log: logOf(node),
  }
}

function reachesMajority(frame: ClusterFrame, { id, voters }: DrawnNode): boolean {
  const side: readonly NodeId[] = partsOf(frame).find((part) => part.includes(id)) ?? []
  // An unknown voter may well be running, so it is no reason to report a missing majority.
  const mayRun = ({ state }: DrawnNode): boolean => state === 'up' || state === 'unknown'
  const reachable = frame.nodes.filter((node) => mayRun(node) && side.includes(node.id) && voters.includes(node.id))
  return reachable.length > voters.length / 2
}
