import { describe, expect, test } from 'vitest'
import { plainTransition } from '../../shared/host/transition.ts'
import { runSeed } from '../sim/harness/run.ts'
import { Check } from './check.ts'
import { merge } from './merge.ts'
import type { TimedObservation } from './merge.ts'
import { observe } from './observe.ts'
import { print } from './print.ts'

/** Records one simulation run, with a separate stream for each node. */
async function streamsOf(seed: number): Promise<Map<string, TimedObservation[]>> {
  const streams = new Map<string, TimedObservation[]>()
  await runSeed({
    seed,
    transition: (transition) => {
      const observation = observe(plainTransition(transition))
      streams.set(observation.node, [...(streams.get(observation.node) ?? []), { at: 0, observation }])
    },
  })
  return streams
}

/** In some runs, a node that starts from a fetched log deviates before any message is missed. */
const recorded = streamsOf(7)

describe('merging the records of several tabs', () => {
  test('merged records have every send before its receive, regardless of timestamps', async () => {
    const streams = await recorded
    expect(streams.size).toBeGreaterThan(1)
    const merged = merge([...streams.values()])
    const check = new Check()
    for (const observation of merged) check.see(observation)
    expect(print(check.deviation)).toBe('a behaviour of the specification')
    expect(check.observed).toBe([...streams.values()].flat().length)
  })

  test('the checker reports an unsent message if the record of one node is missing', async () => {
    // Not the founder's record: without it, the first deviation is that a newcomer's log was never committed.
    const rest = [...(await recorded).values()].toSpliced(1, 1)
    const check = new Check()
    for (const observation of merge(rest)) check.see(observation)
    expect(check.deviation?.guard).toBe('it was sent')
  })

  test("merge truncates records only where they depend on messages sent after the sender's record ends", async () => {
    const streams = [...(await recorded).values()]
    const whole = streams.flat().length
    const [first, ...rest] = streams as [TimedObservation[], ...TimedObservation[][]]
    const half = first.slice(0, first.length / 2)
    const check = new Check()
    for (const observation of merge([half, ...rest])) check.see(observation)
    expect(print(check.deviation)).toBe('a behaviour of the specification')
    expect(check.observed).toBeGreaterThan(half.length)
    expect(check.observed).toBeLessThan(whole)

    // The same record with a much later end time, so that the messages received in between count as never sent.
    const later = [...half.slice(0, -1), { ...half.at(-1)!, at: 10_000 }]
    const strict = new Check()
    for (const observation of merge([later, ...rest])) strict.see(observation)
    expect(strict.deviation?.guard).toBe('it was sent')
  })
})
