/** The mutants that the room simulation must kill. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'

const gate = inFile('admission')

export const ROOM_MUTANTS: readonly [string, Patch][] = [
  [
    'a new leader goes on from the state with which it led before',
    gate(
      'log] = [lastApplied, leaderExecution?.applied()]',
      'log] = [lastApplied, log ?? leaderExecution?.applied()]',
      '#scan',
    ),
  ],
  [
    'a new leader does not run again what its log has beyond the applied state',
    gate('log = leaderExecution?.follow(log, body.command.bytes)', 'void body', '#scan'),
  ],
]
