/** The mutants that the simulation of an encrypted list with names must kill. */
import type { Patch } from '../mutants/mutant.ts'
import { IS_GENUINE, NEVER_RETURNS, REACHES_VISITORS, SETTLES } from './encrypted/names.ts'

const patch = (name: string, find: string, replace: string): Patch => ({
  file: `shared/list-client/${name}.ts`,
  find,
  replace,
})

export const NAME_MUTANTS: readonly [string, string, Patch][] = [
  [
    "a name is recorded under another person's id",
    IS_GENUINE,
    patch('known-names', '{ id: person.id, name: person.name,', '{ id: hellos[0]!.person.id, name: person.name,'),
  ],
  [
    'a keeper does not store its table',
    REACHES_VISITORS,
    patch('name-exchange', 'lastApplied === 0 || link.isReplaced', 'lastApplied === 0 || this.#isKeeper'),
  ],
  ['the older name wins', NEVER_RETURNS, patch('known-names', 'entry.at > other.at', 'entry.at < other.at')],
  [
    'a HELLO is repeated without a change',
    SETTLES,
    patch('name-exchange', 'this.#resentAt = clock.now()', 'this.#resentAt = clock.now(); this.#resendHello()'),
  ],
]
