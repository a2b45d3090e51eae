/** The mutants that the encrypted simulation must kill. */
import { EARLY_GRANT, EARLY_SIGNAL } from '../mutants/keeper.ts'
import { inFile, mutant, type Mutant } from '../mutants/mutant.ts'

const keeperRun = inFile('keeperRun')
const keeperSignaling = inFile('keeperSignaling')
/** A member that finds itself diverged forces a cluster (G10c). */
const SAFETY = /same state|stale read|one winner|lost silently|no page stops|retired|force no cluster/

export const ENCRYPTED_MUTANTS: readonly (Mutant & { readonly invariant: RegExp })[] = [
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

export const NO_HINT_FLUSH = inFile('visit')('client.host.flushHints()', '')
