import { expect, test } from 'vitest'
import { unneeded } from '../../shared/host/hosted-nodes.ts'
import { AutopilotDriver } from '../../shared/host/autopilot-driver.ts'
import { Routes } from '../../shared/host/routes.ts'
import { newProgress } from '../../shared/raft/election.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { SETTINGS, draw, member } from '../support/cluster.ts'
import { Ticks } from '../../shared/host/ticker.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const NOW = 10_000

/** A leads B and C, which have both just answered, or only B. */
function leader(now = NOW, voters = ['A', 'B', 'C']): RaftNode {
  const node = draw('A leader t2  1 2 |', voters)
  if (node.role.name !== 'leader') throw new Error('A leads')
  const known = { ...newProgress(SETTINGS, 3, 0), matchIndex: 2, state: 'stream', ackedSentAt: now } as const
  return {
    ...node,
    role: {
      ...node.role,
      progress: new Map([['B', { ...known, ackedSentAt: now - 200 }], ...(voters.length > 2 ? [['C', known] as const] : [])]),
    },
  }
}

function pilotOf(): AutopilotDriver {
  const clock = new MemoryClock()
  return new AutopilotDriver(clock, new Ticks(clock), () => {})
}

/** The advice after the second start of B has said farewell, if `newest` is the newest known start. */
function advised(newest: number): unknown {
  const routes = new Routes()
  routes.own({ node: 'B', incarnation: newest, nonce: 'n' })
  const pilot = pilotOf()
  const nodes = [{ node: 'B', incarnation: 2 }]
  pilot.hearFarewell({ type: 'Farewell', from: 'B', to: 'A', term: 2, nodes, successors: [], append: null }, routes, NOW - 100)
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false }))
  return pilot.advise(leader(), () => tabs, { level: 1 }, NOW)
}

test('A5: a farewell removes its sender, unless a newer start of it was seen', () => {
  expect(advised(2)).toMatchObject({ type: 'change', configuration: { voters: [{ node: 'A' }, { node: 'C' }] } })
  expect(advised(3)).toBeNull()
})

test('L12: a late leader hands over once in thirty seconds, whether or not that succeeds', () => {
  const pilot = pilotOf()
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: id === 'A' }))
  const now = leader()
  const advised = [0, 100, 900, 1_000].map((later) => pilot.advise(now, () => tabs, { level: 1 }, NOW + later)?.type)
  expect(advised).toEqual(['transfer', undefined, undefined, undefined])
  const fresh = pilot.advise(leader(NOW + 30_000), () => tabs, { level: 1 }, NOW + 30_000)
  expect(fresh).toEqual({ type: 'transfer', to: 'B' })
})

test('A17: a keeper that is started again soon leads again soon', () => {
  const pilot = pilotOf()
  const tabs = ['A', 'B', 'C'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false, seen: true, isKeeper: id === 'B' }))
  const advised = (later: number) => pilot.advise(leader(NOW + later), () => tabs, { level: 1 }, NOW + later)
  expect([0, 900, 1_000].map((later) => advised(later)?.type)).toEqual(['transfer', undefined, 'transfer'])
})

test('L13: the tab that edited last leads once edits have paused for two seconds', () => {
  const pilot = pilotOf()
  const seen = ['A', 'B'].map((id) => ({ main: member(id), hosted: [id], since: 0, late: false, seen: true }))
  const advised = (later: number) => pilot.advise(leader(NOW + later, ['A', 'B']), () => seen, { level: 1, editedBy: 'B' }, NOW + later)
  expect([0, 1_900, 2_000].map((later) => advised(later)?.type)).toEqual([undefined, undefined, 'transfer'])
})

test('K2: a newcomer whose log has not come to its own admission yet is not taken for removed', () => {
  const newcomer = draw('D follower t2  1 1 |', ['A', 'B', 'C'])
  expect(unneeded(newcomer, 'D', ['D'])).toEqual([])
  expect(unneeded(newcomer, 'E', ['E', 'D']), 'a node beside the main one').toEqual(['D'])
})

test.each([
  [3, true],
  [12, false],
])('L11 E31: among %i members, a tab whose timers are 100 ms late counts as late: %s', async (members, isLate) => {
  const clock = new MemoryClock()
  const pilot = new AutopilotDriver(clock, new Ticks(clock), () => {})
  const node = draw('A follower t2  1 2 |', Array.from('ABCDEFGHIJKL').slice(0, members))
  pilot.advise(node, () => [], { level: 1 }, 0)
  for (let k = 0; k < 12; k++) {
    clock.jump(250 + 100)
    await clock.pass(0)
  }
  expect(pilot.isLate).toBe(isLate)
})
