/** The mutants that the simulation of large changes in a room must kill. */
import { inFile, type Patch } from '../mutants/mutant.ts'

export const ROOM_FORMAT_MUTANTS: readonly [string, Patch][] = [
  ['the parts of a failed leader are kept', inFile('roomParts')('index === 0 ? [] : parts', 'parts', 'withPart')],
  [
    'a leader skips the parts in its log',
    inFile('admission')('else if (!isPart(body.command)) continue', 'else continue', '#scan'),
  ],
]
