/** The texts of a recording, and when they appear. */
import { describe, expect, test } from 'vitest'
import { Story } from '../../client/visualizer/story.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import { findSeed } from '../../client/visualizer/practice/find-seed.ts'
import { PracticeSimulation, withDeeds } from '../../client/visualizer/practice/simulation.ts'

const [ELECTION] = SCENARIOS

/** A film that grows in steps, as the Worker's does, with the texts after each step. */
async function grown(steps: readonly number[]): Promise<readonly ReturnType<Story['until']>[]> {
  const { practice } = (await findSeed(ELECTION!, 'paper'))!
  const simulation = await PracticeSimulation.begin(withDeeds(practice, 300, [{ do: 'add', node: 'ben', text: 'Rope' }]))
  const { crew, from } = simulation.film.recording
  const film = new RecordingTimeline({ crew, from, events: [] })
  const story = new Story(film, ELECTION!)
  const read: ReturnType<Story['until']>[] = []
  for (const until of steps) {
    await simulation.runTo(until)
    film.add(simulation.film.events.slice(film.events.length))
    story.read()
    read.push(story.until(until))
  }
  return read
}

describe('a story', () => {
  test('goes on where it was: what was read stays, however often more comes', async () => {
    const steps = Array.from({ length: 30 }, (_, nth) => (nth + 1) * 17)
    const read = await grown(steps)
    for (const [nth, { told, stops }] of read.slice(1).entries()) {
      const before = read[nth]!
      expect(stops.slice(0, before.stops.length)).toEqual(before.stops)
      expect(told.slice(0, before.told.length)).toEqual(before.told)
    }
    expect(read.at(-1)).toEqual((await grown([steps.at(-1)!]))[0])
  })

  test('has a stop for every text of the scenario, in order, with the sentence of that moment', async () => {
    const [{ told, stops } = { told: [], stops: [] }] = await grown([500])
    expect([...new Set(stops.map(({ chapter }) => chapter))]).toEqual([0, 1, 2, 3, 4, 5])
    expect(stops.map(({ at }) => at)).toEqual(stops.map(({ at }) => at).toSorted((a, b) => a - b))
    for (const { at, sentence } of stops) expect(told[sentence]!.at).toBeLessThanOrEqual(at)
    // Consecutive rounds of heartbeats are mentioned once.
    expect(told.every(({ text }, nth) => text !== told[nth + 1]?.text)).toBe(true)
  })
})
