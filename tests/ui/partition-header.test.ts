/**
 * On a practice list, a simulated partition leaves the peer links up. The header must count only the tabs on its own
 * side.
 */
import { expect, test } from 'vitest'
import { clusterViewOf, statusIn } from '../../client/state/cluster-view.ts'
import { People } from '../../client/state/people.ts'
import { clusterStatusText } from '../../client/ui/messages/cluster.ts'

const NODES = ['a', 'b', 'c', 'd', 'e']
const hello = (node: string) => ({
  person: { id: node, name: node },
  votes: true,
  hosted: [{ node }],
  machine: node,
  cluster: 'one',
})
const quiet = { sending: false, choosing: false }

/** The header text of tab `a` while the tabs in `cut` are partitioned from it. */
function header(cut: readonly string[], voters = NODES): string {
  const peers = NODES.slice(1)
  const host = {
    options: { device: null, votes: true, machine: 'a' },
    main: null,
    hosted: [{ id: 'a', role: { name: 'leader' } }],
    routes: { peers: peers.map((tab) => ({ tab, hello: hello(tab) })) },
    reports: { of: () => [] },
    idle: { isIdle: false },
    cluster: 'one',
  }
  const status = {
    tab: 'a',
    id: 'a',
    role: 'leader',
    term: 1,
    leader: 'a',
    voters,
    learners: [],
    hosted: ['a'],
    peers: peers.map((tab) => ({ tab, nodes: [tab] })),
    majority: true,
    pending: 0,
  }
  const open = {
    client: { host, status },
    mesh: { awaitsTabs: false },
    faults: { cut },
    pathTo: () => 'straight',
    iceProblem: () => null,
  } as unknown as Parameters<typeof clusterViewOf>[0] & Parameters<typeof statusIn>[0]
  return clusterStatusText(clusterViewOf(open, statusIn(open), new People(), { id: 'a', name: 'a' }), quiet).join('')
}

test('during a simulated partition, the header counts only the tabs on its own side as connected', () => {
  expect(header([])).toBe('5 tabs, all connected')
  expect(header(['d', 'e'])).toBe('3 of 5 tabs connected')
  // The majority continues, and soon removes the other tabs from the voters.
  expect(header(['d', 'e'], ['a', 'b', 'c'])).toBe('3 of 5 tabs connected')
  expect(header(['c', 'd', 'e'])).toBe('2 of 5 tabs connected')
})

test.each([
  ['starting', { majority: true, leader: null }],
  ['refused', { majority: false }],
  ['not-stored', { majority: false }],
])('without its encrypted keeper, which is %s, a tab shows the status %j', (logState, shown) => {
  const status = { id: 'a', majority: false, leader: 'keeper' }
  expect(statusIn({ client: { status }, faults: null, onServer: { logState } } as never)).toMatchObject(shown)
})
