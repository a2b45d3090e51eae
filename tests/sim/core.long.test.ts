/** Self-tests of the core-only simulation: runs are deterministic, cover the intended events, and kill mutants. */
import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { runCoreSeed } from './core/run.ts'
import { mutantNamed, injectIntoCore } from '../mutants/inject.ts'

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

/**
 * Seeds to try per mutant. `KILLED_BY` lists the invariants that may be violated first; `nothing throws` means an assertion in the core.
 */
const SEEDS = 60
const KILLED_BY: Readonly<Record<string, RegExp>> = {
  'two votes in a term': /Election Safety|one vote a term|nothing throws/,
  'half of an even number is a majority': /Election Safety|Leader Completeness|committed on a quorum/,
  'votes are a number: a removed node counts itself': /Election Safety|Log Matching|Leader Completeness|nothing throws/,
  'the last terms are not compared (5.4.1)': /Leader Completeness|State Machine Safety/,
  'prevLogTerm is not compared (5.3)': /Log Matching|State Machine Safety/,
  'a node that its own uncommitted log removes does not campaign (4.2.2)': /progress once all is well/,
}

describe(`core-only simulator self-test, with up to ${SEEDS} seeds`, () => {
  test.each(Object.entries(KILLED_BY))('the core-only simulation kills the mutant "%s"', async (name, invariant) => {
    const mutated = await injectIntoCore(mutantNamed(name))
    let found: string | null = null
    for (let seed = 1; seed <= SEEDS && found === null; seed++) found = (await mutated.runCoreSeed({ seed })).violation?.invariant ?? null
    expect(found).toMatch(invariant)
  })
})
