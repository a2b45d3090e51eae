/** Tests the `ClusterView` behind the texts and the table next to the live diagram. */
import { expect, test } from 'vitest'
import { clusterViewAt } from '../../client/visualizer/cluster-at-time.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import { leadershipText, tabStatusText } from '../../client/ui/messages/cluster.ts'
import { withoutIsolates } from '../../client/ui/messages/user-text.ts'
import type { ClusterView, Tab } from '../../client/view.ts'
import { drawn, frameOf } from './fixture.ts'

const NAMES = ['ana', 'ben', 'chi', 'dov', 'eve']

function tab(id: string): Tab {
  const person = { id: `person ${id}`, name: id, flag: { hue: 'blue', pattern: 'plain' } } as unknown as Tab['person']
  const where = {
    me: id === 'ana',
    mine: id === 'ana',
    device: null,
    lastHere: null,
    reach: 'up',
    way: 'straight',
  } as const
  return { id, code: id, person, ...where, role: 'follower', voter: true, term: 9, log: null }
}

/** The present state: Ben is leader in term 9. */
const NOW: ClusterView = {
  tabs: NAMES.map((id) => (id === 'ben' ? { ...tab(id), role: 'leader' } : tab(id))),
  inTouch: 5,
  leader: 'ben',
  sending: 0,
  health: 'healthy',
}

const viewAt = (frame: ClusterFrame): ClusterView =>
  clusterViewAt(frame, NOW, ({ id }) => NOW.tabs.find((one) => one.id === id) ?? null)
const nodes = (of: (id: string) => Partial<DrawnNode>): readonly DrawnNode[] => NAMES.map((id) => drawn(id, of(id)))

test('the status text and the table describe the displayed frame, not the present', () => {
  const before = viewAt(
    frameOf({ nodes: nodes((id) => (id === 'ana' ? { role: 'leader', term: 3 } : { term: 3, leader: 'ana' })) }),
  )
  expect(leadershipText(before)).toBe('This tab is the leader in term 3.')
  expect(before.tabs.map((one) => tabStatusText(one, before, 0))).toEqual([
    'Leader',
    'Follower',
    'Follower',
    'Follower',
    'Follower',
  ])
  const asking = viewAt(
    frameOf({ nodes: nodes((id) => (id === 'ben' ? { role: 'pre-candidate', term: 3 } : { term: 3 })) }),
  )
  expect(leadershipText(asking)).toBe('This tab is a follower in term 3. No leader is known.')
  // A pre-candidate has not started a new term, so it is shown as a follower.
  expect(asking.tabs.map((one) => tabStatusText(one, asking, 0))[1]).toBe('Follower')
})

test('a tab that joined after the displayed frame has no table row', () => {
  const others = nodes((id) => (id === 'ben' ? { role: 'leader', term: 3 } : { term: 3 })).filter(
    ({ id }) => id !== 'ana',
  )
  const before = viewAt(frameOf({ nodes: others }))
  expect(before.tabs.map(({ id, role, term }) => `${id} ${role} ${term}`)).toEqual([
    'ben leader 3',
    'chi follower 3',
    'dov follower 3',
    'eve follower 3',
  ])
  expect(leadershipText(before)).toBe('This tab is not in the cluster yet.')
})

test('the status text of a stale leader says that its term is over and names the new leader', () => {
  const roles: Readonly<Record<string, Partial<DrawnNode>>> = {
    ana: { role: 'leader', term: 3 },
    chi: { role: 'leader', term: 4 },
  }
  const later = viewAt(frameOf({ nodes: nodes((id) => roles[id] ?? { term: 4 }) }))
  expect(withoutIsolates(leadershipText(later))).toBe(
    'This tab is the leader in term 3. It does not know yet that this term is over. chi leads.',
  )
})

test('a stale leader in a minority partition is shown as leader without a majority, with no mention of the new one', () => {
  const cut = { do: 'cut', some: ['ana', 'ben'], others: ['chi', 'dov', 'eve'] } as const
  const roles: Readonly<Record<string, Partial<DrawnNode>>> = {
    ana: { role: 'leader', term: 3 },
    chi: { role: 'leader', term: 4 },
  }
  const partitioned = viewAt(frameOf({ nodes: nodes((id) => roles[id] ?? {}), faults: [cut] }))
  expect(leadershipText(partitioned)).toBe(
    'This tab is the leader in term 3, but too few tabs are connected to agree on anything.',
  )
  expect(tabStatusText(partitioned.tabs[0]!, partitioned, 0)).toBe('Leader, without a majority')
})

test('an unknown node has no role, term or log in the table, and does not count against the majority', () => {
  const view = viewAt(
    frameOf({
      nodes: nodes((id) =>
        id === 'ana' ? { term: 3 } : id === 'ben' ? { role: 'leader', term: 3 } : { state: 'unknown' },
      ),
    }),
  )
  expect(view.tabs[2]).toMatchObject({ reach: 'unknown', term: null, log: null })
  expect(tabStatusText(view.tabs[2]!, view, 0)).toBe('Not connected yet')
  expect(withoutIsolates(leadershipText(view))).toBe('This tab is a follower in term 3. ben leads.')
})
