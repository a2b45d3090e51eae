/** Leadership transfer away from a tab whose timers run late. */
import { expect, test } from 'vitest'
import { handOver } from '../../shared/autopilot/autopilot.ts'
import { newProgress } from '../../shared/raft/election.ts'
import type { Progress, RaftNode } from '../../shared/raft/node.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { SETTINGS, draw, member } from '../support/cluster.ts'

const NOW = 100_000

interface Fixture {
  readonly line?: string
  /** The nodes whose tabs have late timers. */
  readonly late?: readonly NodeId[]
  /** Overrides per follower. By default a follower has just replied, is caught up, and has a 10 ms round trip. */
  readonly known?: Readonly<Record<NodeId, Partial<Progress>>>
  /** Which nodes share a tab. By default, each has its own. */
  readonly tabs?: readonly (readonly NodeId[])[]
  readonly farewells?: Readonly<Record<NodeId, number>>
  readonly level?: number
}

/** The transfer target chosen by leader A among voters B and C, or null. */
function transferTarget({
  line = 'A leader t2  1 2 |',
  late = ['A'],
  known = {},
  tabs = [['A'], ['B'], ['C']],
  farewells = {},
  level = 1,
}: Fixture) {
  const node = draw(line, ['A', 'B', 'C'])
  const progress = new Map(
    ['B', 'C'].map((id): [NodeId, Progress] => {
      const measured = { roundTrip: 10, variation: 1, loss: 0 }
      return [
        id,
        {
          ...newProgress(SETTINGS, 3, 0),
          matchIndex: 2,
          state: 'stream',
          ackedSentAt: NOW - 10,
          measured,
          ...known[id],
        },
      ]
    }),
  )
  const leader: RaftNode = node.role.name === 'leader' ? { ...node, role: { ...node.role, progress } } : node
  const seen = tabs.map((hosted) => ({
    main: member(hosted[0]!),
    hosted,
    since: 0,
    late: hosted.some((id) => late.includes(id)),
  }))
  const farewellTimes = new Map(Object.entries(farewells))
  const advice = handOver(leader, {
    now: NOW,
    tabs: seen,
    farewells: farewellTimes,
    votersMax: 5,
    membersMax: 64,
    level,
  })
  return advice?.type === 'transfer' ? advice.to : null
}

const far = { measured: { roundTrip: 50, variation: 1, loss: 0 } }

test.each<[string, Fixture, NodeId | null]>([
  ['L11: a leader with lagging timers transfers to the nearest voter, C', { known: { B: far } }, 'C'],
  ['L11: a leader with lagging timers transfers to the nearest voter, B', { known: { C: far } }, 'B'],
  [
    'L11: a leader with lagging timers ranks a voter without a measured round trip last',
    { known: { B: { measured: null }, C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers transfers to an unmeasured voter if no other is eligible',
    { known: { B: { measured: null } }, late: ['A', 'C'] },
    'B',
  ],
  ['L11: a leader whose timers are on time does not transfer', { late: [] }, null],
  [
    'L11: a leader with lagging timers skips a voter that is missing committed entries',
    { known: { B: { matchIndex: 1 }, C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers skips a silent voter',
    { known: { B: { ackedSentAt: NOW - 1_000 }, C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers skips a voter that sent a farewell',
    { farewells: { B: NOW - 5 }, known: { C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers does not transfer to a voter whose build is too old for the list',
    { level: 2 },
    null,
  ],
  [
    'L11: a leader with lagging timers skips a voter whose tab is not connected and so may be late',
    { tabs: [['A'], ['C']], known: { C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers skips another node of its own tab',
    { tabs: [['A', 'B'], ['C']], known: { C: far } },
    'C',
  ],
  [
    'L11: a leader with lagging timers does not transfer before it has committed in its term',
    { line: 'A leader t3  1 2 |' },
    null,
  ],
  ['L11: a late follower does not start a transfer', { line: 'A follower t2  1 2 |' }, null],
  ['L12: a leader with lagging timers skips a voter that is late too', { late: ['A', 'B'], known: { C: far } }, 'C'],
  ['L12: a leader with lagging timers stays when all voters are late', { late: ['A', 'B', 'C'] }, null],
])('%s', (_, fixture, to) => expect(transferTarget(fixture)).toBe(to))
