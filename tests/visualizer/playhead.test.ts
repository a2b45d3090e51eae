/** Tests how `Playhead` steps and seeks through a recording. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { Playhead } from '../../client/visualizer/playhead.svelte.ts'
import type { Source, PlaybackStop } from '../../client/visualizer/source.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { frameOf } from './fixture.ts'

const stop = (at: number, sentence: number, chapter = 0): PlaybackStop => ({ at, sentence, chapter, halts: false })
/**
 * The second scenario step has the same time as the first. The fourth and fifth stops are repeated rounds of
 * heartbeats.
 */
const STOPS = [stop(0, 0), stop(0, 0, 1), stop(10, 1, 1), stop(60, 1, 1), stop(110, 1, 1), stop(130, 2, 1)]

/** These tests run no animation frames. */
beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  vi.stubGlobal('cancelAnimationFrame', () => {})
})
afterAll(() => vi.unstubAllGlobals())

let playhead: Playhead
let source: { -readonly [part in keyof Source]: Source[part] }
beforeEach(() => {
  const timeline = new RecordingTimeline({ crew: [], from: frameOf({}), events: [] })
  const sentences = [0, 10, 130].map((at) => ({ at, text: `At ${at}`, nodes: [], kind: 'log' as const }))
  source = { timeline, until: 200, stops: STOPS, sentences, want: () => {} }
  playhead = new Playhead(source)
})

const position = (): readonly [at: number, stop: number] => [playhead.at, playhead.stop]

test('Next and Back both skip repeated rounds of heartbeats', () => {
  const path = [0, 1, 2, 3].map(() => {
    playhead.next(true)
    return position()
  })
  expect(path.slice(0, 3)).toEqual([
    [0, 1],
    [10, 2],
    [130, 5],
  ])
  playhead.pause()
  const back = [0, 1, 2].map(() => {
    playhead.back()
    return position()
  })
  expect(back).toEqual([
    [10, 2],
    [0, 1],
    [0, 0],
  ])
})

test('seeking is limited to the part that has been played, until the recording is revealed', () => {
  playhead.next(true)
  playhead.next(true)
  playhead.go(150)
  expect(position()).toEqual([10, 2])
  playhead.reveal(false)
  playhead.go(150)
  expect(position()).toEqual([150, 5])
})

test('after a user action in the past, the later part no longer counts as played', () => {
  for (let presses = 0; presses < 3; presses++) playhead.next(true)
  playhead.back()
  playhead.forget()
  playhead.last()
  expect(position()).toEqual([10, 2])
})

test('when the timeline is rebuilt with shifted times, the playhead stays at its sentence and keeps playing to the next', () => {
  const replace = (by: number): void => {
    source.sentences = source.sentences.map((sentence) => ({ ...sentence, at: sentence.at + by }))
    source.stops = source.stops.map((one) => ({ ...one, at: one.at + by }))
    playhead.stay()
  }
  playhead.next(true)
  playhead.next(true)
  playhead.reveal(false)
  replace(7)
  expect(position()).toEqual([17, 2])
  playhead.next()
  replace(7)
  expect([playhead.runs, ...position()]).toEqual(['to-next', 24, 2])
})
