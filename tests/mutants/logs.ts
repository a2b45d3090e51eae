/** Mutants for bugs in the log itself. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const log = inFile('log')
const turn = inFile('stepContext')

export const LOGS: readonly Mutant[] = [
  mutant(
    'appending to a shorter log writes into the longer one that shares its array',
    'ours',
    log(
      'const backing = this.#backing.length === this.lastIndex ? this.#backing : this.#fork(this.#backing.first)',
      'const backing = this.#backing\n    if (backing.length > this.lastIndex) backing.length = this.lastIndex',
      'append',
    ),
  ),
  mutant(
    'where two logs differ is looked up by their lengths',
    'ours',
    log('if (this.#backing === other.#backing) return shorter + 1', 'return shorter + 1', 'divergence'),
  ),
  mutant(
    'log time follows the clock of each leader',
    'ours',
    turn(
      'const time = node.log.lastTime + advance',
      'const time = Math.floor(moment.now) + 0 * advance',
      'appendAsLeader',
    ),
  ),
  mutant(
    'log time includes the time that the leader slept',
    'ours',
    turn(
      'Math.floor(Math.min(moment.now - role.stampedAt, LOG_TIME_STEP_MAX))',
      'Math.floor(moment.now - role.stampedAt)',
      'appendAsLeader',
    ),
  ),
  mutant(
    'fractions of log time are lost',
    'ours',
    turn('? moment.now : role.stampedAt + advance', '? moment.now : moment.now + 0 * advance', 'appendAsLeader'),
  ),
]
