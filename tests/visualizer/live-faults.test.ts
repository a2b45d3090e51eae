import { expect, test } from 'vitest'
import { actionsToClearFaults, faultsIn } from '../../client/visualizer/live/faults.ts'
import { blankFrame } from '../../client/visualizer/playback/timeline.ts'
import { frameAfter } from '../../client/visualizer/playback/apply-event.ts'
import type { UserAction, ClusterFrame } from '../../shared/trace/types.ts'

const NODES = ['a', 'b', 'c']

function after(...actions: readonly UserAction[]): ClusterFrame {
  const there = NODES.reduce<ClusterFrame>(
    (frame, node) => frameAfter(frame, { is: 'turn', at: 0, node, heard: [], said: [], now: {} }),
    blankFrame(0),
  )
  return actions.reduce((frame, action) => frameAfter(frame, { is: 'deed', at: 1, deed: action }), there)
}

const faults = (...actions: readonly UserAction[]) =>
  Object.fromEntries(faultsIn(after(...actions), (node) => (node === 'c' ? null : `tab-${node}`)))
const NONE = { cut: [], paused: false, slow: 0, lose: 0 }

test('a cut is sent to the tabs on both sides, skipping nodes that no tab hosts', () => {
  expect(faults({ do: 'cut', some: ['a'], others: ['b', 'c'] })).toEqual({
    'tab-a': { ...NONE, cut: ['tab-b'] },
    'tab-b': { ...NONE, cut: ['tab-a'] },
  })
})

test("a tab's faults accumulate, and are cleared by mend and resume", () => {
  const [slow, pause, lose] = [
    { do: 'slow', node: 'a', by: 100 },
    { do: 'pause', node: 'a' },
    { do: 'lose', share: 0.25 },
  ] as const
  expect(faults(slow, pause, lose)).toEqual({
    'tab-a': { ...NONE, slow: 100, paused: true, lose: 25 },
    'tab-b': { ...NONE, lose: 25 },
  })
  expect(faults(slow, pause, lose, { do: 'mend' }, { do: 'resume', node: 'a' })).toEqual({})
})

test("clearing a node's faults ends its own pause and slowness, and ends partitions and message loss for all nodes", () => {
  const [slowA, slowB, pause] = [
    { do: 'slow', node: 'a', by: 100 },
    { do: 'slow', node: 'b', by: 100 },
    { do: 'pause', node: 'a' },
  ] as const
  const cut = { do: 'cut', some: ['a'], others: ['b'] } as const
  const cleared = (...actions: readonly UserAction[]) =>
    faults(...actions, ...actionsToClearFaults(['a'], after(...actions)))
  expect(cleared(slowA, slowB, pause)).toEqual({ 'tab-b': { ...NONE, slow: 100 } })
  expect(cleared(pause, cut)).toEqual({})
  expect(cleared({ do: 'lose', share: 0.5 })).toEqual({})
  expect(actionsToClearFaults(['c'], after(slowA, pause, cut))).toEqual([])
})
