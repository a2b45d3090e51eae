/**
 * Autopilot rules for small clusters: one of two machines can continue without the other, and each machine has one
 * vote.
 */
import { describe, expect, test } from 'vitest'
import { configurationOf } from '../../shared/raft/node.ts'
import { Cluster } from '../support/cluster.ts'
import { NOW, ask, askWhoLeads } from '../autopilot/fixture.ts'
import type { Situation } from '../autopilot/fixture.ts'

describe('continuing when one of two voters is lost', () => {
  test.each<[string, Situation, string]>([
    ['A7: removes a silent voter of two after ten seconds', { voters: ['A', 'B'], known: { B: { ago: 10_000 } } }, 'A'],
    [
      'A7: keeps a voter of two that has been silent for less than ten seconds',
      { voters: ['A', 'B'], known: { B: { ago: 9_999 } } },
      'nothing',
    ],
    [
      'A7: time during which the leader was suspended does not count as silence',
      { voters: ['A', 'B'], known: { B: { ago: 400_000 } }, awake: 9_999 },
      'nothing',
    ],
    [
      'A7: removes a voter that is silent for ten seconds after the leader resumes',
      { voters: ['A', 'B'], known: { B: { ago: 400_000 } }, awake: 10_000 },
      'A',
    ],
    [
      'M13: removes a silent second voter although its addition is uncommitted',
      {
        voters: ['A', 'B'],
        before: ['A'],
        leader: 'A leader t2  1 2 | 2',
        known: { B: { ago: Infinity, since: NOW - 10_000 } },
      },
      'A',
    ],
    [
      'M13: removes a second voter that sent a farewell although its addition is uncommitted',
      {
        voters: ['A', 'B'],
        before: ['A'],
        leader: 'A leader t2  1 2 | 2',
        known: { B: { ago: 200 } },
        farewells: { B: 100 },
      },
      'A',
    ],
    [
      'M13: admits no tab while the addition of a second voter is uncommitted',
      { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', tabs: [['A'], ['B'], ['C']] },
      'nothing',
    ],
    [
      'M4: removes no further voter while a change from three voters to two is uncommitted',
      { voters: ['A', 'B'], before: ['A', 'B', 'C'], leader: 'A leader t2  1 2 | 2', known: { B: { ago: 20_000 } } },
      'nothing',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))
})

test.each<[string, Situation, string]>([
  [
    'A15: a leader of two voters demotes itself when its storage fails',
    { voters: ['A', 'B'], cannotStore: true },
    'B / A',
  ],
  [
    'A15: a leader of three voters demotes itself when its storage fails',
    { voters: ['A', 'B', 'C'], cannotStore: true },
    'B C / A',
  ],
  [
    'A15: a leader whose storage fails keeps its vote while the other voter is unresponsive',
    { voters: ['A', 'B'], known: { B: { ago: 2_000 } }, cannotStore: true },
    'nothing',
  ],
  ['A15: a sole voter whose storage fails keeps its vote', { voters: ['A'], cannotStore: true }, 'nothing'],
  [
    'A15: a leader whose storage fails keeps its vote while a change is in flight',
    { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', cannotStore: true },
    'nothing',
  ],
])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

test('M13: a leader cannot remove itself while a change is in flight, which would allow two disjoint majorities', () => {
  const cluster = Cluster.with(['A'], { learners: ['B'] })
    .timeout('A')
    .settle()
  cluster.change('A', ['A', 'B']).drop()
  cluster.change('A', ['B'], ['A'])
  expect(configurationOf(cluster.node('A')).voters.map(({ node }) => node)).toEqual(['A', 'B'])
  cluster.change('A', ['A'], ['B'])
  expect(configurationOf(cluster.node('A')).voters.map(({ node }) => node)).toEqual(['A'])
})

describe('one vote per machine', () => {
  const of = { shares: true, leader: 'A1 leader t2  1 2 |' } as const
  const A = ['A1', 'A2', 'A3', 'A4', 'A5']
  test.each<[string, Situation, string]>([
    [
      'A14: with a single machine, each tab votes, up to five',
      { ...of, voters: A.slice(0, 4), learners: ['A5'] },
      'A1 A2 A3 A4 A5',
    ],
    [
      'A14: with several machines, no second tab of a machine is promoted',
      { ...of, voters: ['A1', 'B1'], learners: ['A2', 'B2'] },
      'nothing',
    ],
    [
      'A14: a new machine is promoted before the extra voters of the first are demoted',
      { ...of, voters: A.slice(0, 3), learners: ['B1'] },
      'A1 A2 A3 B1',
    ],
    [
      'A14: a new machine is promoted even if there are already five voters',
      { ...of, voters: A, learners: ['B1'] },
      'A1 A2 A3 A4 A5 B1',
    ],
    [
      'A14: the extra voters of a machine are demoted one at a time once another machine votes',
      { ...of, voters: ['A1', 'A2', 'A3', 'B1'] },
      'A1 A2 B1 / A3',
    ],
    [
      'A14: the last extra voter of a machine is demoted too',
      { ...of, voters: ['A1', 'A2', 'B1'], learners: ['A3'] },
      'A1 B1 / A3 A2',
    ],
    [
      'A14: an unresponsive extra voter is demoted first',
      { ...of, voters: ['A1', 'A2', 'A3', 'B1'], known: { A2: { ago: 2_000 } } },
      'A1 A3 B1 / A2',
    ],
    [
      'A14: the leader keeps its vote and demotes the other voter on its machine',
      { ...of, leader: 'A2 leader t2  1 2 |', voters: ['A1', 'A2', 'B1'] },
      'A2 B1 / A1',
    ],
    [
      'A14: other tabs are promoted again once only one machine is left',
      { ...of, voters: ['A1'], learners: ['A2', 'A3'] },
      'A1 A2 / A3',
    ],
    [
      'A14: a silent voter is removed when another tab of its machine can replace it',
      { ...of, voters: ['A1', 'B1', 'C1'], learners: ['B2'], known: { B1: { ago: 10_100 } } },
      'A1 C1 / B2',
    ],
    [
      'A14 A10: an extra voter is not demoted while the remaining voters are unresponsive',
      { ...of, voters: ['A1', 'A2', 'B1'], known: { B1: { ago: 2_000 } } },
      'nothing',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))
})

describe('leadership follows the machine in use', () => {
  const two: Situation = { voters: ['A', 'B'] }
  test.each<[string, Situation, Parameters<typeof askWhoLeads>[1], string | null, string]>([
    ['L13: a hidden leader transfers to the visible machine', two, { A: false, B: true }, 'A', 'transfer to B'],
    [
      'L13: a hidden leader does not transfer to a machine that is hidden too',
      two,
      { A: false, B: false },
      'B',
      'nothing',
    ],
    [
      'L13: of two visible machines, the one that edited last gets leadership',
      two,
      { A: true, B: true },
      'B',
      'transfer to B',
    ],
    ['L13: a visible leader that edited last does not transfer', two, { A: true, B: true }, 'A', 'nothing'],
    ['L13: a visible leader does not transfer before the first edit', two, { A: true, B: true }, null, 'nothing'],
    [
      'L13: a hidden leader does not transfer to a build that does not report visibility',
      two,
      { A: false },
      'B',
      'nothing',
    ],
    [
      'L13: a hidden leader does not transfer to a voter that is missing agreed entries',
      { ...two, known: { B: { matchIndex: 1 } } },
      { A: false, B: true },
      null,
      'nothing',
    ],
    [
      'L13: a hidden leader does not transfer to a tab with late timers',
      { ...two, late: ['B'] },
      { A: false, B: true },
      null,
      'nothing',
    ],
    [
      'L13: a hidden leader does not transfer when three machines vote',
      { voters: ['A', 'B', 'C'] },
      { A: false, B: true },
      'B',
      'nothing',
    ],
    [
      'L13: a hidden leader does not transfer while another tab of its machine is visible',
      { shares: true, leader: 'A1 leader t2  1 2 |', voters: ['A1', 'B1'], learners: ['A2'] },
      { A1: false, A2: true, B1: true },
      null,
      'nothing',
    ],
  ])('%s', (_, of, seen, editedBy, advice) => expect(askWhoLeads(of, seen, editedBy)).toBe(advice))
})
