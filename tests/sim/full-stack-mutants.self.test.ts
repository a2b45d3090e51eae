/**
 * Self-test of the full-stack simulator: it must kill a sample of the mutants that it finds quickly. `npm run mutants`
 * runs all of them.
 */
import { describe, expect, test } from 'vitest'
import { readKills } from '../mutants/kills.ts'
import type { Kill } from '../mutants/kills.ts'
import { mutantNamed, inject } from '../mutants/inject.ts'

/** Runs change with the code, so killing a mutant may take a few more seeds than recorded. */
const SEEDS = 20
const SAMPLE = 8
/** Violations of these invariants take a full run to show, so the sample skips them. */
const SLOW = /livelock|progress|never ends/

/** Picks a few mutants for each invariant, the fastest to kill first. */
function sample(kills: readonly Kill[]): readonly string[] {
  const found = kills.filter(
    ({ swarm }) =>
      swarm?.invariant !== undefined && swarm.invariant !== null && swarm.seeds === 1 && !SLOW.test(swarm.invariant),
  )
  const byInvariant = new Map<string, readonly Kill[]>()
  for (const kill of found.toSorted((a, b) => a.swarm!.seeds - b.swarm!.seeds)) {
    byInvariant.set(kill.swarm!.invariant!, [...(byInvariant.get(kill.swarm!.invariant!) ?? []), kill])
  }
  const inTurn = Array.from({ length: SAMPLE }, (_, at) =>
    [...byInvariant.values()].flatMap((kills) => kills[at] ?? []),
  ).flat()
  return inTurn.slice(0, SAMPLE).map(({ name }) => name)
}

describe(`full-stack simulator self-test, with up to ${SEEDS} seeds`, () => {
  const names = sample([...readKills().values()])

  test.each(names)('the full-stack simulation kills the mutant "%s"', async (name) => {
    const { runSeed } = await inject(mutantNamed(name))
    let found: string | null = null
    for (let seed = 1; seed <= SEEDS && found === null; seed++) {
      const { violation } = await runSeed({ seed })
      if (violation !== null) found = `seed ${seed}: ${violation.invariant}`
    }
    expect(found).not.toBeNull()
  })

  test(`the sample contains ${SAMPLE} mutants`, () => {
    expect(names.length).toBe(SAMPLE)
  })
})
