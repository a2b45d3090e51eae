/** Random walks over the core, to find unforeseen cases. A failure can be reproduced from its seed. */
import { describe, expect, test } from 'vitest'
import type { Walk } from '../support/cluster-walk.ts'
import { endFaults, walk } from '../support/cluster-walk.ts'

const SEEDS = Number(process.env['WALK_SEEDS'] ?? 25)
const ABC = ['A', 'B', 'C']

const WALKS: Readonly<Record<string, Walk>> = {
  'three voters': { voters: ABC, steps: 400 },
  'three voters without pre-vote': { voters: ABC, steps: 400, preVote: false },
  'five voters': { voters: [...ABC, 'D', 'E'], steps: 500 },
  'one voter and a learner': { voters: ['A'], learners: ['B'], steps: 200 },
  'membership changes': { voters: ABC, learners: ['D', 'E'], steps: 600, changes: true },
  'two voters and farewells': { voters: ['A', 'B'], steps: 300, farewells: true },
  'membership changes and farewells': { voters: ABC, learners: ['D'], steps: 600, changes: true, farewells: true },
}

describe.each(Object.entries(WALKS))('Figure 3 invariants on a random walk with %s', (_, options) => {
  test.each(Array.from({ length: SEEDS }, (_, seed) => seed + 1))(
    'the random walk with seed %i violates no invariant, and commits again once all nodes are back',
    (seed) => {
      const cluster = endFaults(walk(seed, options))
      const leader = cluster.leader
      expect(leader).not.toBe(null)
      cluster.propose(leader!, 'the end').settle().pass(200)
      expect(cluster.applied(leader!).at(-1)).toBe('the end')
    },
  )
})
