import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { Prng } from '../../shared/sim/prng.ts'
import { runSeed } from './harness/run.ts'

const SEEDS = [3, 41]

async function traceOf(
  seed: number,
  drain?: () => Promise<void>,
): Promise<{ readonly lines: number; readonly hash: string }> {
  const hash = createHash('sha256')
  let lines = 0
  const trace = (line: string): void => {
    lines++
    hash.update(`${line}\n`)
  }
  await runSeed({ seed, trace, ...(drain === undefined ? {} : { drain }) })
  return { lines, hash: hash.digest('hex') }
}

/** Caches each seed's first run, which later runs are compared with. */
const firsts = new Map<number, ReturnType<typeof traceOf>>()
function firstOf(seed: number): ReturnType<typeof traceOf> {
  const first = firsts.get(seed) ?? traceOf(seed)
  firsts.set(seed, first)
  return first
}

describe('determinism of the full-stack simulation', () => {
  test.each(SEEDS)('full-stack seed %i gives a byte-identical trace when run again', async (seed) => {
    const first = await firstOf(seed)
    expect(first.lines).toBeGreaterThan(1_000)
    expect(await traceOf(seed)).toEqual(first)
  })

  test.each(SEEDS)(
    'full-stack seed %i gives the same trace when promises are drained with setImmediate',
    async (seed) => {
      // An immediate runs after all microtasks, so an equal trace shows that the fast drain never stops too early.
      const drainFully = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
      expect(await traceOf(seed, drainFully)).toEqual(await firstOf(seed))
    },
  )

  test('a full-stack run has the same result with and without tracing', async () => {
    const result = await runSeed({ seed: 7 })
    expect(await runSeed({ seed: 7, trace: () => {} })).toEqual(result)
    expect(result.steps).toBeGreaterThan(100)
  })

  test('different seeds give different traces', async () => {
    const hashes = await Promise.all(SEEDS.map(async (seed) => (await firstOf(seed)).hash))
    expect(new Set(hashes).size).toBe(SEEDS.length)
  })
})

describe('Prng', () => {
  test('the PRNG yields the same sfc32 numbers on every machine', () => {
    const prng = new Prng(42, 'golden')
    expect([prng.next(), prng.next(), prng.below(1_000_000), prng.between(5, 6)]).toMatchInlineSnapshot(`
      [
        0.7497433288954198,
        0.9369468663353473,
        997660,
        5.567626251606271,
      ]
    `)
  })

  test('two PRNG streams with the same seed yield different numbers', () => {
    const [one, other] = [new Prng(1, 'network'), new Prng(1, 'disk')]
    expect(one.next()).not.toBe(other.next())
  })
})
