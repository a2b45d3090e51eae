/** What the notes of several builds say of a node, and where a list is opened. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { latest, nodesThatAre, stateOf } from '../../shared/supervisor/node-state.ts'
import type { NodeRecord } from '../../shared/supervisor/ports.ts'

const record = (node: string, more: Partial<NodeRecord> = {}): NodeRecord => ({
  node,
  room: 'room',
  lastTerm: 1,
  lastIndex: 1,
  incarnation: 1,
  retired: false,
  ...more,
})

/** Every combination of flags that a release has written, seen from cluster `a`, from none, and from any. */
const SEEN = [
  ['a node of this cluster', { cluster: 'a' }, 'usable', 'left', 'usable'],
  ['one of 0.1.0', {}, 'unplaced', 'unplaced', 'usable'],
  ['one of another cluster', { cluster: 'b', epoch: 1 }, 'left', 'left', 'usable'],
  ['one whose contents are in the list', { cluster: 'b', isIn: true }, 'merged', 'merged', 'usable'],
  ['the same after the tab came back to its cluster', { cluster: 'a', isIn: true }, 'usable', 'merged', 'usable'],
  ['one of a copied profile', { cluster: 'a', retired: true, isCopied: true }, 'copied', 'copied', 'copied'],
  ['a copied one whose contents are in the list', { retired: true, isCopied: true, isIn: true }, 'copied', 'copied', 'copied'],
  ['a damaged one', { cluster: 'a', retired: true, isCopied: undefined }, 'retired', 'retired', 'retired'],
  ['conflicts', { cluster: 'a', retired: true, clashes: [], isIn: true }, 'conflicts', 'conflicts', 'conflicts'],
] as const

test.each(SEEN)('%s', (_, flags, here, nowhere, anywhere) => {
  const one = record('n', flags)
  expect([stateOf(one, 'a'), stateOf(one, null), stateOf(one)]).toEqual([here, nowhere, anywhere])
})

test('ARCHITECTURE.md says of each state what a tab does', () => {
  const page = readFileSync(new URL('../../ARCHITECTURE.md', import.meta.url), 'utf8')
  const told = [...page.matchAll(/^\| [^|]+ \| `(\w+)` \|/gm)].map(([, state]) => state)
  expect(told).toEqual([...new Set(SEEN.map(([, , here]) => here))])
})

test('nodes are chosen by their states', () => {
  const nodes = [record('here', { cluster: 'a' }), record('old'), record('there', { cluster: 'b' }), record('dead', { retired: true })]
  expect(nodesThatAre(['usable', 'left'], nodes, 'a').map(({ node }) => node)).toEqual(['here', 'there'])
})

describe('the cluster to open', () => {
  test('is not asked for where there is one only', () => {
    expect(latest([])).toEqual({ cluster: undefined, epoch: 0 })
    expect(latest([record('n1', {})])).toEqual({ cluster: undefined, epoch: 0 })
    expect(latest([record('n1', { cluster: 'a', epoch: 2 }), record('n2', { cluster: 'a', epoch: 3 })])).toEqual({
      cluster: undefined,
      epoch: 3,
    })
  })

  test('is the one that this browser was in last, whatever its id and its log', () => {
    const old = record('n1', { cluster: 'a', epoch: 1, lastIndex: 900 })
    expect(latest([old, record('n2', { cluster: 'b', epoch: 2 })])).toEqual({ cluster: 'b', epoch: 2 })
    expect(latest([old, record('n2', { cluster: 'b', epoch: 2, retired: true })])).toEqual({ cluster: undefined, epoch: 1 })
  })

  test('is that one also if a tab of an older build, which says no cluster, stayed in the first', () => {
    const newer = record('n2', { cluster: 'b', epoch: 1 })
    expect(latest([record('n1', { lastTerm: 9, lastIndex: 900 }), newer])).toEqual({ cluster: 'b', epoch: 1 })
    expect(latest([record('n1', {}), { ...newer, epoch: 0 }])).toEqual({ cluster: undefined, epoch: 0 })
  })
})
