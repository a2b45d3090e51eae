/**
 * The header and the boats of a tab that has not yet connected to all members, as in its first minute in a large room.
 */
import { expect, test } from 'vitest'
import { clusterViewOf } from '../../client/state/cluster-view.ts'
import { People } from '../../client/state/people.ts'
import { clusterStatusText } from '../../client/ui/messages/cluster.ts'

const hello = (node: string) => ({
  person: { id: node, name: node },
  votes: true,
  hosted: [{ node }],
  machine: node,
  cluster: 'one',
})

/**
 * What learner `a` shows. Each letter is a node: `b` to `d` vote, `e` and `f` do not. `left` were connected earlier.
 */
function shown(
  connected: string,
  left: string,
  mesh: { readonly awaitsTabs: boolean; readonly reach: string },
): readonly string[] {
  const routes = {
    peers: Array.from(connected, (tab) => ({ tab, hello: hello(tab) })),
    personOf: (node: string) => ((connected + left).includes(node) ? hello(node).person : null),
    startedAs: () => 0,
  }
  const own = { options: { votes: true }, main: null, hosted: [{ id: 'a', role: { name: 'follower' } }] }
  const host = { ...own, routes, reports: { of: () => [] }, idle: { isIdle: false }, cluster: 'one' }
  const voters = ['b', 'c', 'd']
  const majority = voters.filter((node) => connected.includes(node)).length > 1
  const status = { tab: 'a', id: 'a', leader: 'b', voters, learners: ['a', 'e', 'f'], hosted: ['a'], majority }
  const open = { client: { host }, mesh, faults: null, pathTo: () => 'straight', iceProblem: () => null }
  const view = clusterViewOf(open as never, status as never, new People(), { id: 'a', name: 'a' })
  const absent = view.tabs.filter(({ reach }) => reach !== 'up').map(({ id, reach }) => `${id} ${reach}`)
  return [clusterStatusText(view, { sending: false, choosing: false }).join(''), ...absent]
}

const AWAITING = { awaitsTabs: true, reach: 'linked' }

test('members that were not met are unknown and counted while the room has tabs to connect to', () => {
  expect(shown('bc', '', AWAITING)).toEqual(['6 tabs, connecting…', 'd unknown', 'e unknown', 'f unknown'])
})

test('a tab that has met no member yet does not say that it is alone, until connecting is overdue', () => {
  expect(shown('', '', AWAITING)[0]).toBe('6 tabs, connecting…')
  expect(shown('', '', { awaitsTabs: true, reach: 'apart' })[0]).toBe('Only you right now')
})

test('members that were connected and left are not unknown', () => {
  expect(shown('bc', 'de', AWAITING)).toEqual(['5 tabs, connecting…', 'd lost', 'f unknown'])
})

test('members that were not met are absent once every tab of the room is connected', () => {
  expect(shown('bc', '', { awaitsTabs: false, reach: 'linked' })).toEqual(['3 of 4 tabs connected', 'd lost'])
})
