/** Mutants for bugs in the log itself. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const log = inFile('log')
const stepContext = inFile('stepContext')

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
    log('if (this.#backing === other.#backing) return commonLastIndex + 1', 'return commonLastIndex + 1', 'divergence'),
  ),
  mutant(
    'log time follows the clock of each leader',
    'ours',
    stepContext(
      'const logTime = node.log.lastTime + elapsedTime',
      'const logTime = Math.floor(moment.now) + 0 * elapsedTime',
      'appendAsLeader',
    ),
  ),
  mutant(
    'log time includes the time that the leader slept',
    'ours',
    stepContext(
      'Math.floor(Math.min(moment.now - role.stampedAt, LOG_TIME_STEP_MAX))',
      'Math.floor(moment.now - role.stampedAt)',
      'appendAsLeader',
    ),
  ),
  mutant(
    'fractions of log time are lost',
    'ours',
    stepContext(
      '? moment.now : role.stampedAt + elapsedTime',
      '? moment.now : moment.now + 0 * elapsedTime',
      'appendAsLeader',
    ),
  ),
]
