/** The mutants that the simulation of a room's timers must kill. */
import { inFile, type Patch } from '../mutants/mutant.ts'
import { FIRES_ONCE, NEVER_EARLY, REAL_TIME, SAME_TIME } from './room/timers-run.ts'

export const ROOM_TIMER_MUTANTS: readonly [string, readonly string[], Patch][] = [
  [
    'a leader decides on the applied state instead of its whole log',
    [FIRES_ONCE],
    inFile('roomReplica')('dueTask(upgrade.value)', 'dueTask(this.#machine.kept)', '#complete'),
  ],
  [
    "members ignore the leader's clock",
    [NEVER_EARLY, SAME_TIME],
    inFile('clockSync')('this.#clock.adjust(time, roundTrip)', '', 'handleFrame'),
  ],
  [
    'a member believes every jump of its clock',
    [NEVER_EARLY, REAL_TIME],
    inFile('clockSync')('decide(roomTime - time)', 'decide(-Infinity)', 'handleFrame'),
  ],
  [
    'a leader runs commands before it has verified a jump of its clock',
    [REAL_TIME],
    inFile('roomReplica')('rules.clock?.unverifiedJump() ? 0', 'false ? 0', 'constructor'),
  ],
]
