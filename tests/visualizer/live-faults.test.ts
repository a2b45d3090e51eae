import { expect, test } from 'vitest'
import { deedsToFree, faultsIn } from '../../client/visualizer/live/faults.ts'
import { blankPicture } from '../../client/visualizer/playback/timeline.ts'
import { pictureAfter } from '../../client/visualizer/playback/apply-event.ts'
import type { UserAction, ClusterFrame } from '../../shared/trace/types.ts'

const NODES = ['a', 'b', 'c']

function after(...deeds: readonly UserAction[]): ClusterFrame {
  const there = NODES.reduce<ClusterFrame>(
    (picture, node) => pictureAfter(picture, { is: 'turn', at: 0, node, heard: [], said: [], now: {} }),
    blankPicture(0),
  )
  return deeds.reduce((picture, deed) => pictureAfter(picture, { is: 'deed', at: 1, deed }), there)
}

const faults = (...deeds: readonly UserAction[]) =>
  Object.fromEntries(faultsIn(after(...deeds), (node) => (node === 'c' ? null : `tab-${node}`)))
const NONE = { cut: [], paused: false, slow: 0, lose: 0 }

test('both ends of a cut are told, and nobody for nodes that no tab hosts', () => {
  expect(faults({ do: 'cut', some: ['a'], others: ['b', 'c'] })).toEqual({
    'tab-a': { ...NONE, cut: ['tab-b'] },
    'tab-b': { ...NONE, cut: ['tab-a'] },
  })
})

test('faults of a tab add up, and end when they are mended', () => {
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

test('a node is freed of what holds it back: of a pause and of being slow alone, of a cut and of losses with all others', () => {
  const [slowA, slowB, pause] = [
    { do: 'slow', node: 'a', by: 100 },
    { do: 'slow', node: 'b', by: 100 },
    { do: 'pause', node: 'a' },
  ] as const
  const cut = { do: 'cut', some: ['a'], others: ['b'] } as const
  const freed = (...deeds: readonly UserAction[]) => faults(...deeds, ...deedsToFree(['a'], after(...deeds)))
  expect(freed(slowA, slowB, pause)).toEqual({ 'tab-b': { ...NONE, slow: 100 } })
  expect(freed(pause, cut)).toEqual({})
  expect(freed({ do: 'lose', share: 0.5 })).toEqual({})
  expect(deedsToFree(['c'], after(slowA, pause, cut))).toEqual([])
})
