/** Edits on the timeline: a mark when a node stored one, filled from the moment at which the node knows that it is committed. */
import { expect, test } from 'vitest'
import { editMarks } from '../../client/visualizer/edit-marks.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import type { NodeView } from '../../shared/trace/types.ts'
import { drawn, entry, pictureOf } from './fixture.ts'

function filmOf(...turns: readonly (readonly [at: number, node: string, now: Partial<NodeView>])[]): RecordingTimeline {
  const log = { first: 1, cells: [entry(1), entry(1, 'Tent')] }
  const nodes = [drawn('ana', { log, commitIndex: 2 }), drawn('ben', { log, commitIndex: 1 })]
  const events = turns.map(([at, node, now]) => ({ is: 'turn', at, node, heard: [], said: [], now }) as const)
  return new RecordingTimeline({ crew: [], from: pictureOf({ nodes }), events })
}

test('each node has a mark of its own for an edit, and none for what it had before or nobody typed', () => {
  const rope = { log: { first: 3, cells: [entry(2), entry(2, 'Rope')] } }
  const film = filmOf([10, 'ana', rope], [12, 'ben', rope], [15, 'ana', { commitIndex: 4 }])
  expect(editMarks(film)).toEqual([
    { node: 'ana', at: 10, committedAt: 15 },
    { node: 'ben', at: 12, committedAt: Infinity },
  ])
})

test('an edit that is rolled back stays uncommitted, and has another mark where it is stored again', () => {
  const kite = (first: number, term: number) => ({ log: { first, cells: [entry(term, 'Kite')] } })
  const film = filmOf(
    [10, 'ben', kite(3, 1)],
    [20, 'ben', { log: { first: 3, cells: [entry(2)] } }],
    [30, 'ben', kite(4, 2)],
    [40, 'ben', { commitIndex: 4 }],
  )
  expect(editMarks(film)).toEqual([
    { node: 'ben', at: 10, committedAt: Infinity },
    { node: 'ben', at: 30, committedAt: 40 },
  ])
})

test('a whole portrait of a node that is known tells nothing new, and one that was never seen begins with what it has', () => {
  const whole = { log: { first: 1, cells: [entry(1), entry(1, 'Tent')] }, commitIndex: 2 }
  expect(editMarks(filmOf([10, 'ana', whole], [10, 'chi', whole]))).toEqual([])
})
