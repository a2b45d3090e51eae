/** The mutants that the quorum-loss simulation must kill. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'

const keptLog = inFile('storedLog')
const COMMITTED =
  'return { snapshot: compaction?.snapshot ?? null, entries: entries.filter(({ index }) => index <= arguments[0].commitIndex) }'

export const QUORUM_LOSS_MUTANTS: readonly [string, number, ...Patch[]][] = [
  [
    'only what is known to be committed goes on and comes in',
    51,
    keptLog(
      'entries: log.slice(log.base.index + 1)',
      'entries: log.slice(log.base.index + 1, arguments[0].commitIndex)',
    ),
    keptLog('return { snapshot: compaction?.snapshot ?? null, entries }', COMMITTED),
  ],
  [
    'an old copy goes without being brought in',
    7,
    inFile('reconciler')('if (missing?.length === 0)', 'if (missing !== null)'),
    inFile('reconciler')('of missing ?? []', 'of missing?.slice(0, 0) ?? []'),
  ],
  [
    'what came in counts as never seen',
    25,
    inFile('replica')('this.#sessions.merge(table, this.#time, at === 0 ? timeAdvance : 0)', 'void [table, at]'),
  ],
  [
    'nobody has what was taken in another cluster',
    31,
    inFile('diff')(
      "if (isNew && had !== undefined && has === undefined) this.#set('holder', old, now)\n    else ",
      'if (!isNew) ',
    ),
  ],
  [
    'a page opens with the copy from before, which is kept for a minute',
    73,
    inFile('reconciler')('(!isVoting && !isKept && clock.now()', '(clock.now()'),
    inFile('previousCluster')('strategy.hasAll(here.replica, { log, replica })', 'false'),
  ],
]
