/** A growing recording: messages under way, late events, and old events that are merged. */
import { describe, expect, test } from 'vitest'
import { RecordingTimeline, blankPicture, pictureAt } from '../../../client/visualizer/playback/timeline.ts'
import type { Event, MessageSummary } from '../../../shared/trace/types.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'

const beat = (key: string): MessageSummary => ({ type: 'AppendEntries', from: 'ana', to: 'ben', term: 1, key, entries: 0, yes: null })
const turn = (at: number, node: string, notes: Partial<Pick<Extract<Event, { is: 'turn' }>, 'heard' | 'said' | 'now'>>): Event => {
  return { at, is: 'turn', node, heard: [], said: [], now: {}, ...notes }
}
const filmOf = (...events: readonly Event[]): RecordingTimeline => new RecordingTimeline({ crew: [], from: blankPicture(0), events })
const flights = (film: RecordingTimeline, at: number): readonly string[] =>
  film.pictureAt(at).flights.map(({ key, left, arrives }) => `${key}: ${left} to ${arrives}`)

describe('messages', () => {
  const sent = turn(10, 'ana', { said: [beat('a'), beat('b')] })
  const heard = turn(15, 'ben', { heard: [beat('a')] })

  test('are under way from the moment they leave until they are heard; the lost ones for a while', () => {
    const film = filmOf(sent, heard)
    expect(flights(film, 9)).toEqual([])
    expect(flights(film, 10)).toEqual(['a: 10 to 15', 'b: 10 to null'])
    expect(flights(film, 15)).toEqual(['b: 10 to null'])
    expect(flights(film, 40)).toEqual([])
  })

  test('that are told in the wrong order, by clocks that differ, never arrive before they leave', () => {
    expect(flights(filmOf(turn(8, 'ben', { heard: [beat('a')] }), sent), 10)).toEqual(['b: 10 to null'])
    const film = filmOf(heard)
    film.add([sent])
    expect(film.events.map(({ at }) => at)).toEqual([10, 15])
    expect(flights(film, 10)).toEqual(['a: 10 to 15', 'b: 10 to null'])
  })

  test('of the same name are told apart by time', () => {
    const film = filmOf(sent, turn(50, 'ana', { said: [beat('a')] }), turn(55, 'ben', { heard: [beat('a')] }))
    expect(flights(film, 10)).toEqual(['a: 10 to null', 'b: 10 to null'])
    expect(flights(film, 50)).toEqual(['a: 50 to 55'])
  })
})

test('an event that comes late changes every picture after it', () => {
  const film = filmOf(...Array.from({ length: 2_000 }, (_, k) => turn(k, 'ana', { now: { commitIndex: k } })))
  expect(film.pictureAt(1_999).nodes).toHaveLength(1)
  film.add([turn(700.5, 'ben', {})])
  expect(film.pictureAt(700).nodes).toHaveLength(1)
  expect(film.pictureAt(701).nodes).toHaveLength(2)
  expect(film.pictureAt(1_999).nodes).toHaveLength(2)
})

test('a folded recording shows the same from there on, and goes on growing', async () => {
  const deeds = [{ at: 250, deed: { do: 'slow', node: 'chi', by: 60 } as const }]
  const recording = await recordPractice({ seed: 3, nodes: 5, rules: 'paper', deeds }, 900)
  const middle = recording.events.findIndex(({ at }) => at > 600)
  const film = new RecordingTimeline({ ...recording, events: recording.events.slice(0, middle) })
  film.foldTo(390)
  film.add(recording.events.slice(middle))
  const saved = JSON.parse(JSON.stringify(film.recording))
  for (let at = 390; at < 900; at += 9) {
    expect(film.pictureAt(at)).toEqual(pictureAt(recording, at))
    expect(pictureAt(saved, at)).toEqual(pictureAt(recording, at))
  }
})

test('the oldest events of a long recording are folded away', () => {
  const film = filmOf(...Array.from({ length: 31_000 }, (_, k) => turn(k, 'ana', { now: { commitIndex: k } })))
  expect(film.events.length).toBeLessThanOrEqual(30_000)
  expect(film.begins).toBeGreaterThan(0)
  expect(film.pictureAt(film.begins).nodes[0]!.commitIndex).toBe(film.begins)
  expect(film.pictureAt(30_500).nodes[0]!.commitIndex).toBe(30_500)
})

test('somebody who follows a long film gets every event once, though older ones are folded', () => {
  const film = filmOf()
  let heard = 0
  for (let at = 1; at <= 70_000; at += 1_000) {
    film.add(Array.from({ length: 1_000 }, (_, nth) => turn(at + nth, 'ana', {})))
    const news = film.since(heard)
    expect([news.length, news[0]?.at, news.at(-1)?.at]).toEqual([1_000, at, at + 999])
    heard = film.count
  }
  expect(film.events.length).toBeLessThan(heard)
})
