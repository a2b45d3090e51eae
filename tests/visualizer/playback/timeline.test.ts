/** Tests `RecordingTimeline`: messages in flight, late events, and the folding of old events. */
import { describe, expect, test } from 'vitest'
import { RecordingTimeline, blankFrame, frameAt } from '../../../client/visualizer/playback/timeline.ts'
import type { Event, MessageSummary } from '../../../shared/trace/types.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'

const beat = (key: string): MessageSummary => ({
  type: 'AppendEntries',
  from: 'ana',
  to: 'ben',
  term: 1,
  key,
  entries: 0,
  yes: null,
})
const step = (
  at: number,
  node: string,
  notes: Partial<Pick<Extract<Event, { is: 'turn' }>, 'heard' | 'said' | 'now'>>,
): Event => {
  return { at, is: 'turn', node, heard: [], said: [], now: {}, ...notes }
}
const timelineOf = (...events: readonly Event[]): RecordingTimeline =>
  new RecordingTimeline({ crew: [], from: blankFrame(0), events })
const flights = (timeline: RecordingTimeline, at: number): readonly string[] =>
  timeline.frameAt(at).flights.map(({ key, left, arrives }) => `${key}: ${left} to ${arrives}`)

describe('messages in flight', () => {
  const sent = step(10, 'ana', { said: [beat('a'), beat('b')] })
  const heard = step(15, 'ben', { heard: [beat('a')] })

  test('a message is in flight from its send until its receipt, and a lost one for a short time', () => {
    const timeline = timelineOf(sent, heard)
    expect(flights(timeline, 9)).toEqual([])
    expect(flights(timeline, 10)).toEqual(['a: 10 to 15', 'b: 10 to null'])
    expect(flights(timeline, 15)).toEqual(['b: 10 to null'])
    expect(flights(timeline, 40)).toEqual([])
  })

  test('a message never arrives before it leaves, even if its receipt is reported first or by a skewed clock', () => {
    expect(flights(timelineOf(step(8, 'ben', { heard: [beat('a')] }), sent), 10)).toEqual(['b: 10 to null'])
    const timeline = timelineOf(heard)
    timeline.add([sent])
    expect(timeline.events.map(({ at }) => at)).toEqual([10, 15])
    expect(flights(timeline, 10)).toEqual(['a: 10 to 15', 'b: 10 to null'])
  })

  test('a heartbeat and entries that leave at the same time are two messages, and both arrive', () => {
    const both = [beat('a'), { ...beat('a'), entries: 1 }]
    const timeline = timelineOf(step(10, 'ana', { said: both }), step(15, 'ben', { heard: both }))
    expect(flights(timeline, 10)).toEqual(['a: 10 to 15', 'a: 10 to 15'])
  })

  test('a receipt is matched to the latest of several messages with the same key', () => {
    const timeline = timelineOf(sent, step(50, 'ana', { said: [beat('a')] }), step(55, 'ben', { heard: [beat('a')] }))
    expect(flights(timeline, 10)).toEqual(['a: 10 to null', 'b: 10 to null'])
    expect(flights(timeline, 50)).toEqual(['a: 50 to 55'])
  })
})

test('an event that is added late changes every frame after its time', () => {
  const timeline = timelineOf(...Array.from({ length: 2_000 }, (_, k) => step(k, 'ana', { now: { commitIndex: k } })))
  expect(timeline.frameAt(1_999).nodes).toHaveLength(1)
  timeline.add([step(700.5, 'ben', {})])
  expect(timeline.frameAt(700).nodes).toHaveLength(1)
  expect(timeline.frameAt(701).nodes).toHaveLength(2)
  expect(timeline.frameAt(1_999).nodes).toHaveLength(2)
})

test('a folded timeline gives the same frames from the fold on, and can still grow', async () => {
  const actions = [{ at: 250, action: { do: 'slow', node: 'chi', by: 60 } as const }]
  const recording = await recordPractice({ seed: 3, nodes: 5, rules: 'paper', actions }, 900)
  const middle = recording.events.findIndex(({ at }) => at > 600)
  const timeline = new RecordingTimeline({ ...recording, events: recording.events.slice(0, middle) })
  timeline.foldTo(390)
  timeline.add(recording.events.slice(middle))
  const saved = JSON.parse(JSON.stringify(timeline.recording))
  for (let at = 390; at < 900; at += 9) {
    expect(timeline.frameAt(at)).toEqual(frameAt(recording, at))
    expect(frameAt(saved, at)).toEqual(frameAt(recording, at))
  }
})

test('a timeline folds its oldest events once it has more than 30,000', () => {
  const timeline = timelineOf(...Array.from({ length: 31_000 }, (_, k) => step(k, 'ana', { now: { commitIndex: k } })))
  expect(timeline.events.length).toBeLessThanOrEqual(30_000)
  expect(timeline.begins).toBeGreaterThan(0)
  expect(timeline.frameAt(timeline.begins).nodes[0]!.commitIndex).toBe(timeline.begins)
  expect(timeline.frameAt(30_500).nodes[0]!.commitIndex).toBe(30_500)
})

test('a reader of a growing timeline gets every event once, even as older ones are folded', () => {
  const timeline = timelineOf()
  let heard = 0
  for (let at = 1; at <= 70_000; at += 1_000) {
    timeline.add(Array.from({ length: 1_000 }, (_, nth) => step(at + nth, 'ana', {})))
    const added = timeline.since(heard)
    expect([added.length, added[0]?.at, added.at(-1)?.at]).toEqual([1_000, at, at + 999])
    heard = timeline.count
  }
  expect(timeline.events.length).toBeLessThan(heard)
})
