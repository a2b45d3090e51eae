/** Each mutant weakens the fence of a shared log (K61). The search goes on until the first violation. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { inFile, mutant } from '../mutants/mutant.ts'
import { FIRST_DATABASE_SEED } from './database/server-pair.ts'
import { FENCED } from './database/server.ts'
import type * as Run from './encrypted/run.ts'

const SEEDS_MAX = 200
const model = inFile('databaseModel')

const MUTANTS = [
  mutant(
    'K61: signals and barriers skip the fence of a shared log',
    'ours',
    inFile('hold')('log.isShared === true &&', 'false &&', '#work'),
  ),
  mutant(
    'K61: a request succeeds if any fence of its shared statement passes',
    'ours',
    inFile('batcher')('(await batch.succeeded).has(key)', '(await batch.succeeded).size > 0', 'add'),
  ),
  mutant(
    'K61: a shared statement checks no fence',
    'ours',
    inFile('sharedStatementsModel')('passes(current, fence)', 'true', '#send'),
  ),
  mutant('K61: the fence lacks the count of writes', 'ours', model('&& row.writes === fence.writes', '', 'passes')),
  mutant(
    "K61: the fence lacks the database's incarnation",
    'ours',
    model('&& incarnation === fence.incarnation', '', 'passes'),
  ),
]

test.each(MUTANTS)('$name: the simulation with a database kills this mutant', async ({ patches }) => {
  const { runEncryptedSeed } = await buildWithMutant<typeof Run>('tests/sim/encrypted/run.ts', patches)
  let violated: string | undefined
  for (let k = 0; k < SEEDS_MAX && violated === undefined; k++) {
    // The mixes of these seeds have the most rollbacks.
    violated = (await runEncryptedSeed({ seed: FIRST_DATABASE_SEED + 4 * k + 1 })).violation?.invariant
  }
  expect(violated).toBe(FENCED)
})
