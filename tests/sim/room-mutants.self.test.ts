/** Mutants of a room's leader, which must run each command on the state that results from its whole log (O1). */
import { describe, expect, test } from 'vitest'
import { searchRoomSeeds } from './room.ts'
import { ROOM_MUTANTS } from './room-mutants.ts'

const SEEDS = 20

describe('room simulation self-test', () => {
  test.each(ROOM_MUTANTS)(
    'the room simulation finds a duplicate counter value with the mutant in which %s',
    async (_, ...patches) => {
      const { broken } = await searchRoomSeeds(patches, 1, SEEDS, true)
      expect(broken[0]).toContain('no two answers are the same number')
    },
  )
})
