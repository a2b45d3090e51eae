import { describe, expect, test } from 'vitest'
import { autopilot } from '../../shared/autopilot/autopilot.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { member, SETTINGS } from '../support/cluster.ts'
import { LONG_AGO, NOW, ask, situation } from './fixture.ts'
import type { Situation } from './fixture.ts'

const five = ['A', 'B', 'C', 'D', 'E']
/** A round trip longer than the minimum election timeout. */
const far = { measured: { roundTrip: SETTINGS.electionMin + 1, variation: 0, loss: 0 } }
const justAdmitted = { since: NOW - 10 }
const alone = { tabs: [] }

describe('autopilot membership decisions', () => {
  test.each<[string, Situation, string]>([
    ['A2: admits a new tab as a learner', { voters: ['A'], tabs: [['A'], ['B']] }, 'A / B'],
    [
      'A2: admits only the main node of a tab that hosts several',
      { voters: ['A'], tabs: [['A'], ['B', ['B', 'X']]] },
      'A / B',
    ],
    [
      'A2: admits another tab while a learner is still catching up',
      { voters: ['A'], learners: ['B'], known: { B: { matchIndex: 1 } }, tabs: [['A'], ['B'], ['C']] },
      'A / B C',
    ],
    ['A4: admits a guest as a learner', { voters: ['A'], guests: ['G'], tabs: [['A'], ['G']] }, 'A / G'],
    ['A3: promotes a learner to be the second voter', { voters: ['A'], learners: ['B'] }, 'A B'],
    ['A3: promotes a learner to be the third voter', { voters: ['A', 'B'], learners: ['C'] }, 'A B C'],
    ['A3: promotes a learner to be the fourth voter', { voters: ['A', 'B', 'C'], learners: ['D'] }, 'A B C D'],
    ['A3: promotes a learner to be the fifth voter', { voters: ['A', 'B', 'C', 'D'], learners: ['E'] }, 'A B C D E'],
    [
      'A16a: promotes a high-latency learner to be the third voter',
      { voters: ['A', 'B'], learners: ['C'], known: { C: far } },
      'A B C',
    ],
    [
      'A16a: does not promote a high-latency learner to be the fourth voter',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { D: far } },
      'nothing',
    ],
    [
      'A16a: skips a high-latency learner and promotes the next one',
      { voters: ['A', 'B', 'C'], learners: ['D', 'E'], known: { D: far } },
      'A B C E / D',
    ],
    ['A3: does not promote a learner when there are five voters', { voters: five, learners: ['F'] }, 'nothing'],
    [
      'A3: does not promote a seventh voter while a silent sixth awaits its removal',
      { voters: [...five, 'F'], learners: ['G'], known: { F: { ago: 10_005 } } },
      'nothing',
    ],
    [
      'A3: does not promote a learner that is missing committed entries',
      { voters: ['A'], learners: ['B'], known: { B: { matchIndex: 1 } } },
      'nothing',
    ],
    [
      'A3: does not promote a learner whose last reply is a second old',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { D: { ago: 1_000 } } },
      'nothing',
    ],
    [
      'A3: does not promote a learner that has been up for less than a second',
      { voters: ['A', 'B'], learners: ['C'], known: { C: { since: NOW - 999 } } },
      'nothing',
    ],
    [
      'A19: promotes the first learner on another machine at once',
      { voters: ['A'], learners: ['B'], known: { B: justAdmitted } },
      'A B',
    ],
    [
      'A19: promotes the first learner on another machine at once if several tabs of one machine vote',
      { voters: ['A', 'A2'], learners: ['B'], known: { B: justAdmitted }, shares: true },
      'A A2 B',
    ],
    [
      "A19: a learner on the voters' machine waits for a second",
      { voters: ['A'], learners: ['A2'], known: { A2: justAdmitted }, shares: true },
      'nothing',
    ],
    [
      'A19: the first learner on another machine is not promoted before it has caught up',
      { voters: ['A'], learners: ['B'], known: { B: { ...justAdmitted, matchIndex: 1 } } },
      'nothing',
    ],
    [
      'A19: learners wait for a second while a keeper leads',
      {
        voters: ['A'],
        learners: ['B', 'C'],
        known: { B: justAdmitted, C: justAdmitted },
        keepers: ['A'],
        used: ['B', 'C'],
      },
      'nothing',
    ],
    [
      'A3: does not promote a learner whose tab is not connected',
      { voters: ['A'], learners: ['B'], tabs: [['A']] },
      'nothing',
    ],
    [
      'A9: does not promote a learner whose tab already hosts a voter',
      { voters: ['A', 'X'], learners: ['B'], tabs: [['A'], ['B', ['B', 'X']]] },
      'nothing',
    ],
    [
      'A9: promotes the main node of a tab that has adopted a voter, if all voters are on its machine',
      { voters: ['A', 'A2'], learners: ['A1'], shares: true, tabs: [['A1', ['A1', 'A']], ['A2']] },
      'A A2 A1',
    ],
    ['A4: never promotes a guest', { voters: ['A'], learners: ['G'], guests: ['G'] }, 'nothing'],
    [
      'A3 A10: skips a learner that only just became eligible and promotes the next one',
      { voters: ['A', 'B', 'C'], learners: ['D', 'E'], known: { D: { since: NOW - 1_005 } } },
      'A B C E / D',
    ],
    [
      'A4: skips a guest and promotes the next learner',
      { voters: ['A'], learners: ['G', 'B'], guests: ['G'] },
      'A B / G',
    ],
    [
      'A3: promotes the first eligible learner when the number of voters is even',
      { voters: ['A', 'B'], learners: ['C', 'D'] },
      'A B C / D',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  test.each<[string, Situation, string]>([
    [
      'A5: removes one of three voters immediately after its farewell',
      { voters: ['A', 'B', 'C'], known: { C: { ago: 200 } }, farewells: { C: 100 } },
      'A B',
    ],
    [
      'A5: gives one of five voters five seconds to reload after its farewell',
      { voters: five, known: { E: { ago: 4_990 } }, farewells: { E: 4_900 } },
      'nothing',
    ],
    [
      'A5: removes one of five voters five seconds after its farewell',
      { voters: five, known: { E: { ago: 5_100 } }, farewells: { E: 5_000 } },
      'A B C D',
    ],
    [
      'A5: removes one of five voters immediately after its farewell if another is already down',
      { voters: five, known: { D: { ago: 3_000 }, E: { ago: 200 } }, farewells: { E: 100 } },
      'A B C D',
    ],
    [
      'A5: a leader that restarted after its own farewell does not remove itself',
      { voters: ['A', 'B', 'C'], farewells: { A: 6_000 } },
      'nothing',
    ],
    [
      'A5: removes one of two voters immediately after its farewell',
      { voters: ['A', 'B'], known: { B: { ago: 200 } }, farewells: { B: 100 } },
      'A',
    ],
    [
      'A5: keeps a voter that replied to a message sent after its farewell',
      { voters: ['A', 'B', 'C'], known: { C: { ago: 50 } }, farewells: { C: 100 } },
      'nothing',
    ],
    [
      'A5: gives a learner five seconds to reload after its farewell',
      { voters: ['A'], learners: ['L'], known: { L: { ago: 4_990, matchIndex: 1 } }, farewells: { L: 4_900 } },
      'nothing',
    ],
    [
      'A5 A10: removes a departed learner while the removal of a departed voter must wait',
      {
        voters: ['A', 'B', 'C'],
        learners: ['L'],
        known: { B: { ago: 200 }, C: { ago: 300 }, L: { ago: 6_000 } },
        farewells: { C: 100, L: 5_500 },
      },
      'A B C',
    ],
    [
      'A5: removes a learner five seconds after its farewell',
      { voters: ['A'], learners: ['L'], known: { L: { ago: 5_100, matchIndex: 1 } }, farewells: { L: 5_000 } },
      'A',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  test.each<[string, Situation, string]>([
    [
      'A6: does not replace one of five voters before ten seconds of silence',
      { voters: five, learners: ['F'], known: { E: { ago: 9_999 } } },
      'nothing',
    ],
    [
      'A6: promotes a standby when one of five voters has been silent for ten seconds',
      { voters: five, learners: ['F'], known: { E: { ago: 10_000 } } },
      'A B C D E F',
    ],
    [
      'A6: promotes the standby first even if the silent voter could already be removed',
      { voters: five, learners: ['F'], known: { E: { ago: 10_100 } } },
      'A B C D E F',
    ],
    [
      'A6: removes the silent voter once its replacement votes',
      { voters: [...five, 'F'], known: { E: { ago: 10_100 } } },
      'A B C D F',
    ],
    [
      'A6: does not replace one of three voters before ten seconds of silence',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 9_999 } } },
      'nothing',
    ],
    [
      'A6 A10: removes a silent voter of three first, since promoting the standby would need its reply',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 10_100 } } },
      'A B / D',
    ],
    [
      'A6: a learner that is behind does not count as a standby',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 10_100 }, D: { matchIndex: 1 } } },
      'nothing',
    ],
    [
      'A6: a learner that has been up for less than a second does not count as a standby',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 10_100 }, D: { since: NOW - 999 } } },
      'nothing',
    ],
    [
      'A6: a learner that has been up for a second counts as a standby before it can be promoted',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 10_100 }, D: { since: NOW - 1_000 } } },
      'A B / D',
    ],
    [
      'A7: keeps a silent voter of three for five minutes if there is no standby',
      { voters: ['A', 'B', 'C'], known: { C: { ago: 299_999, since: 0 } } },
      'nothing',
    ],
    [
      'A7: removes a silent voter of three after five minutes',
      { voters: ['A', 'B', 'C'], known: { C: { ago: 300_100, since: 0 } } },
      'A B',
    ],
    [
      'A7: removes a silent voter of four after ten seconds',
      { voters: ['A', 'B', 'C', 'D'], known: { D: { ago: 10_100 } } },
      'A B C',
    ],
    [
      'A7 A10: does not remove a silent voter until a majority replied after its timeout',
      { voters: ['A', 'B', 'C', 'D'], known: { D: { ago: 10_005 } } },
      'nothing',
    ],
    [
      'A7 A8: removes a silent learner while the removal of a silent voter must wait',
      { voters: ['A', 'B', 'C', 'D'], learners: ['L'], known: { D: { ago: 10_005 }, L: { ago: 70_000 } } },
      'A B C D',
    ],
    [
      'A7: keeps a voter of four that has been silent for less than ten seconds',
      { voters: ['A', 'B', 'C', 'D'], known: { D: { ago: 9_999 } } },
      'nothing',
    ],
    [
      'A7: counts the silence of a voter that never replied from when the leader began tracking it',
      { voters: ['A', 'B', 'C', 'D'], known: { D: { ago: Infinity, since: NOW - 9_999 } } },
      'nothing',
    ],
    [
      'A8: keeps a learner that has been silent for less than a minute',
      { voters: ['A'], learners: ['L'], known: { L: { ago: 59_999, matchIndex: 1 } } },
      'nothing',
    ],
    [
      'A8: removes a learner that has been silent for a minute',
      { voters: ['A'], learners: ['L'], known: { L: { ago: 60_000, matchIndex: 1 } } },
      'A',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  const hosting = (
    main: NodeId,
    hosted: readonly NodeId[],
    since = LONG_AGO,
  ): NonNullable<Situation['tabs']>[number] => [main, hosted, since]
  test.each<[string, Situation, string]>([
    [
      'A9: removes one of three voters that share a tab',
      { voters: ['A', 'B', 'C'], tabs: [hosting('A', ['A', 'B', 'C'])] },
      'A C',
    ],
    [
      'A9: removes the second of two voters that share a tab',
      { voters: ['A', 'C'], tabs: [hosting('A', ['A', 'B', 'C'])] },
      'A',
    ],
    [
      'A9: a leader that is an extra node of its tab transfers leadership to the main node',
      { voters: ['A', 'B'], tabs: [hosting('B', ['A', 'B'])] },
      'transfer to B',
    ],
    [
      'A9: removes a learner that is an extra node of its tab',
      { voters: ['A'], learners: ['L'], tabs: [hosting('A', ['A', 'L'])] },
      'A',
    ],
    [
      'A9: a tab whose main node does not vote keeps its first voter',
      { voters: ['A', 'B', 'X', 'Y'], tabs: [['A'], ['B'], hosting('M', ['M', 'X', 'Y'])] },
      'A B X',
    ],
    ['A9: changes nothing when each tab hosts one voter', { voters: ['A', 'B'], tabs: [['A'], ['B']] }, 'nothing'],
    [
      'A9 A10: does not remove a newly seen extra node until a majority has replied since',
      { voters: ['A', 'B', 'C'], tabs: [['A'], hosting('B', ['B', 'C'], 5)] },
      'nothing',
    ],
    [
      'A9: removes an extra node in one tab while the removal in another must wait',
      { voters: five, tabs: [['A'], hosting('B', ['B', 'C'], 5), hosting('D', ['D', 'E'])] },
      'A B C D',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  test.each<[string, Situation, string]>([
    [
      'A10 U1: does not remove a departed voter if the third voter last replied before the farewell',
      { voters: ['A', 'B', 'C'], known: { B: { ago: 200 }, C: { ago: 600 } }, farewells: { B: 100 } },
      'nothing',
    ],
    [
      'A10 U1: does not remove a departed voter on a reply to a message sent at the time of the farewell',
      { voters: ['A', 'B', 'C'], known: { B: { ago: 200 }, C: { ago: 100 } }, farewells: { B: 100 } },
      'nothing',
    ],
    [
      'A10 U1: removes a departed voter on a reply to a message sent after the farewell',
      { voters: ['A', 'B', 'C'], known: { B: { ago: 200 }, C: { ago: 99 } }, farewells: { B: 100 } },
      'A C',
    ],
    [
      'A10 U2: does not promote a second voter whose last reply predates its eligibility',
      { voters: ['A'], learners: ['A2'], known: { A2: { ago: 990, since: NOW - 1_500 } }, shares: true },
      'nothing',
    ],
    [
      'A10 U2: promotes a second voter that replied after being up for a second',
      { voters: ['A'], learners: ['A2'], known: { A2: { ago: 400, since: NOW - 1_500 } }, shares: true },
      'A A2',
    ],
    [
      'A10: counts the new third voter towards the quorum when the second is silent',
      { voters: ['A', 'B'], learners: ['C'], known: { B: { ago: 5_000 } } },
      'A B C',
    ],
    [
      'A10: does not promote a fourth voter unless all three voters reply',
      { voters: ['A', 'B', 'C'], learners: ['D'], known: { C: { ago: 1_500 } } },
      'nothing',
    ],
    [
      'A10: counts the new fifth voter towards the quorum when one of four is silent',
      { voters: ['A', 'B', 'C', 'D'], learners: ['E'], known: { D: { ago: 1_500 } } },
      'A B C D E',
    ],
    [
      'A10: does not admit a tab until a majority has replied since it connected',
      { voters: ['A', 'B', 'C'], tabs: [['A'], ['B'], ['C'], ['D', ['D'], 5]] },
      'nothing',
    ],
    [
      'A10: admits an earlier tab while a newly connected one must wait',
      { voters: ['A', 'B'], tabs: [['A'], ['B'], ['D', ['D'], 5], ['E']] },
      'A B / E',
    ],
    [
      'A10: does not admit a tab when the replies of the other voters are a second old',
      { voters: ['A', 'B', 'C'], known: { B: { ago: 1_000 }, C: { ago: 1_000 } }, tabs: [['A'], ['B'], ['C'], ['D']] },
      'nothing',
    ],
    [
      'A10: does not remove an extra node while too few remaining voters reply',
      { voters: five, known: { B: { ago: 2_000 }, C: { ago: 2_000 } }, tabs: [['A'], hosting('D', ['D', 'E'])] },
      'nothing',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  test.each<[string, Situation, string]>([
    [
      'A11: removes a departed voter before a silent one',
      { voters: ['A', 'B', 'C', 'D'], known: { C: { ago: 20_000 }, D: { ago: 300 } }, farewells: { D: 200 } },
      'A B C',
    ],
    [
      'A11: removes a departed voter before an extra node',
      {
        voters: five,
        tabs: [hosting('A', ['A', 'B']), ['C'], ['D'], ['E']],
        known: { E: { ago: 7_000 } },
        farewells: { E: 6_000 },
      },
      'A B C D',
    ],
    [
      'A11: removes a silent voter before promoting a learner',
      { voters: ['A', 'B', 'C', 'D'], learners: ['E'], known: { D: { ago: 20_000 } } },
      'A B C / E',
    ],
    [
      'A11: removes an extra node before promoting a learner',
      { voters: ['A', 'B', 'C'], learners: ['D'], tabs: [hosting('A', ['A', 'B']), ['C'], ['D']] },
      'A C / D',
    ],
    [
      'A11: promotes a learner before admitting a tab',
      { voters: ['A'], learners: ['B'], tabs: [['A'], ['B'], ['C']] },
      'A B',
    ],
  ])('%s', (_, of, advice) => expect(ask(of)).toBe(advice))

  const promotable: Situation = { voters: ['A'], learners: ['B'] }
  test('A1: does nothing while a configuration change is in flight', () => {
    expect(
      ask(promotable, (node) => ({
        ...node,
        configurations: node.configurations.map((placed) => ({ ...placed, index: 3 })),
      })),
    ).toBe('nothing')
  })
  test('A1: does nothing during a leadership transfer', () => {
    const during = (node: RaftNode): RaftNode =>
      node.role.name === 'leader'
        ? { ...node, role: { ...node.role, transfer: { to: 'B', until: NOW + 9, asked: false } } }
        : node
    expect(ask(promotable, during)).toBe('nothing')
  })
  test('A1: does nothing before the leader has committed an entry in its term', () => {
    expect(ask({ ...promotable, leader: 'A leader t3  1 2 | 3' })).toBe('nothing')
  })
  test('A1: does nothing on a follower', () => {
    expect(ask({ ...promotable, leader: 'A follower t2  1 2 |' })).toBe('nothing')
  })
  test('A1: does nothing for a sole voter with no tabs connected', () => {
    expect(ask({ voters: ['A'], ...alone })).toBe('nothing')
  })
  test('A8: a full cluster removes a disconnected learner to admit a tab', () => {
    const node = situation({ voters: ['A'], learners: ['L'] })
    const tabs = ['A', 'B'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false }))
    const context = { now: NOW + 5_000, tabs, farewells: new Map(), votersMax: 1, level: 1 }
    expect([2, 3].map((membersMax) => autopilot(node, { ...context, membersMax }))).toMatchObject([
      { configuration: { learners: [member('B')] } },
      { configuration: { learners: [member('L'), member('B')] } },
    ])
  })
  test('A2: admits no tab when the cluster is at its member limit', () => {
    const node = situation({ voters: ['A'] })
    const tabs = ['A', 'B'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false }))
    expect(autopilot(node, { now: NOW, tabs, farewells: new Map(), votersMax: 5, membersMax: 1, level: 1 })).toBe(null)
  })
})
