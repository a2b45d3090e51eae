/** The mutants that the opening simulation of rooms must kill. */
import type { Patch } from '../mutants/mutant.ts'

const file = 'shared/host/join-read.ts'

export const ROOM_OPENING_MUTANTS: readonly [string, Patch][] = [
  [
    'a leader does not confirm that it still leads',
    {
      file,
      find: 'reads.linearizable(() => options.replica.lastApplied)',
      replace: 'Promise.resolve(options.replica.lastApplied)',
    },
  ],
  ['a newcomer takes any fetched log as current', { file, find: '>= this.#reply.index', replace: '> 0' }],
  [
    'a second call uses the read of the first',
    { file: 'library/room/catch-up.ts', find: 'isFirstCall &&', replace: '' },
  ],
]
