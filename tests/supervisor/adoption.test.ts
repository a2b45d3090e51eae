import { describe, expect, test } from 'vitest'
import type { Host } from '../../shared/host/host.ts'
import { neededBy } from '../../shared/supervisor/orphans.ts'
import { AdoptionTimer, candidates, isAllHere, nodesToAdopt, type AdoptionScene } from '../../shared/supervisor/adoption.ts'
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
  voters: nodes.map((node) => ({ node, machine: node.startsWith('far') ? 'far' : 'here', levels: { min: 1, max: 1 }, votes: true })),
  learners: [],
})
const adopt = (fixture: Partial<AdoptionScene>): readonly string[] =>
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

describe('K1: which orphan a tab takes', () => {
  test('the one it hosted before a reload, else the one with the newest log', () => {
    const records = [stored('old', 3, 9), stored('long', 4, 20), stored('new', 5, 2)]
    expect(candidates(records, null).map(({ node }) => node)).toEqual(['new', 'long', 'old'])
    expect(candidates(records, 'old').map(({ node }) => node)).toEqual(['old', 'new', 'long'])
    expect(candidates(records, 'gone').map(({ node }) => node)).toEqual(['new', 'long', 'old'])
  })
})

describe('K2: further orphans are taken only where a majority needs them', () => {
  const all = [stored('a', 1, 1), stored('b', 2, 5), stored('c', 2, 7)]

  test('close all tabs and open one: as many as a majority needs, newest log first', () => {
    expect(adopt({ configuration: voters('a', 'b', 'c'), hosted: ['a'], stored: all })).toEqual(['c'])
    expect(adopt({ configuration: voters('a', 'b', 'c', 'd', 'e'), hosted: ['a'], stored: all })).toEqual(['c', 'b'])
  })

  test('none while held locks or live links provide a majority', () => {
    expect(adopt({ configuration: voters('a', 'b', 'c'), hosted: ['a'], held: new Set([nodeLock('b')]), stored: all })).toEqual([])
    expect(adopt({ configuration: voters('a', 'b', 'far'), hosted: ['a'], linked: ['far'], stored: all })).toEqual([])
    const seven = ['a', 'b', 'c', 'far1', 'far2', 'far3', 'far4']
    expect(adopt({ configuration: voters(...seven), hosted: ['a'], linked: seven.slice(3), stored: all })).toEqual([])
  })

  test('a lock that is held for long without a link is a frozen tab: then those that are free are taken', () => {
    const frozen = { configuration: voters('a', 'b', 'c'), hosted: ['a'], held: new Set([nodeLock('b')]), stored: all }
    expect(adopt(frozen)).toEqual([])
    expect(adopt({ ...frozen, trustsHeld: false })).toEqual(['c'])
  })

  test('none where all that are free here would not make a majority', () => {
    expect(adopt({ configuration: voters('a', 'far1', 'far2'), hosted: ['a'], stored: all })).toEqual([])
  })

  test('no node that another tab holds the lock of, or that is no voter', () => {
    expect(adopt({ configuration: voters('a', 'b', 'far'), hosted: ['a'], held: new Set([nodeLock('c')]), stored: all })).toEqual(['b'])
  })

  test('a tab that knows no configuration yet takes what knows more: the newest log that is free and not empty', () => {
    const held = new Set([nodeLock('c')])
    expect(adopt({ hosted: ['z'], stored: [stored('z', 0, 0), ...all] })).toEqual(['c'])
    expect(adopt({ hosted: ['z'], stored: [stored('z', 0, 0), ...all], held })).toEqual(['b'])
    expect(adopt({ hosted: [], stored: [stored('y', 0, 0)] })).toEqual([])
  })

  test('without a leader for long each browser gives the voters it has, one at a time (simulator, seed 1569)', () => {
    const fixture = { configuration: voters('b', 'far1', 'far2'), votersByAny: ['b', 'far1', 'far2'], hosted: ['a'], stored: all }
    expect(adopt(fixture)).toEqual([])
    expect(adopt({ ...fixture, isUrgent: true })).toEqual(['b'])
  })

  test('then a majority by an old configuration does not count, since others may know a newer one (simulator, seed 1349)', () => {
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

  test('then a voter by any log here is needed, though the newest has removed it (simulator, seed 2049)', () => {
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

  test('then a learner by any log here may vote by now, however old what is remembered of its log (simulator, seed 3155)', () => {
    const fixture = { configuration: voters('far'), hosted: ['b'], linked: ['far'], newest: { lastTerm: 2, lastIndex: 9 }, stored: all }
    expect(adopt({ ...fixture, isUrgent: true })).toEqual([])
    expect(adopt({ ...fixture, membersByAny: ['far', 'a', 'b'] })).toEqual([])
    expect(adopt({ ...fixture, membersByAny: ['far', 'a', 'b'], isUrgent: true })).toEqual(['a'])
  })

  test('no voter is missing if all of them are of this machine', () => {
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
