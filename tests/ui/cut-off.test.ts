/** On a practice list, a cut parts tabs whose links stay up. Each side then counts whom it really hears. */
import { expect, test } from 'vitest'
import { fleetOf, statusIn } from '../../client/state/cluster-view.ts'
import { People } from '../../client/state/people.ts'
import { fleetWords } from '../../client/ui/messages/cluster.ts'

const NODES = ['a', 'b', 'c', 'd', 'e']
const hello = (node: string) => ({ person: { id: node, name: node }, votes: true, hosted: [{ node }], machine: node, cluster: 'one' })
const quiet = { sending: false, choosing: false }

/** What the header of tab `a` says while nothing comes from these tabs. */
function header(cut: readonly string[], voters = NODES): string {
  const peers = NODES.slice(1)
  const host = {
    options: { device: null, votes: true, machine: 'a' },
    main: null,
    hosted: [{ id: 'a', role: { name: 'leader' } }],
    routes: { peers: peers.map((tab) => ({ tab, hello: hello(tab) })) },
    reports: { of: () => [] },
    resting: { isResting: false },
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
  const open = { client: { host, status }, faults: { cut }, wayTo: () => 'straight', obstacle: () => null } as never
  return fleetWords(fleetOf(open, statusIn(open), new People(), { id: 'a', name: 'a' }), quiet).join('')
}

test('the header counts the tabs of both sides, and those in touch', () => {
  expect(header([])).toBe('5 tabs, all in touch')
  expect(header(['d', 'e'])).toBe('3 of 5 tabs in touch')
  // The larger side goes on, and soon does without the votes of the others.
  expect(header(['d', 'e'], ['a', 'b', 'c'])).toBe('3 of 5 tabs in touch')
  expect(header(['c', 'd', 'e'])).toBe('2 of 5 tabs in touch')
})
