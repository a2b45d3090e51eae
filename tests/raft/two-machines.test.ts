/** One of two machines goes on without the other, and each machine has one vote. */
import { describe, expect, test } from 'vitest'
import { configurationOf } from '../../shared/raft/node.ts'
import { Cluster } from '../support/cluster.ts'
import { NOW, ask, askWhoLeads } from '../autopilot/fixture.ts'
import type { Situation } from '../autopilot/fixture.ts'

describe('one of two goes on', () => {
  test.each<[string, Situation, string]>([
    ['A7: of two it goes after ten seconds', { voters: ['A', 'B'], known: { B: { ago: 10_000 } } }, 'A'],
    ['A7: and not before', { voters: ['A', 'B'], known: { B: { ago: 9_999 } } }, 'nothing'],
    [
      'A7: a leader that slept does not count its own sleep',
      { voters: ['A', 'B'], known: { B: { ago: 400_000 } }, awake: 9_999 },
      'nothing',
    ],
    ['A7: but the time since it asks again', { voters: ['A', 'B'], known: { B: { ago: 400_000 } }, awake: 10_000 }, 'A'],
    [
      'M13: of two a silent one goes though its addition is not committed',
      { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', known: { B: { ago: Infinity, since: NOW - 10_000 } } },
      'A',
    ],
    [
      'M13: a farewell counts, too',
      { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', known: { B: { ago: 200 } }, farewells: { B: 100 } },
      'A',
    ],
    [
      'M13: nobody is added meanwhile',
      { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', tabs: [['A'], ['B'], ['C']] },
      'nothing',
    ],
    [
      'M4: of three nobody goes before the change in flight is committed',
      { voters: ['A', 'B'], before: ['A', 'B', 'C'], leader: 'A leader t2  1 2 | 2', known: { B: { ago: 20_000 } } },
      'nothing',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))
})

test.each<[string, Situation, string]>([
  ['A15: a leader of two that cannot store leaves the vote to the other', { voters: ['A', 'B'], cannotStore: true }, 'B / A'],
  ['A15: of three, too, so that one more may be lost', { voters: ['A', 'B', 'C'], cannotStore: true }, 'B C / A'],
  ['A15: not where nobody answers', { voters: ['A', 'B'], known: { B: { ago: 2_000 } }, cannotStore: true }, 'nothing'],
  ['A15: nor where nobody else votes', { voters: ['A'], cannotStore: true }, 'nothing'],
  [
    'A15: nor while a change is in flight',
    { voters: ['A', 'B'], before: ['A'], leader: 'A leader t2  1 2 | 2', cannotStore: true },
    'nothing',
  ],
])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

test('M13: the leader itself never goes while a change is in flight: A alone and B alone would be two majorities', () => {
  const cluster = Cluster.with(['A'], { learners: ['B'] })
    .timeout('A')
    .settle()
  cluster.change('A', ['A', 'B']).drop()
  cluster.change('A', ['B'], ['A'])
  expect(configurationOf(cluster.node('A')).voters.map(({ node }) => node)).toEqual(['A', 'B'])
  cluster.change('A', ['A'], ['B'])
  expect(configurationOf(cluster.node('A')).voters.map(({ node }) => node)).toEqual(['A'])
})

describe('seats go to machines', () => {
  const of = { shares: true, leader: 'A1 leader t2  1 2 |' } as const
  const A = ['A1', 'A2', 'A3', 'A4', 'A5']
  test.each<[string, Situation, string]>([
    ['A14: of one machine each tab votes, up to five', { ...of, voters: A.slice(0, 4), learners: ['A5'] }, 'A1 A2 A3 A4 A5'],
    ['A14: beside others each machine has one voter', { ...of, voters: ['A1', 'B1'], learners: ['A2', 'B2'] }, 'nothing'],
    ['A14: a machine that comes votes before others go', { ...of, voters: A.slice(0, 3), learners: ['B1'] }, 'A1 A2 A3 B1'],
    ['A14: also where all seats are taken', { ...of, voters: A, learners: ['B1'] }, 'A1 A2 A3 A4 A5 B1'],
    ['A14: then the others of a machine become learners, one by one', { ...of, voters: ['A1', 'A2', 'A3', 'B1'] }, 'A1 A2 B1 / A3'],
    ['A14: down to one', { ...of, voters: ['A1', 'A2', 'B1'], learners: ['A3'] }, 'A1 B1 / A3 A2'],
    ['A14: one that does not answer first', { ...of, voters: ['A1', 'A2', 'A3', 'B1'], known: { A2: { ago: 2_000 } } }, 'A1 A3 B1 / A2'],
    ['A14: the leader keeps its vote', { ...of, leader: 'A2 leader t2  1 2 |', voters: ['A1', 'A2', 'B1'] }, 'A2 B1 / A1'],
    ['A14: where the others have gone, all tabs vote again', { ...of, voters: ['A1'], learners: ['A2', 'A3'] }, 'A1 A2 / A3'],
    [
      'A14: the next tab of a machine takes the seat of one that fell silent',
      { ...of, voters: ['A1', 'B1', 'C1'], learners: ['B2'], known: { B1: { ago: 10_100 } } },
      'A1 C1 / B2',
    ],
    ['A14 A10: not if those that stay have not answered', { ...of, voters: ['A1', 'A2', 'B1'], known: { B1: { ago: 2_000 } } }, 'nothing'],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))
})

describe("the machine in somebody's hand leads", () => {
  const two: Situation = { voters: ['A', 'B'] }
  test.each<[string, Situation, Parameters<typeof askWhoLeads>[1], string | null, string]>([
    ['L13: who gets hidden hands over to who is seen', two, { A: false, B: true }, 'A', 'transfer to B'],
    ['L13: not to who is hidden, too', two, { A: false, B: false }, 'B', 'nothing'],
    ['L13: of two that are seen the one that edited last leads', two, { A: true, B: true }, 'B', 'transfer to B'],
    ['L13: if that leads already nothing happens', two, { A: true, B: true }, 'A', 'nothing'],
    ['L13: nor before anybody edits', two, { A: true, B: true }, null, 'nothing'],
    ['L13: builds that do not say are not asked to lead', two, { A: false }, 'B', 'nothing'],
    ['L13: not to who lacks something agreed', { ...two, known: { B: { matchIndex: 1 } } }, { A: false, B: true }, null, 'nothing'],
    ['L13: nor to a late tab', { ...two, late: ['B'] }, { A: false, B: true }, null, 'nothing'],
    ['L13: of three machines any may be lost, so nothing happens', { voters: ['A', 'B', 'C'] }, { A: false, B: true }, 'B', 'nothing'],
    [
      'L13: a machine with one tab that is seen is in a hand, whichever tab leads',
      { shares: true, leader: 'A1 leader t2  1 2 |', voters: ['A1', 'B1'], learners: ['A2'] },
      { A1: false, A2: true, B1: true },
      null,
      'nothing',
    ],
  ])('%s', (_, of, seen, editedBy, advice) => expect(askWhoLeads(of, seen, editedBy)).toBe(advice))
})
