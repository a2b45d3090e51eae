/** Tests the simulator: it must find planted mistakes. This is a sample of those that it finds quickly; `npm run mutants` runs all. */
import { describe, expect, test } from 'vitest'
import { readKills } from '../mutants/kills.ts'
import type { Kill } from '../mutants/kills.ts'
import { mutantNamed, plant } from '../mutants/inject.ts'

/** Worlds change with the code, so a mistake may need a few more seeds. */
const SEEDS = 20
const SAMPLE = 8
/** These laws need a whole world. */
const SLOW = /livelock|progress|never ends/

/** Some mistakes for each law, the quickest first. */
function sample(kills: readonly Kill[]): readonly string[] {
  const found = kills.filter(
    ({ swarm }) => swarm?.invariant !== undefined && swarm.invariant !== null && swarm.seeds === 1 && !SLOW.test(swarm.invariant),
  )
  const byInvariant = new Map<string, readonly Kill[]>()
  for (const kill of found.toSorted((a, b) => a.swarm!.seeds - b.swarm!.seeds)) {
    byInvariant.set(kill.swarm!.invariant!, [...(byInvariant.get(kill.swarm!.invariant!) ?? []), kill])
  }
  const inTurn = Array.from({ length: SAMPLE }, (_, at) => [...byInvariant.values()].flatMap((kills) => kills[at] ?? [])).flat()
  return inTurn.slice(0, SAMPLE).map(({ name }) => name)
}

describe(`a planted mistake is found within ${SEEDS} seeds`, () => {
  const names = sample([...readKills().values()])

  test.each(names)('%s', async (name) => {
    const { runSeed } = await plant(mutantNamed(name))
    let found: string | null = null
    for (let seed = 1; seed <= SEEDS && found === null; seed++) {
      const { violation } = await runSeed({ seed })
      if (violation !== null) found = `seed ${seed}: ${violation.invariant}`
    }
    expect(found).not.toBeNull()
  })

  test(`these were ${SAMPLE}`, () => {
    expect(names.length).toBe(SAMPLE)
  })
})
