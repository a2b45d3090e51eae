import { describe, expect, test } from 'vitest'
import type { Host } from '../../shared/host/host.ts'
import { neededBy } from '../../shared/supervisor/orphans.ts'
import {
  AdoptionTimer,
  candidates,
  isAllHere,
  nodesToAdopt,
  type AdoptionInput,
} from '../../shared/supervisor/adoption.ts'
import { draw, member } from '../support/cluster.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { NodeRecord } from '../../shared/supervisor/ports.ts'
import type { Configuration } from '../../shared/raft/types.ts'

const stored = (node: string, lastTerm: number, lastIndex: number): NodeRecord => ({
  node,
  room: 'r',
  lastTerm,
  lastIndex,
  incarnation: 1,
  retired: false,
})
const voters = (...nodes: string[]): Configuration => ({
  voters: nodes.map((node) => ({
    node,
    machine: node.startsWith('far') ? 'far' : 'here',
    levels: { min: 1, max: 1 },
    votes: true,
  })),
  learners: [],
})
const adopt = (fixture: Partial<AdoptionInput>): readonly string[] =>
  nodesToAdopt({
    configuration: voters(),
    hosted: [],
    linked: [],
    held: new Set(),
    votersByAny: [],
    membersByAny: [],
    newest: null,
    isUrgent: false,
    trustsHeld: true,
    stored: [],
    ...fixture,
  })

describe('K1: choosing an orphan', () => {
  test('prefers the node hosted before a reload, then the one with the newest log', () => {
    const records = [stored('old', 3, 9), stored('long', 4, 20), stored('new', 5, 2)]
    expect(candidates(records, null).map(({ node }) => node)).toEqual(['new', 'long', 'old'])
    expect(candidates(records, 'old').map(({ node }) => node)).toEqual(['old', 'new', 'long'])
    expect(candidates(records, 'gone').map(({ node }) => node)).toEqual(['new', 'long', 'old'])
  })
})

describe('K2: adopting further orphans', () => {
  const all = [stored('a', 1, 1), stored('b', 2, 5), stored('c', 2, 7)]

  test('adopts as many free voters as a majority needs, newest log first', () => {
    expect(adopt({ configuration: voters('a', 'b', 'c'), hosted: ['a'], stored: all })).toEqual(['c'])
    expect(adopt({ configuration: voters('a', 'b', 'c', 'd', 'e'), hosted: ['a'], stored: all })).toEqual(['c', 'b'])
  })

  test('adopts nothing while held locks or connected tabs provide a majority', () => {
    expect(
      adopt({ configuration: voters('a', 'b', 'c'), hosted: ['a'], held: new Set([nodeLock('b')]), stored: all }),
    ).toEqual([])
    expect(adopt({ configuration: voters('a', 'b', 'far'), hosted: ['a'], linked: ['far'], stored: all })).toEqual([])
    const seven = ['a', 'b', 'c', 'far1', 'far2', 'far3', 'far4']
    expect(adopt({ configuration: voters(...seven), hosted: ['a'], linked: seven.slice(3), stored: all })).toEqual([])
  })

  test('adopts free voters once a held lock is attributed to a frozen tab', () => {
    const frozen = { configuration: voters('a', 'b', 'c'), hosted: ['a'], held: new Set([nodeLock('b')]), stored: all }
    expect(adopt(frozen)).toEqual([])
    expect(adopt({ ...frozen, trustsHeld: false })).toEqual(['c'])
  })

  test('adopts nothing if the free voters would not complete a majority', () => {
    expect(adopt({ configuration: voters('a', 'far1', 'far2'), hosted: ['a'], stored: all })).toEqual([])
  })

  test('never adopts a non-voter whose lock another tab holds', () => {
    expect(
      adopt({ configuration: voters('a', 'b', 'far'), hosted: ['a'], held: new Set([nodeLock('c')]), stored: all }),
    ).toEqual(['b'])
  })

  test('a tab without a configuration adopts the free node with the newest non-empty log', () => {
    const held = new Set([nodeLock('c')])
    expect(adopt({ hosted: ['z'], stored: [stored('z', 0, 0), ...all] })).toEqual(['c'])
    expect(adopt({ hosted: ['z'], stored: [stored('z', 0, 0), ...all], held })).toEqual(['b'])
    expect(adopt({ hosted: [], stored: [stored('y', 0, 0)] })).toEqual([])
  })

  test('after a long leaderless period, adopts a stored voter even if that does not complete a majority (simulator, seed 1569)', () => {
    const fixture = {
      configuration: voters('b', 'far1', 'far2'),
      votersByAny: ['b', 'far1', 'far2'],
      hosted: ['a'],
      stored: all,
    }
    expect(adopt(fixture)).toEqual([])
    expect(adopt({ ...fixture, isUrgent: true })).toEqual(['b'])
  })

  test('after a long leaderless period, adopts a node with a newer log despite an apparent majority (simulator, seed 1349)', () => {
    const fixture = {
      configuration: voters('a', 'far'),
      hosted: ['a'],
      linked: ['far'],
      newest: { lastTerm: 2, lastIndex: 6 },
      stored: all,
    }
    expect(adopt(fixture)).toEqual([])
    expect(adopt({ ...fixture, isUrgent: true })).toEqual(['c'])
    expect(adopt({ ...fixture, isUrgent: true, newest: { lastTerm: 2, lastIndex: 7 } })).toEqual([])
  })

  test('after a long leaderless period, adopts a voter of any hosted log, even one that the newest log has removed (simulator, seed 2049)', () => {
    const fixture = {
      configuration: voters('c'),
      votersByAny: ['c', 'a', 'c'],
      hosted: ['b', 'c'],
      newest: { lastTerm: 2, lastIndex: 9 },
      stored: all,
    }
    expect(adopt(fixture)).toEqual([])
    expect(adopt({ ...fixture, isUrgent: true })).toEqual(['a'])
  })

  test('after a long leaderless period, adopts a learner of any hosted log, however old its recorded position (simulator, seed 3155)', () => {
    const fixture = {
      configuration: voters('far'),
      hosted: ['b'],
      linked: ['far'],
      newest: { lastTerm: 2, lastIndex: 9 },
      stored: all,
    }
    expect(adopt({ ...fixture, isUrgent: true })).toEqual([])
    expect(adopt({ ...fixture, membersByAny: ['far', 'a', 'b'] })).toEqual([])
    expect(adopt({ ...fixture, membersByAny: ['far', 'a', 'b'], isUrgent: true })).toEqual(['a'])
  })

  test('isAllHere is true only if there are voters and all belong to this machine', () => {
    expect(isAllHere(voters('a', 'b'), 'here')).toBe(true)
    expect(isAllHere(voters('a', 'far'), 'here')).toBe(false)
    expect(isAllHere(voters(), 'here')).toBe(false)
  })
})

test('a node that an uncommitted change removes counts as a voter, because it may still be needed', () => {
  const node = draw('B follower t2  1 2 |', ['A', 'B'])
  const changed = {
    ...node,
    configurations: [...node.configurations, { index: 2, configuration: { voters: [member('B')], learners: [] } }],
  }
  const needed = neededBy({ hosted: [changed], routes: { tabOf: () => null } } as unknown as Host, new AdoptionTimer())
  expect(needed.configuration.voters.map(({ node: voter }) => voter)).toEqual(['B'])
  expect(needed.votersByAny).toContain('A')
})
