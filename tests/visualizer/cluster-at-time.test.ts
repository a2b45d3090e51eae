/** The texts and the table beside the picture of real tabs. */
import { expect, test } from 'vitest'
import { fleetThen } from '../../client/visualizer/cluster-at-time.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import { fleetAtHelm, standingOf } from '../../client/ui/messages/cluster.ts'
import { unmarked } from '../../client/ui/messages/user-text.ts'
import type { ClusterView, Tab } from '../../client/view.ts'
import { drawn, pictureOf } from './fixture.ts'

const NAMES = ['ana', 'ben', 'chi', 'dov', 'eve']

function tab(id: string): Tab {
  const person = { id, name: id, flag: { hue: 'blue', pattern: 'plain' } } as unknown as Tab['person']
  const where = { me: id === 'ana', mine: id === 'ana', device: null, lastHere: null, reach: 'up', way: 'straight' } as const
  return { id, code: id, person, ...where, role: 'follower', voter: true, term: 9, log: null }
}

/** Now: Ben leads term 9. */
const NOW: ClusterView = {
  tabs: NAMES.map((id) => (id === 'ben' ? { ...tab(id), role: 'leader' } : tab(id))),
  inTouch: 5,
  leader: 'ben',
  sending: 0,
  mood: 'agree',
}

const then = (picture: ClusterFrame): ClusterView => fleetThen(picture, NOW, ({ id }) => NOW.tabs.find((one) => one.id === id) ?? null)
const nodes = (of: (id: string) => Partial<DrawnNode>): readonly DrawnNode[] => NAMES.map((id) => drawn(id, of(id)))

test('they tell of the moment that the picture shows, not of the present', () => {
  const before = then(pictureOf({ nodes: nodes((id) => (id === 'ana' ? { role: 'leader', term: 3 } : { term: 3, leader: 'ana' })) }))
  expect(fleetAtHelm(before)).toBe('This tab is the leader in term 3.')
  expect(before.tabs.map((one) => standingOf(one, before, 0))).toEqual(['Leader', 'Follower', 'Follower', 'Follower', 'Follower'])
  const asking = then(pictureOf({ nodes: nodes((id) => (id === 'ben' ? { role: 'pre-candidate', term: 3 } : { term: 3 })) }))
  expect(fleetAtHelm(asking)).toBe('This tab is a follower in term 3. No leader is known.')
  // It has not begun a new term, so everything calls it a follower.
  expect(asking.tabs.map((one) => standingOf(one, asking, 0))[1]).toBe('Follower')
})

test('a tab that was not there yet is in no row', () => {
  const others = nodes((id) => (id === 'ben' ? { role: 'leader', term: 3 } : { term: 3 })).filter(({ id }) => id !== 'ana')
  const before = then(pictureOf({ nodes: others }))
  expect(before.tabs.map(({ id, role, term }) => `${id} ${role} ${term}`)).toEqual([
    'ben leader 3',
    'chi follower 3',
    'dov follower 3',
    'eve follower 3',
  ])
  expect(fleetAtHelm(before)).toBe('This tab is not in the cluster yet.')
})

test('a leader whose term is over is not said to lead beside the new one', () => {
  const roles: Readonly<Record<string, Partial<DrawnNode>>> = { ana: { role: 'leader', term: 3 }, chi: { role: 'leader', term: 4 } }
  const later = then(pictureOf({ nodes: nodes((id) => roles[id] ?? { term: 4 }) }))
  expect(unmarked(fleetAtHelm(later))).toBe('This tab is the leader in term 3. It has not heard yet that this term is over. chi leads.')
})

test('an old leader behind a cut leads without a majority, and knows no other', () => {
  const cut = { do: 'cut', some: ['ana', 'ben'], others: ['chi', 'dov', 'eve'] } as const
  const roles: Readonly<Record<string, Partial<DrawnNode>>> = { ana: { role: 'leader', term: 3 }, chi: { role: 'leader', term: 4 } }
  const parted = then(pictureOf({ nodes: nodes((id) => roles[id] ?? {}), faults: [cut] }))
  expect(fleetAtHelm(parted)).toBe('This tab is the leader in term 3, but too few tabs are in touch to agree on anything.')
  expect(standingOf(parted.tabs[0]!, parted, 0)).toBe('Leader, without a majority')
})
