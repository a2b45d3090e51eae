/** Models in which a follower commits before its leader does (R23). */
import { configurationOf } from '../../../shared/raft/node.ts'
import { without } from '../../../shared/raft/quorum.ts'
import type { State, Model } from '../state.ts'

const THREE = ['n1', 'n2', 'n3']

export const FOLLOWER_COMMIT: readonly Model[] = [
  {
    name: 'a follower commits first, and another node is elected',
    ids: THREE,
    voters: THREE,
    alike: ['n2', 'n3'],
    before: ['timeout n1', 'settle'],
    bounds: { proposals: 1, timeouts: 1, crashes: 1 },
    termMax: 2,
    statesMax: 30_000,
    statesMin: 30_000,
    events: {
      'a follower is ahead of its leader': isFollowerAhead,
      'a later leader is elected': ({ past }) => past.agreed[2]?.since === 1 && (past.led & 4) !== 0,
    },
  },
  {
    name: 'a follower commits first, while the leader removes voters',
    ids: THREE,
    voters: THREE,
    before: ['timeout n1', 'settle'],
    bounds: { proposals: 1, changes: 2, timeouts: 1 },
    changes: (leader) => configurationOf(leader).voters.map(({ node }) => without(configurationOf(leader), node)),
    termMax: 2,
    statesMax: 30_000,
    statesMin: 30_000,
    events: {
      'a follower is ahead of a leader that has changed the voters': (state) =>
        isFollowerAhead(state) && state.places[0]!.core!.configurations.length > 1,
    },
  },
]

function isFollowerAhead({ places: [first, ...others] }: State): boolean {
  const leader = first!.core
  return (
    leader?.role.name === 'leader' &&
    others.some(({ core }) => core?.currentTerm === 1 && core.commitIndex > leader.commitIndex)
  )
}
