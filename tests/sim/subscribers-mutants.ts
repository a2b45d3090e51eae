/** The mutants that the simulation of replaced links with push addresses must kill. */
import type { Patch } from '../mutants/mutant.ts'
import { IS_RECONCILED, STAYS_WITH_LINK } from './harness/subscribers.ts'

const patch = (name: string, find: string, replace: string): Patch => ({
  file: `shared/list-client/${name}.ts`,
  find,
  replace,
})

export const SUBSCRIBER_MUTANTS: readonly [string, string, Patch][] = [
  ['a successor keeps the addresses', STAYS_WITH_LINK, patch('list-replica', 'this.#machine.addresses = []', '')],
  [
    'switching off leaves the address',
    IS_RECONCILED,
    patch('address-sync', 'owner === machine && own === null', 'false'),
  ],
]
