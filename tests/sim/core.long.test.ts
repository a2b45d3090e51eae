/** Runs of the core-only simulation are deterministic and cover the intended events. */
import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { runCoreSeed } from './core/run.ts'

async function traceOf(seed: number): Promise<{ readonly lines: readonly string[]; readonly hash: string }> {
  const lines: string[] = []
  await runCoreSeed({ seed, trace: (line) => lines.push(line) })
  return { lines, hash: createHash('sha256').update(lines.join('\n')).digest('hex') }
}

describe('determinism of the core-only simulation', () => {
  test.each([3, 41, 72])('core-only seed %i gives a byte-identical trace when run again', async (seed) => {
    const first = await traceOf(seed)
    expect(first.lines.length).toBeGreaterThan(500)
    expect((await traceOf(seed)).hash).toBe(first.hash)
  })

  test('a core-only run has the same result with and without tracing', async () => {
    const result = await runCoreSeed({ seed: 7 })
    expect(await runCoreSeed({ seed: 7, trace: () => {} })).toEqual(result)
    expect(result).toMatchObject({ seed: 7, violation: null })
    expect(result.steps).toBeGreaterThan(5_000)
  })
})

const EXPECTED_EVENTS = [
  'its write is lost',
  'its write is landed',
  'its write is late',
  'leaves',
  'is frozen',
  'hands over',
  'is asked to change',
  'installs a snapshot',
]

test('20 core-only seeds cover many elections, reads, snapshots, lost and late writes, farewells and membership changes', async () => {
  const seen = new Set<string>()
  let [reigns, answered] = [0, 0]
  for (let seed = 1; seed <= 20; seed++) {
    const trace = (line: string): void => {
      for (const what of EXPECTED_EVENTS) if (line.includes(what)) seen.add(what)
    }
    const result = await runCoreSeed({ seed, trace })
    reigns += result.reigns
    answered += result.answered
  }
  expect([...seen].toSorted()).toEqual(EXPECTED_EVENTS.toSorted())
  expect(reigns).toBeGreaterThan(100)
  expect(answered).toBeGreaterThan(100)
})
