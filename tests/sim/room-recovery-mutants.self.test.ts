/** The simulation of rooms with forced clusters and restored storage must find injected bugs. */
import { expect, test } from 'vitest'
import { searchRecovery } from './room.ts'
import { ROOM_RECOVERY_MUTANTS } from './room-recovery-mutants.ts'

const MUTANT_SEEDS = 30

test.each(ROOM_RECOVERY_MUTANTS)(
  'the room simulation finds a violation if %s',
  async (_, invariant, patches, firstSeed) => {
    const results = await searchRecovery(patches, firstSeed, MUTANT_SEEDS)
    expect(results.at(-1)?.violation?.invariant).toBe(invariant)
  },
)
