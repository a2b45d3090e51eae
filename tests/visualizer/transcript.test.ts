/** Tests a recording's transcript and its playback stops. */
import { describe, expect, test } from 'vitest'
import { RecordingTranscript } from '../../client/visualizer/transcript.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import { findSeed } from '../../client/visualizer/practice/find-seed.ts'
import { PracticeSimulation, withActions } from '../../client/visualizer/practice/simulation.ts'

const [ELECTION] = SCENARIOS

/** Grows a timeline in steps, as the Worker does, and returns the transcript after each step. */
async function grown(steps: readonly number[]): Promise<readonly ReturnType<RecordingTranscript['until']>[]> {
  const { practice } = (await findSeed(ELECTION!, 'paper'))!
  const simulation = await PracticeSimulation.begin(
    withActions(practice, 300, [{ do: 'add', node: 'ben', text: 'Rope' }]),
  )
  const { crew: participants, from } = simulation.timeline.recording
  const timeline = new RecordingTimeline({ crew: participants, from, events: [] })
  const transcript = new RecordingTranscript(timeline, ELECTION!)
  const read: ReturnType<RecordingTranscript['until']>[] = []
  for (const until of steps) {
    await simulation.runTo(until)
    timeline.add(simulation.timeline.events.slice(timeline.events.length))
    transcript.read()
    read.push(transcript.until(until))
  }
  return read
}

describe('RecordingTranscript', () => {
  test('a transcript only appends as its timeline grows, and ends the same as one that is read at once', async () => {
    const steps = Array.from({ length: 30 }, (_, nth) => (nth + 1) * 17)
    const read = await grown(steps)
    for (const [nth, { sentences, stops }] of read.slice(1).entries()) {
      const before = read[nth]!
      expect(stops.slice(0, before.stops.length)).toEqual(before.stops)
      expect(sentences.slice(0, before.sentences.length)).toEqual(before.sentences)
    }
    expect(read.at(-1)).toEqual((await grown([steps.at(-1)!]))[0])
  })

  test('a transcript has a stop for every scenario step, in time order, each with the sentence current at that time', async () => {
    const [{ sentences, stops } = { sentences: [], stops: [] }] = await grown([500])
    // Six steps, and the text that follows the user's edit.
    expect([...new Set(stops.map(({ chapter }) => chapter))]).toEqual([0, 1, 2, 3, 4, 5, 6])
    expect(stops.map(({ at }) => at)).toEqual(stops.map(({ at }) => at).toSorted((a, b) => a - b))
    for (const { at, sentence } of stops) expect(sentences[sentence]!.at).toBeLessThanOrEqual(at)
    // Consecutive rounds of heartbeats are mentioned once.
    expect(sentences.every(({ text }, nth) => text !== sentences[nth + 1]?.text)).toBe(true)
  })
})
