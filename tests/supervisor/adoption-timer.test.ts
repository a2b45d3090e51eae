/** How long a tab waits before it looks for orphans, and when this is urgent. */
import { expect, test } from 'vitest'
import type { Host } from '../../shared/host/host.ts'
import { adoptionDelay, AdoptionTimer } from '../../shared/supervisor/adoption.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { draw, member } from '../support/cluster.ts'

const ALONE = { majority: false, leader: null }

interface Tab {
  /** The machines of the voters, according to the tab's node. Null without a node. */
  readonly voting: readonly string[] | null
  /** The nodes hosted by each connected tab. */
  readonly peers?: readonly (readonly NodeId[])[]
}

/** A tab on machine `here`. */
function hostOf({ voting, peers = [] }: Tab): Host {
  const voters = (voting ?? []).map((machine, k) => member(`n${k}`, { machine }))
  const main = {
    ...draw('A follower t1 |', ['A']),
    configurations: [{ index: 1, configuration: { voters, learners: [] } }],
  }
  const routes = { peers: peers.map((hosted) => ({ hello: { hosted } })) }
  return { main: voting === null ? null : main, options: { machine: 'here' }, routes } as unknown as Host
}

test('K2: a tab without a majority searches for orphans after its delay, but not while a closed tab may be reloading', () => {
  const timer = new AdoptionTimer()
  expect(timer.isDue(0, ALONE, 500, Infinity)).toBe(false)
  expect(timer.isDue(600, ALONE, 500, 100)).toBe(false)
  expect(timer.isDue(1_000, ALONE, 500, 500)).toBe(true)
  expect(timer.isDue(1_400, ALONE, 500, 900)).toBe(false)
  expect(timer.isDue(1_500, ALONE, 500, 1_000)).toBe(true)
})

test('K2: adoption becomes urgent after three leaderless seconds, even with an apparent majority', () => {
  const timer = new AdoptionTimer()
  const has = { majority: true, leader: null }
  expect(timer.isUrgent).toBe(false)
  expect(timer.isDue(0, has, 500, Infinity)).toBe(false)
  expect(timer.isDue(2_900, has, 500, Infinity)).toBe(false)
  expect(timer.isUrgent).toBe(false)
  timer.isDue(3_000, has, 500, Infinity)
  expect(timer.isUrgent).toBe(true)
  expect(timer.isDue(3_500, has, 500, Infinity)).toBe(true)
  timer.isDue(3_600, { majority: true, leader: 'n1' }, 500, Infinity)
  expect(timer.isUrgent).toBe(false)
  for (const now of [3_700, 6_600]) timer.isDue(now, has, 500, Infinity)
  expect(timer.isUrgent).toBe(false)
})

test('K2: held locks of unconnected tabs are no longer trusted after eight attempts', () => {
  const timer = new AdoptionTimer()
  for (let attempt = 0; attempt < 8; attempt++) {
    expect(timer.trustsHeld).toBe(true)
    timer.isDue(attempt * 1_000, ALONE, 500, Infinity)
    expect(timer.isDue(attempt * 1_000 + 600, ALONE, 500, Infinity)).toBe(true)
  }
  expect(timer.trustsHeld).toBe(false)
  timer.isDue(9_000, { majority: true, leader: 'n1' }, 500, Infinity)
  expect(timer.trustsHeld).toBe(true)
})

test.each<[string, Tab, number, number]>([
  ['all voters are on this machine', { voting: ['here', 'here'] }, 9_000, 250],
  ['another machine votes and the page has just opened', { voting: ['here', 'there'] }, 1_999, 500],
  ['another machine votes and the page is two seconds old', { voting: ['here', 'there'] }, 2_000, 1_000],
  ['another machine votes and is connected', { voting: ['here', 'there'], peers: [['n1']] }, 9_000, 1_000],
  ['there is no configuration and no peer', { voting: [] }, 0, 500],
  ['there is no node and no peer', { voting: null }, 9_000, 1_000],
  ['there is no configuration and a peer hosts a node', { voting: [], peers: [[], ['n1']] }, 0, 5_000],
  ['there is no node and a peer hosts one', { voting: null, peers: [['n1']] }, 0, 5_000],
  ['there is no configuration and no peer hosts a node', { voting: [], peers: [[]] }, 0, 500],
])('K2: chooses the adoption delay when %s', (_, tab, age, delay) =>
  expect(adoptionDelay(hostOf(tab), age)).toBe(delay),
)
