/** Runs many small worlds, each with its own faults. */
import { expect, test } from 'vitest'
import type { RunResult } from './harness/run-result.ts'
import { plant, injectIntoCore } from '../mutants/inject.ts'

/**
 * How many bare worlds the tests run. Whole worlds cost more, so there are fewer. `WORLDS=n` changes all of them; `npm test -- --all` runs
 * 2,000 bare ones.
 */
const WORLDS = Number(process.env['WORLDS'] ?? 200)
export const COUNTS = {
  bare: WORLDS,
  whole: Math.ceil(WORLDS / 4),
  meshed: Math.ceil(WORLDS / 66),
  parted: Math.ceil(WORLDS / 100),
  kept: Math.ceil(WORLDS / 100),
  counted: Math.ceil(WORLDS / 100),
  recovery: Math.ceil(WORLDS / 40),
}

/** The number of worlds in one test. */
const BATCH = 50

/** One of several files with worlds of one kind, so that several cores can run them. */
interface Part {
  readonly part: number
  readonly of: number
}

/** The least number of steps in a world, on average, because worlds in which little happens prove little. */
const EVENTS_MIN = { bare: 5_000, whole: 1_800 }

/** Whole worlds: tabs, bytes, disks and the list. */
export function swarm(part: Part): void {
  const simulator = plant(null)
  holdInAll('whole', part, 'npm run sim --', async (seed) => (await simulator).runSeed({ seed }))
}

/** Worlds with cores only, and many more of them. */
export function bareSwarm(part: Part): void {
  const simulator = injectIntoCore(null)
  holdInAll('bare', part, 'npm run sim -- --bare', async (seed) => (await simulator).runBareSeed({ seed }))
}

/**
 * One test for each batch. A failure names its seeds, and `command` shows what happened. `run` comes from a compiled file, because module
 * lookups of the test runner would cost more time than the laws.
 */
function holdInAll(kind: 'bare' | 'whole', { part, of }: Part, command: string, run: (seed: number) => Promise<RunResult>): void {
  const [from, to] = [part - 1, part].map((parts) => Math.ceil((parts * COUNTS[kind]) / of)) as [number, number]
  let [seeds, events] = [0, 0]
  for (let first = from + 1; first <= to; first += BATCH) {
    const last = Math.min(first + BATCH - 1, to)
    test(`all laws hold in the worlds of seeds ${first} to ${last}`, async () => {
      const broken: string[] = []
      for (let seed = first; seed <= last; seed++) {
        const { violation, steps } = await run(seed)
        seeds++
        events += steps
        if (violation !== null) broken.push(`${command} --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
      }
      expect(broken).toEqual([])
    })
  }

  test('enough happened in them', () => {
    expect(seeds).toBe(to - from)
    expect(events).toBeGreaterThanOrEqual(seeds * EVENTS_MIN[kind])
  })
}
