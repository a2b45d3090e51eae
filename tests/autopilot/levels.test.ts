/** How the autopilot records the levels that members support, and uses them for promotion. */
import { describe, expect, test } from 'vitest'
import { autopilot } from '../../shared/autopilot/autopilot.ts'
import type { AutopilotAction, TabReport } from '../../shared/autopilot/member-health.ts'
import { newProgress } from '../../shared/raft/election.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { SETTINGS, draw, member } from '../support/cluster.ts'

const NOW = 1_000_000

interface Fixture {
  /** Each member's maximum level in the configuration. A and B vote, L is a learner. */
  readonly records?: Readonly<Record<NodeId, number>>
  /**
   * For each tab: the hosted nodes, the newest level of its build, since when it has been connected, and the oldest
   * level.
   */
  readonly tabs?: readonly (readonly [hosted: readonly NodeId[], max: number, since?: number, min?: number])[]
  readonly level?: number
  /** A is an encrypted keeper. */
  readonly votesAlone?: boolean
  readonly silent?: readonly NodeId[]
}

function decide({
  records = {},
  tabs = [],
  level = 1,
  silent = [],
  votesAlone = false,
}: Fixture): AutopilotAction | null {
  const node = draw('A leader t2  1 2 |', ['A', 'B'])
  if (node.role.name !== 'leader') throw new Error('A leads')
  const of = (id: NodeId, max: number, min = 1) => member(id, { levels: { min, max } })
  const progress = new Map(
    ['B', 'L'].map((id) => {
      const known = { ...newProgress(SETTINGS, 3, 0), matchIndex: 2, nextIndex: 3, state: 'stream' } as const
      return [id, { ...known, ackedSentAt: NOW - (silent.includes(id) ? 5_000 : 10) }] as const
    }),
  )
  const configuration = {
    voters: ['A', 'B'].map((id) => of(id, records[id] ?? 1)),
    learners: [of('L', records['L'] ?? 1)],
  }
  const seen = tabs.map(([hosted, max, since = 0, min]): TabReport => ({
    main: of(hosted[0]!, max, min),
    hosted,
    since,
    late: false,
    isKeeper: votesAlone && hosted[0] === 'A',
  }))
  const leader = { ...node, configurations: [{ index: 1, configuration }], role: { ...node.role, progress } }
  return autopilot(leader, {
    now: NOW,
    tabs: seen,
    farewells: new Map(),
    votersMax: 5,
    membersMax: 64,
    level,
    votesAlone,
  })
}

/** `A1 B2 / L1`: the voters and learners after the change, with the newest level of each. */
function formatAction(advice: AutopilotAction | null): string {
  if (advice?.type !== 'change') return 'nothing'
  const { voters, learners } = advice.configuration
  const names = (members: typeof voters): string => members.map(({ node, levels }) => `${node}${levels.max}`).join(' ')
  return learners.length === 0 ? names(voters) : `${names(voters)} / ${names(learners)}`
}

describe('levels of members', () => {
  const own = [['A'], 1] as const
  test.each<[string, Fixture, string]>([
    ['A12: records the levels of a tab that reloaded with a newer build', { tabs: [own, [['B'], 2]] }, 'A1 B2 / L1'],
    [
      'A12: records the levels of a tab that reloaded with an older build',
      { records: { B: 2 }, tabs: [own, [['B'], 1]] },
      'A1 B1 / L1',
    ],
    ["A12: records a change in the leader's own levels", { tabs: [[['A'], 2]] }, 'A2 B1 / L1'],
    [
      'A12: an encrypted keeper records the levels of a newer holder',
      { votesAlone: true, tabs: [[['A'], 2]] },
      'A2 B1 / L1',
    ],
    [
      'A12: an encrypted keeper records the levels of an older holder',
      { votesAlone: true, records: { A: 2 }, tabs: [own] },
      'A1 B1 / L1',
    ],
    [
      'A12: records new levels for a node that is not the main node of its tab',
      { tabs: [own, [['X', 'B'], 2]] },
      'A1 B2 / L1',
    ],
    ['A12: records the new levels of a learner before promoting it', { tabs: [own, [['L'], 2]] }, 'A1 B1 / L2'],
    [
      'A12: uses the levels of the newer of two tabs hosting a node when it is listed first',
      { records: { B: 2 }, tabs: [own, [['B'], 2, 900], [['B'], 1, 100]] },
      'nothing',
    ],
    [
      'A12: uses the levels of the newer of two tabs hosting a node when it is listed last',
      { records: { B: 2 }, tabs: [own, [['B'], 1, 100], [['B'], 2, 900]] },
      'nothing',
    ],
    [
      'A12: records a change of only the minimum level',
      { records: { B: 2 }, tabs: [own, [['B'], 2, 0, 2]] },
      'A1 B2 / L1',
    ],
    [
      'A12 A10: records the levels of one member while the change for another must wait',
      { tabs: [own, [['B'], 2, NOW - 5], [['L'], 2]] },
      'A1 B1 / L2',
    ],
    [
      'A12: keeps the recorded levels of a member whose tab is not connected',
      { records: { B: 2 }, tabs: [own] },
      'nothing',
    ],
    [
      'A12 A10: does not record new levels while no majority replies',
      { tabs: [own, [['B'], 2]], silent: ['B'] },
      'nothing',
    ],
    [
      'A13: promotes a learner that supports the current level',
      { records: { L: 2 }, tabs: [own, [['L'], 2]], level: 2 },
      'A1 B1 L2',
    ],
    [
      'A13: does not promote a learner that does not support the current level',
      { tabs: [own, [['L'], 1]], level: 2 },
      'nothing',
    ],
  ])('%s', (_, fixture, advice) => {
    expect(formatAction(decide(fixture))).toBe(advice)
  })
})
