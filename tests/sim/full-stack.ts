/** Defines the swarm tests: many short simulation runs, each with its own random faults. */
import { expect, test } from 'vitest'
import type { RunResult } from './harness/run-result.ts'
import { COUNTS } from './seed-counts.ts'
import { inject, injectIntoCore } from '../mutants/inject.ts'

/** The number of seeds per test. */
const BATCH = 50

/** A shard of the seeds. Each shard is one test file, so that several cores can run them. */
interface Shard {
  readonly part: number
  readonly of: number
}

/** Minimum average number of steps per run, because runs in which little happens prove little. */
const EVENTS_MIN = { bare: 5_000, whole: 1_800 }

/** About three full-stack runs in ten reach L13, and more refuse a text, so a shard of this many seeds must. */
const L13_SEEDS = 20

/** Tests the full-stack simulation: tabs, encoding, disks and the list. */
export function fullStackSwarm(part: Shard): void {
  const simulator = inject(null)
  testSeeds('whole', part, 'npm run sim --', async (seed) => (await simulator).runSeed({ seed }))
}

/** Tests the core-only simulation, with many more seeds. */
export function coreSwarm(part: Shard): void {
  const simulator = injectIntoCore(null)
  testSeeds('bare', part, 'npm run sim -- --bare', async (seed) => (await simulator).runCoreSeed({ seed }))
}

/**
 * Defines one test per batch of seeds. A failure prints `command`, which replays the seed. `run` comes from a bundle,
 * because the test runner's module lookups would take longer than the checks.
 */
function testSeeds(
  kind: 'bare' | 'whole',
  { part, of }: Shard,
  command: string,
  run: (seed: number) => Promise<RunResult & { readonly hiddenTransfers?: number; readonly offers?: number }>,
): void {
  const [from, to] = [part - 1, part].map((parts) => Math.ceil((parts * COUNTS[kind]) / of)) as [number, number]
  let [seeds, events, transfers, offered] = [0, 0, 0, 0]
  for (let first = from + 1; first <= to; first += BATCH) {
    const last = Math.min(first + BATCH - 1, to)
    test(`all invariants hold in the simulation runs of seeds ${first} to ${last}`, async () => {
      const broken: string[] = []
      for (let seed = first; seed <= last; seed++) {
        const { violation, steps, hiddenTransfers = 0, offers = 0 } = await run(seed)
        seeds++
        events += steps
        transfers += hiddenTransfers
        offered += offers
        if (violation !== null) broken.push(`${command} --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
      }
      expect(broken).toEqual([])
    })
  }

  test('every seed of the shard ran, with enough steps on average', () => {
    expect(seeds).toBe(to - from)
    expect(events).toBeGreaterThanOrEqual(seeds * EVENTS_MIN[kind])
  })

  if (kind === 'whole' && to - from >= L13_SEEDS) {
    test('L13: in some full-stack run of the shard, the leader of a hidden browser transfers leadership', () => {
      expect(transfers).toBeGreaterThan(0)
    })

    test('C39: in some full-stack run of the shard, a text is refused and offered', () => {
      expect(offered).toBeGreaterThan(0)
    })
  }
}
