/** Models in which one of two voters removes the other and continues alone. */
import { configurationOf } from '../../../shared/raft/node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { without } from '../../../shared/raft/quorum.ts'
import type { Configuration } from '../../../shared/raft/types.ts'
import { committedConfiguration } from '../state.ts'
import type { Model } from '../state.ts'

/** The allowed changes: promoting any learner, and removing any voter but the leader. */
const changes = (leader: RaftNode): readonly Configuration[] => {
  const { voters, learners } = configurationOf(leader)
  return [
    ...learners.map((one) => ({ voters: [...voters, one], learners: learners.filter((other) => other !== one) })),
    ...voters.filter(({ node }) => node !== leader.id).map(({ node }) => without(configurationOf(leader), node)),
  ]
}

export const RECOVERY_MODELS: readonly Model[] = [
  {
    name: '1 -> 2 -> 1, whether or not the second ever stored its addition',
    ids: ['n1', 'n2'],
    voters: ['n1'],
    learners: ['n2'],
    before: ['timeout n1', 'settle', 'heartbeat n1', 'settle'],
    bounds: { timeouts: 2, changes: 2, crashes: 1, proposals: 1 },
    changes,
    termMax: 3,
    statesMax: 20_000,
    statesMin: 20_000,
    events: {
      'the first went on, and the second never stored its addition': (state) =>
        committedConfiguration(state).voters.length === 1 &&
        state.past.agreed.filter(({ entry }) => entry.body.type === 'configuration').length === 3 &&
        state.places[1]!.disk.durable.entries.length === 2,
      'the second has its addition and not its removal': ({ places: [n1, n2] }) =>
        n1!.core !== null &&
        configurationOf(n1!.core).voters.length === 1 &&
        n2!.core !== null &&
        configurationOf(n2!.core).voters.length === 2,
    },
    asksProgress: true,
    knowsWaiting: true,
  },
  {
    name: 'one of two goes on, and a third was added whom it does not know',
    ids: ['n1', 'n2', 'n3'],
    voters: ['n1', 'n2'],
    learners: ['n3'],
    // n1 promoted n3, and only n3 stored that entry: n1 crashed before saving it.
    before: [
      'timeout n1',
      'settle',
      'heartbeat n1',
      'settle',
      'add n3 n1',
      'deliver n1 n3',
      'saved n3',
      'crash n1',
      'restart n1',
      'drop',
    ],
    bounds: { timeouts: 2, changes: 1 },
    changes,
    termMax: 3,
    statesMax: 30_000,
    statesMin: 30_000,
    events: {
      'the second went on alone': (state) => committedConfiguration(state).voters.length === 1,
      'the third leads': ({ places }) => places[2]!.core?.role.name === 'leader',
    },
    asksProgress: true,
  },
]
