/** The fleet at the moment that the picture shows, so that the texts and the table beside the picture always agree with it. */
import type { NodeId } from '../../shared/raft/types.ts'
import { leaderIn } from './playback/queries.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import type { ClusterView, Tab } from '../view.ts'
import { partsOf } from './layout.ts'
import { logOf } from './rows.ts'

/** `tabOf`: whose node it is. Null if that is unknown, or if there is nothing to say about it. */
export function fleetThen(picture: ClusterFrame, fleet: ClusterView, tabOf: (node: DrawnNode) => Tab | null): ClusterView {
  const known = picture.nodes.flatMap((node) => {
    const tab = tabOf(node)
    return tab === null ? [] : [{ node, tab: tabThen(tab, node) }]
  })
  // No tab has reported yet.
  if (known.length === 0) return fleet
  // This tab may not have been there yet.
  const own = known.find(({ tab }) => tab.me)?.node
  const hasMajority = own === undefined || reachesMajority(picture, own)
  // The newest, where two lead. Without a majority, an old leader may still believe that it leads.
  const leader = known.find(({ node }) => node.id === leaderIn(picture)?.id)?.tab.id ?? null
  const mood = hasMajority ? (leader === null ? 'choosing' : 'agree') : 'too-few'
  return { ...fleet, tabs: known.map(({ tab }) => tab), leader: hasMajority ? leader : null, mood }
}

function tabThen(tab: Tab, node: DrawnNode): Tab {
  const { role, state, term, voters, id } = node
  return {
    ...tab,
    role: role === 'pre-candidate' ? 'follower' : role,
    voter: voters.length === 0 || voters.includes(id),
    reach: state === 'gone' ? 'lost' : 'up',
    term,
    log: logOf(node),
  }
}

function reachesMajority(picture: ClusterFrame, { id, voters }: DrawnNode): boolean {
  const side: readonly NodeId[] = partsOf(picture).find((part) => part.includes(id)) ?? []
  const there = picture.nodes.filter((node) => node.state === 'up' && side.includes(node.id) && voters.includes(node.id))
  return there.length > voters.length / 2
}
