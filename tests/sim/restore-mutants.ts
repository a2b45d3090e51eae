/** The mutants that the recovery simulation must kill. */
import type { Scenario } from './restore/scenario.ts'
import type { Patch } from '../mutants/mutant.ts'
import { inFile } from '../mutants/mutant.ts'

const VISITS = { servers: 1, usersMeet: false, isKeptAtOnce: true, impatience: 0, hasGuests: false }
const RESTORES: Scenario = { ...VISITS, faults: ['restore server'] }

const NO_SNAPSHOT_CHECK = inFile('divergence')('if (sessions.length === 0) return false', 'return false')

const REUSED_TERM: readonly Patch[] = [
  inFile('termSkip')('return 1 + Math.floor(clock.random() * SKIP_MAX)', 'return 0'),
  inFile('replication')('time: request.prevLogTime', 'time: undefined'),
  inFile('host')('this.#divergence.tick()', ''),
  NO_SNAPSHOT_CHECK,
]

interface Case {
  readonly name: string
  readonly scenario: Partial<Scenario>
  readonly invariant: RegExp
  readonly patches: readonly Patch[]
}

export const RESTORE_MUTANTS: readonly Case[] = [
  {
    name: 'G10 G11: a restored keeper reuses a term, and nobody compares times or checksums',
    scenario: RESTORES,
    invariant: /same state|lost silently|stuck/,
    patches: REUSED_TERM,
  },
  {
    name: 'G13: a keeper stores the conflicts that it finds in its own registry',
    scenario: { ...VISITS, faults: ['partition'], isKeptAtOnce: false, impatience: 1 },
    invariant: /lost silently/,
    patches: [
      inFile('conflictPlan')('if (level < CONFLICT_LEVEL)', 'if (true)'),
      inFile('recoveryStrategy')('isSecondHand, person.id,', 'isSecondHand, undefined,'),
    ],
  },
  {
    name: 'G10: a fresh copy discards the old log',
    scenario: { ...VISITS, servers: 0, faults: ['fresh copy'], impatience: 1 },
    invariant: /lost silently/,
    patches: [inFile('retireNodes')('retired: true, isCopied: true', 'retired: true')],
  },
  {
    name: 'K12: the tab that pressed Stop waits for the keeper',
    scenario: { ...VISITS, faults: ['keep and stop'] },
    invariant: /without a press/,
    patches: [inFile('keepRequests')("this.#isStopPending ? this.#afterStop() : 'done'", "'done'")],
  },
  {
    name: 'K20: a keeper waits for the vote of its own damaged node',
    scenario: { ...VISITS, faults: ['damage server'] },
    invariant: /without a press/,
    patches: [inFile('listRepair')('member.forceWhenPossible()', '')],
  },
  {
    name: 'K48: an encrypted keeper promotes no successor after Stop',
    scenario: { ...VISITS, isEncrypted: true, usersMeet: true, faults: ['keep and stop'] },
    invariant: /hands over/,
    patches: [inFile('autopilot')('>= voterSlots)', '>= voterSlots || cluster.votesAlone)')],
  },
  {
    name: 'G10 G11: an encrypted keeper reuses a term after a rollback, and nobody compares times or checksums',
    scenario: { ...VISITS, isEncrypted: true, faults: ['damage server'] },
    invariant: /same state|lost silently|stuck/,
    patches: REUSED_TERM,
  },
]
