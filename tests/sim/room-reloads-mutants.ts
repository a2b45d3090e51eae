/** The mutants that the simulation of rooms with reloads must kill. */
import { inFile, type Patch } from '../mutants/mutant.ts'
import { ONLY_TO_ITS_PERSON, REPORTED, REPORTED_ONCE } from './kept-room/refusal-checker.ts'

const retainingOutbox = inFile('retainingOutbox')

export const ROOM_RELOAD_MUTANTS: readonly [string, string, Patch][] = [
  [
    'a page does not follow the sessions that it takes over',
    REPORTED,
    inFile('roomConnection')('this.refusals.handleTakeOver(session)', ''),
  ],
  [
    'a reported command is not noted until its deletion is stored',
    REPORTED_ONCE,
    retainingOutbox('this.#storeReported([...this.reportedIds(), idOf(command)])', '', 'markReported'),
  ],
  ["a page reports another person's refusal", ONLY_TO_ITS_PERSON, inFile('refusals')('by === this.me', 'true')],
]
