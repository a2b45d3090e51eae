/** The simulation of replaced links must find injected bugs in the handling of push addresses. */
import { expect, test } from 'vitest'
import type { Patch } from '../mutants/mutant.ts'
import { FIRST_SUBSCRIBER_SEED, IS_RECONCILED, NEEDS_PRESS, STAYS_WITH_LINK } from './harness/subscribers.ts'
import { searchReplacementSeeds } from './replacement/search.ts'

const patch = (name: string, find: string, replace: string): Patch => ({
  file: `shared/list-client/${name}.ts`,
  find,
  replace,
})

test.each([
  ['a successor keeps the addresses', STAYS_WITH_LINK, patch('list-replica', 'this.#machine.addresses = []', '')],
  [
    'a replacement raises the list to level 7',
    NEEDS_PRESS,
    patch('list-replica', 'forcedLevel: REPLACE_LEVEL', 'forcedLevel: 7'),
  ],
  [
    'switching off leaves the address',
    IS_RECONCILED,
    patch('address-sync', 'owner === machine && own === null', 'false'),
  ],
])('the simulation of replaced links finds a violation if %s', async (_, invariant, mutant) => {
  const results = await searchReplacementSeeds([mutant], 30, FIRST_SUBSCRIBER_SEED)
  expect(results.at(-1)?.violation?.invariant).toBe(invariant)
})
