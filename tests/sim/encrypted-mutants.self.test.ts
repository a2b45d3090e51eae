/** Each mutant removes a rule of the encrypted keeper. The search goes on until the first violation. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { EARLY_GRANT, EARLY_SIGNAL } from '../mutants/keeper.ts'
import { inFile, mutant, type Mutant } from '../mutants/mutant.ts'
import type * as Run from './encrypted/run.ts'

const SEEDS_MAX = 200
const keeperRun = inFile('keeperRun')
const keeperSignaling = inFile('keeperSignaling')
/** A member that finds itself diverged forces a cluster (G10c). */
const SAFETY = /same state|stale read|one winner|lost silently|no page stops|retired|force no cluster/

const CASES: readonly (Mutant & { readonly invariant: RegExp })[] = [
  { ...EARLY_GRANT, invariant: /fenced/ },
  { ...EARLY_SIGNAL, invariant: SAFETY },
  {
    ...mutant('K43: a signal leaves the tab before its writes', 'ours', keeperSignaling('flush()', '', 'connect')),
    invariant: SAFETY,
  },
  {
    ...mutant(
      "K43: a signal reaches the keeper's own tab before its barrier",
      'ours',
      keeperSignaling(
        'this.#withoutBarrier.push(bytes)',
        'void Promise.resolve().then(() => this.#ports.deliverToTab(bytes))',
      ),
    ),
    invariant: SAFETY,
  },
  {
    ...mutant(
      'K44a: the server trusts a cached prefix',
      'ours',
      inFile('firstPart')("hash.digest().toString('base64url', 0, CHECKSUM_BYTES) === sum", 'true'),
    ),
    invariant: /starts from the server's log/,
  },
  {
    ...mutant(
      'K45: phones vote beside an encrypted keeper',
      'ours',
      keeperRun('votesAlone: true', 'votesAlone: false'),
    ),
    invariant: /force no cluster/,
  },
]

test.each(CASES)('$name: the encrypted simulation kills this mutant', async ({ patches, invariant }) => {
  const { runEncryptedSeed } = await buildWithMutant<typeof Run>('tests/sim/encrypted/run.ts', patches)
  let violated: string | undefined
  for (let seed = 1; seed <= SEEDS_MAX && violated === undefined; seed++) {
    violated = (await runEncryptedSeed({ seed })).violation?.invariant
  }
  expect(violated).toMatch(invariant)
})
