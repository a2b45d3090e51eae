/** The core-only simulation must find injected bugs. */
import { describe, expect, test } from 'vitest'
import { mutantNamed, injectIntoCore } from '../mutants/inject.ts'

/**
 * Seeds to try per mutant. `KILLED_BY` lists the invariants that may be violated first; `nothing throws` means an
 * assertion in the core.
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
    for (let seed = 1; seed <= SEEDS && found === null; seed++) {
      found = (await mutated.runCoreSeed({ seed })).violation?.invariant ?? null
    }
    expect(found).toMatch(invariant)
  })
})
