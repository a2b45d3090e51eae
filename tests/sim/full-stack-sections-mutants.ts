/** The mutants that the full-stack simulation with sections must kill. */
import { inFile } from '../mutants/mutant.ts'

export const MOVES_ALONE = inFile('list')('moveRange(slot, movement.last,', 'moveRange(slot, slot,')
