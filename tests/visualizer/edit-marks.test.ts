/** Tests the timeline's edit marks: one when a node stores an edit, filled once the node knows that it is committed. */
import { expect, test } from 'vitest'
import { editMarks } from '../../client/visualizer/edit-marks.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import type { NodeView } from '../../shared/trace/types.ts'
import { drawn, entry, frameOf } from './fixture.ts'

function timelineOf(
  ...steps: readonly (readonly [at: number, node: string, now: Partial<NodeView>])[]
): RecordingTimeline {
  const log = { first: 1, cells: [entry(1), entry(1, 'Tent')] }
  const nodes = [drawn('ana', { log, commitIndex: 2 }), drawn('ben', { log, commitIndex: 1 })]
  const events = steps.map(([at, node, now]) => ({ is: 'turn', at, node, heard: [], said: [], now }) as const)
  return new RecordingTimeline({ crew: [], from: frameOf({ nodes }), events })
}

test('each node gets its own mark for an edit, and none for earlier entries or no-ops', () => {
  const rope = { log: { first: 3, cells: [entry(2), entry(2, 'Rope')] } }
  const timeline = timelineOf([10, 'ana', rope], [12, 'ben', rope], [15, 'ana', { commitIndex: 4 }])
  expect(editMarks(timeline)).toEqual([
    { node: 'ana', at: 10, committedAt: 15 },
    { node: 'ben', at: 12, committedAt: Infinity },
  ])
})

test("a rolled-back edit's mark stays uncommitted, and the edit gets a second mark when it is stored again", () => {
  const kite = (first: number, term: number) => ({ log: { first, cells: [entry(term, 'Kite')] } })
  const timeline = timelineOf(
    [10, 'ben', kite(3, 1)],
    [20, 'ben', { log: { first: 3, cells: [entry(2)] } }],
    [30, 'ben', kite(4, 2)],
    [40, 'ben', { commitIndex: 4 }],
  )
  expect(editMarks(timeline)).toEqual([
    { node: 'ben', at: 10, committedAt: Infinity },
    { node: 'ben', at: 30, committedAt: 40 },
  ])
})

test('a full node view adds no edit marks, whether the node is known or new', () => {
  const whole = { log: { first: 1, cells: [entry(1), entry(1, 'Tent')] }, commitIndex: 2 }
  expect(editMarks(timelineOf([10, 'ana', whole], [10, 'chi', whole]))).toEqual([])
})
