/** The mutants that the room simulation must kill. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'

const gate = inFile('admission')

export const ROOM_MUTANTS: readonly [string, Patch][] = [
  [
    'a new leader goes on from the state with which it led before',
    gate(
      'logState] = [lastApplied, leaderExecution?.applied()]',
      'logState] = [lastApplied, logState ?? leaderExecution?.applied()]',
      '#scan',
    ),
  ],
  [
    'a new leader does not run again what its log has beyond the applied state',
    gate('logState = leaderExecution?.follow(logState, body.command.bytes)', 'void body', '#scan'),
  ],
]
