/** Node states derived from the registry records of several builds, and the choice of which cluster to open. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { latestCluster, nodesInState, stateOf } from '../../shared/supervisor/node-state.ts'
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

/**
 * Every combination of flags that a release has written, with the expected state for a tab in cluster `a`, in none, and
 * in any.
 */
const CASES = [
  ['a node of this cluster', { cluster: 'a' }, 'usable', 'left', 'usable'],
  ['a node from version 0.1.0', {}, 'unplaced', 'unplaced', 'usable'],
  ['a node of another cluster', { cluster: 'b', epoch: 1 }, 'left', 'left', 'usable'],
  ['a merged node of another cluster', { cluster: 'b', isIn: true }, 'merged', 'merged', 'usable'],
  ['a merged node whose cluster the tab returned to', { cluster: 'a', isIn: true }, 'usable', 'merged', 'usable'],
  ['a node of a cloned profile', { cluster: 'a', retired: true, isCopied: true }, 'copied', 'copied', 'copied'],
  ['a merged node of a cloned profile', { retired: true, isCopied: true, isIn: true }, 'copied', 'copied', 'copied'],
  ['a damaged node', { cluster: 'a', retired: true, isCopied: undefined }, 'retired', 'retired', 'retired'],
] as const

test.each(CASES)('stateOf classifies the record of %s', (_, flags, here, nowhere, anywhere) => {
  const one = record('n', flags)
  expect([stateOf(one, 'a'), stateOf(one, null), stateOf(one)]).toEqual([here, nowhere, anywhere])
})

test('ARCHITECTURE.md documents every node state', () => {
  const page = readFileSync(new URL('../../ARCHITECTURE.md', import.meta.url), 'utf8')
  const documented = [...page.matchAll(/^\| [^|]+ \| `(\w+)` \|/gm)].map(([, state]) => state)
  expect(documented).toEqual([...new Set(CASES.map(([, , here]) => here))])
})

test('filters registry records by node state', () => {
  const nodes = [
    record('here', { cluster: 'a' }),
    record('old'),
    record('there', { cluster: 'b' }),
    record('dead', { retired: true }),
  ]
  expect(nodesInState(['usable', 'left'], nodes, 'a').map(({ node }) => node)).toEqual(['here', 'there'])
})

describe('the cluster to open', () => {
  test('no cluster is selected when all usable nodes are in the same one', () => {
    expect(latestCluster([])).toEqual({ cluster: undefined, epoch: 0 })
    expect(latestCluster([record('n1', {})])).toEqual({ cluster: undefined, epoch: 0 })
    expect(latestCluster([record('n1', { cluster: 'a', epoch: 2 }), record('n2', { cluster: 'a', epoch: 3 })])).toEqual(
      {
        cluster: undefined,
        epoch: 3,
      },
    )
  })

  test('the cluster with the highest epoch is opened, regardless of its id and log length', () => {
    const old = record('n1', { cluster: 'a', epoch: 1, lastIndex: 900 })
    expect(latestCluster([old, record('n2', { cluster: 'b', epoch: 2 })])).toEqual({ cluster: 'b', epoch: 2 })
    expect(latestCluster([old, record('n2', { cluster: 'b', epoch: 2, retired: true })])).toEqual({
      cluster: undefined,
      epoch: 1,
    })
  })

  test('the newest cluster is opened even if an older build left a node without a cluster in the first one', () => {
    const newer = record('n2', { cluster: 'b', epoch: 1 })
    expect(latestCluster([record('n1', { lastTerm: 9, lastIndex: 900 }), newer])).toEqual({ cluster: 'b', epoch: 1 })
    expect(latestCluster([record('n1', {}), { ...newer, epoch: 0 }])).toEqual({ cluster: undefined, epoch: 0 })
  })
})
