/** Mutants for bugs in how a server keeps lists, and in who votes beside it. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const besideKeeper = inFile('keeperVoters')

export const EARLY_GRANT = mutant(
  'an encrypted log is granted during a write of its previous holder',
  'ours',
  inFile('logLock')('await this.#previousClosed', '', '#displace'),
)

export const EARLY_SIGNAL = mutant(
  'a signal is forwarded before the encrypted log is durable',
  'ours',
  inFile('hold')("if (request.type === 'signal') seat.signal(request.to, request.bytes)", ''),
  inFile('hold')(
    'this.#queue.push({ request, reply })',
    "this.#queue.push({ request, reply }); if (request.type === 'signal') this.#options.seat.signal(request.to, request.bytes)",
  ),
)

export const KEEPING: readonly Mutant[] = [
  mutant(
    'beside a keeper, a hidden phone keeps its vote',
    'ours',
    besideKeeper('(tab?.seen === true && isListUsed)', 'isListUsed', 'isEligibleVoter'),
  ),
  mutant(
    'beside a keeper, phones keep their votes although nobody uses the list',
    'ours',
    besideKeeper('(tab?.seen === true && isListUsed)', 'tab?.seen === true', 'isEligibleVoter'),
  ),
  mutant('a keeper has a single other voter', 'ours', besideKeeper('most - (most % 2)', 'most', 'assignVoterPairs')),
  mutant(
    'a keeper that is started again waits before it leads',
    'ours',
    inFile('autopilotDriver')(' || isToKeeper', '', 'advise'),
  ),
  mutant(
    'a keeper that stops gives its vote to a tab that may be gone',
    'ours',
    inFile('autopilot')('leavingSince(cluster)', '-Infinity', 'promote'),
  ),
  mutant(
    'a stopping keeper does not wait until the tabs have a quorum without it',
    'ours',
    inFile('headlessMember')('timeout > 0 && isNeeded(this.client.host)', 'timeout < 0', 'close'),
  ),
  mutant(
    'a kept list is opened again for each tab',
    'ours',
    inFile('openLists')(
      'if (known !== undefined || this.#isClosed) return known ?? Promise.resolve(null)',
      'if (this.#isClosed) return known ?? Promise.resolve(null)',
      'open',
    ),
  ),
  mutant(
    'a keeper counts as stored what the disk has not taken',
    'ours',
    inFile('storage')('batch([...changes], { sync: true })', 'batch([...changes], { sync: false })', '#write'),
  ),
  EARLY_GRANT,
  EARLY_SIGNAL,
  mutant(
    'the previous holder of an encrypted log is not fenced',
    'ours',
    inFile('logLock')('this.#hold?.fence()', '', '#displace'),
  ),
  mutant(
    'the records of an encrypted log are not chained',
    'ours',
    inFile('logRecords')('tagOf(previous)', '[0]', 'associatedData'),
  ),
]
