/** Models of an idle cluster, in which any node may wake, crash or time out at any moment. */
import type { Model } from '../state.ts'

const THREE = ['n1', 'n2', 'n3']

export const IDLE_MODELS: readonly Model[] = [
  {
    name: 'a cluster at rest',
    ids: THREE,
    voters: THREE,
    alike: ['n2', 'n3'],
    before: ['timeout n1', 'settle', 'heartbeat n1', 'settle', 'rest n1', 'settle'],
    bounds: { timeouts: 2, crashes: 1 },
    termMax: 2,
    statesMax: 45_000,
    statesMin: 43_665,
    events: {
      'all rest': ({ places }) => places.every(({ core }) => core?.rests === true),
      'some are awake and others rest': ({ places }) =>
        places.some(({ core }) => core?.rests === true) && places.some(({ core }) => core?.rests === false),
      'another leads while the old leader rests': ({ places: [old, ...others] }) =>
        old!.core?.rests === true &&
        old!.core.role.name === 'leader' &&
        others.some(({ core }) => core?.role.name === 'leader'),
      'something was agreed after the rest': ({ past }) => past.agreed.length > 2,
    },
    asksProgress: true,
  },
  {
    name: 'two voters at rest without a leader',
    ids: ['n1', 'n2'],
    voters: ['n1', 'n2'],
    settings: { preVote: true },
    before: ['timeout n1', 'drop'],
    bounds: { timeouts: 3, crashes: 1, rests: 2 },
    termMax: 1,
    statesMax: 25_000,
    statesMin: 19_848,
    events: {
      'both rest': ({ places }) =>
        places.every(({ core }) => core?.rests === true && core.role.name === 'pre-candidate'),
      'a leader is elected': ({ places }) => places.some(({ core }) => core?.role.name === 'leader'),
    },
    asksProgress: true,
  },
]
