import { describe, expect, test } from 'vitest'
import type { TabReport } from '../../shared/autopilot/member-health.ts'
import { removedNodes } from '../../shared/host/hosted-nodes.ts'
import { AutopilotDriver } from '../../shared/host/autopilot-driver.ts'
import { Routes } from '../../shared/host/routes.ts'
import { newProgress } from '../../shared/raft/election.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { SETTINGS, draw, member } from '../support/cluster.ts'
import { Ticks } from '../../shared/host/ticker.ts'
import { DEFAULT_POLICY, ROOM_POLICY } from '../../shared/host/cluster-policy.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const NOW = 10_000

/** Leader A with followers B and C, or only B, which have answered recently. */
function leader(now = NOW, voters = ['A', 'B', 'C']): RaftNode {
  const node = draw('A leader t2  1 2 |', voters)
  if (node.role.name !== 'leader') throw new Error('A leads')
  const known = { ...newProgress(SETTINGS, 3, 0), matchIndex: 2, state: 'stream', ackedSentAt: now } as const
  return {
    ...node,
    role: {
      ...node.role,
      progress: new Map([
        ['B', { ...known, ackedSentAt: now - 200 }],
        ...(voters.length > 2 ? [['C', known] as const] : []),
      ]),
    },
  }
}

function newDriver(): AutopilotDriver {
  const clock = new MemoryClock()
  return new AutopilotDriver(clock, new Ticks(clock), () => {})
}

/** The autopilot's advice after a farewell from incarnation 2 of B, if `newest` is B's newest known incarnation. */
function advised(newest: number): unknown {
  const routes = new Routes()
  routes.own({ node: 'B', incarnation: newest, nonce: 'n' })
  const driver = newDriver()
  const nodes = [{ node: 'B', incarnation: 2 }]
  driver.handleFarewell(
    { type: 'Farewell', from: 'B', to: 'A', term: 2, nodes, successors: [], append: null },
    routes,
    NOW - 100,
  )
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false }))
  return driver.advise(leader(), () => tabs, { level: 1, policy: DEFAULT_POLICY }, NOW)
}

test('A5: a farewell removes its sender from the configuration, unless a newer incarnation was seen', () => {
  expect(advised(2)).toMatchObject({ type: 'change', configuration: { voters: [{ node: 'A' }, { node: 'C' }] } })
  expect(advised(3)).toBeNull()
})

test('A19: a sole voter promotes its first newcomer in the step of its ack, although the autopilot has just run', () => {
  const driver = newDriver()
  const tabs = ['A', 'B'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false }))
  const advised = (matchIndex: number, now: number) => {
    const node = leader(now, ['A'])
    if (node.role.name !== 'leader') throw new Error('A leads')
    const progress = new Map([['B', { ...newProgress(SETTINGS, 3, NOW), matchIndex, ackedSentAt: NOW }]])
    const configurations = [{ index: 1, configuration: { voters: [member('A')], learners: [member('B')] } }]
    return driver.advise(
      { ...node, configurations, role: { ...node.role, progress } },
      () => tabs,
      { level: 1, policy: DEFAULT_POLICY },
      now,
    )
  }
  expect(advised(0, NOW)).toBeNull()
  expect(advised(2, NOW + 1)).toMatchObject({ configuration: { voters: [{ node: 'A' }, { node: 'B' }] } })
})

test('L12: a lagging leader attempts a transfer at most once in thirty seconds, whether or not it succeeds', () => {
  const driver = newDriver()
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: id === 'A' }))
  const now = leader()
  const advised = [0, 100, 900, 1_000].map(
    (later) => driver.advise(now, () => tabs, { level: 1, policy: DEFAULT_POLICY }, NOW + later)?.type,
  )
  expect(advised).toEqual(['transfer', undefined, undefined, undefined])
  const fresh = driver.advise(leader(NOW + 30_000), () => tabs, { level: 1, policy: DEFAULT_POLICY }, NOW + 30_000)
  expect(fresh).toEqual({ type: 'transfer', to: 'B' })
})

test('L11: a lagging leader transfers leadership only ten seconds after it admitted a member, unless a newer build should lead', () => {
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: id === 'A' }))
  const advised = (later: number, policy = DEFAULT_POLICY) => {
    const node = leader(NOW + later)
    if (node.role.name !== 'leader') throw new Error('A leads')
    const progress = new Map(node.role.progress).set('C', { ...node.role.progress.get('C')!, since: NOW })
    const levels = { min: 1, max: 2 }
    const voters = [member('A'), member('B'), { ...member('C'), levels }]
    const configurations = [{ index: 0, configuration: { voters, learners: [] } }]
    const reports = tabs.map((tab, k) => ({ ...tab, main: voters[k]! }))
    const admitted = { ...node, configurations, role: { ...node.role, progress } }
    return newDriver().advise(admitted, () => reports, { level: 1, policy }, NOW + later)?.type
  }
  expect([0, 9_900, 10_000].map((later) => advised(later))).toEqual([undefined, undefined, 'transfer'])
  expect(advised(0, ROOM_POLICY)).toBe('transfer')
})

describe('O4a: the leader of a room with several versions of its app', () => {
  /** `versions` are those in the configuration, by node. `reports` overrides what the tabs say. */
  function advised(
    versions: Record<string, number>,
    reports: Record<string, Partial<TabReport> | null> = {},
    { driver = newDriver(), now = NOW, policy = ROOM_POLICY } = {},
  ) {
    const voters = Object.entries(versions).map(([id, max]) => member(id, { levels: { min: 1, max } }))
    const tabs = voters
      .filter(({ node }) => reports[node] !== null)
      .map((main) => ({ main, hosted: [main.node], since: 0, late: false, ...reports[main.node] }))
    const configurations = [{ index: 1, configuration: { voters, learners: [] } }]
    return driver.advise(
      { ...leader(now, Object.keys(versions)), configurations },
      () => tabs,
      { level: 1, policy },
      now,
    )
  }
  const TO_B = { type: 'transfer', to: 'B' }

  test('hands over to a newer voter whose timers are late, unlike the leader of a list', () => {
    expect(advised({ A: 1, B: 2, C: 1 }, { B: { late: true } })).toEqual(TO_B)
    expect(advised({ A: 1, B: 2, C: 1 }, { B: { late: true } }, { policy: DEFAULT_POLICY })).toBeNull()
  })

  test('retries a transfer to a newer voter after one second', () => {
    const driver = newDriver()
    const advice = [0, 900, 1_000].map((later) => advised({ A: 1, B: 2 }, {}, { driver, now: NOW + later }))
    expect(advice).toEqual([TO_B, null, TO_B])
  })

  test('hands over to a newer voter if the newest one is not connected', () => {
    expect(advised({ A: 1, B: 2, C: 3 }, { C: null })).toEqual(TO_B)
  })

  test('does not hand over to an older voter before the level has risen, even if its own tab is hidden', () => {
    const reports = { A: { seen: false }, B: { seen: true } }
    expect([advised({ A: 2, B: 1 }, reports), advised({ A: 2, B: 2 }, reports)]).toEqual([null, TO_B])
  })
})

test('A17: a leadership transfer to a keeper is retried after one second', () => {
  const driver = newDriver()
  const tabs = ['A', 'B', 'C'].map((id) => ({
    main: member(id),
    hosted: [id],
    since: 0,
    late: false,
    seen: true,
    isKeeper: id === 'B',
  }))
  const advised = (later: number) =>
    driver.advise(leader(NOW + later), () => tabs, { level: 1, policy: DEFAULT_POLICY }, NOW + later)
  expect([0, 900, 1_000].map((later) => advised(later)?.type)).toEqual(['transfer', undefined, 'transfer'])
})

test('L13: leadership moves to the tab that edited last once edits have paused for two seconds', () => {
  const driver = newDriver()
  const seen = ['A', 'B'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false, seen: true }))
  const advised = (later: number) =>
    driver.advise(
      leader(NOW + later, ['A', 'B']),
      () => seen,
      { level: 1, policy: DEFAULT_POLICY, editedBy: 'B' },
      NOW + later,
    )
  expect([0, 1_900, 2_000].map((later) => advised(later)?.type)).toEqual([undefined, undefined, 'transfer'])
})

describe('L13b: the transfer of a hidden leader', () => {
  const tab = (id: string, more: Partial<TabReport> = {}): TabReport => {
    return { main: member(id), hosted: [id], since: 0, seenSince: 0, late: false, seen: id === 'B', ...more }
  }
  const delayOf = (tabs: TabReport[], driver = newDriver(), policy = DEFAULT_POLICY) =>
    [0, 250, 300].find((later) => {
      const node = leader(NOW + later, ['A', 'B'])
      const configuration = { voters: [member('A'), member('B')], learners: tabs.slice(2).map(({ main }) => main) }
      const withLearners = { ...node, configurations: [{ index: 1, configuration }] }
      return driver.advise(withLearners, () => tabs, { level: 1, policy }, NOW + later)?.type === 'transfer'
    })

  test.each([false, true])('begins 300 ms after its tab was hidden (late timers: %s)', (late) => {
    expect(delayOf([tab('A', { seenSince: NOW, late }), tab('B')])).toBe(300)
  })

  test('begins 300 ms after another tab of its browser was hidden, because their window may be closing', () => {
    const sibling = tab('C', { main: member('C', { machine: member('A').machine }), seenSince: NOW })
    expect(delayOf([tab('A'), tab('B'), sibling])).toBe(300)
  })

  test('begins 300 ms after the farewell of another tab, because their window may be closing', () => {
    const driver = newDriver()
    const nodes = [{ node: 'C', incarnation: 1 }]
    const farewell = { type: 'Farewell', from: 'C', to: 'A', term: 2, nodes, successors: [], append: null } as const
    driver.handleFarewell(farewell, new Routes(), NOW)
    expect(delayOf([tab('A'), tab('B')], driver)).toBe(300)
  })

  test("begins at once when the other machine's tab is shown", () => {
    expect(delayOf([tab('A'), tab('B', { seenSince: NOW })])).toBe(0)
  })

  test('begins at once in a Node program, which waits for its successor before it stops', () => {
    expect(delayOf([tab('A', { seenSince: NOW, isLeaving: true }), tab('B')], newDriver(), ROOM_POLICY)).toBe(0)
  })
})

test('K2: a new main node whose log does not contain its own admission yet does not count as removed', () => {
  const newcomer = draw('D follower t2  1 1 |', ['A', 'B', 'C'])
  expect(removedNodes(newcomer, 'D', ['D'])).toEqual([])
  expect(removedNodes(newcomer, 'E', ['E', 'D']), 'a node beside the main one').toEqual(['D'])
})

test.each([
  [3, true],
  [12, false],
])('L11 E31: with %i members, whether a timer lag of 100 ms counts as late is %s', async (members, isLate) => {
  const clock = new MemoryClock()
  const driver = new AutopilotDriver(clock, new Ticks(clock), () => {})
  const node = draw('A follower t2  1 2 |', Array.from('ABCDEFGHIJKL').slice(0, members))
  driver.advise(node, () => [], { level: 1, policy: DEFAULT_POLICY }, 0)
  for (let k = 0; k < 12; k++) {
    clock.jump(250 + 100)
    await clock.pass(0)
  }
  expect(driver.isLate).toBe(isLate)
})
