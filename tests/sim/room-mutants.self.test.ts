/** Mutants of a room's leader, which must run each command on the state that results from its whole log (O1). */
import { describe, expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import { searchRoomSeeds } from './room.ts'

const SEEDS = 20

const gate = inFile('admission')

describe('room simulation self-test', () => {
  test.each<[string, Patch]>([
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
  ])('the room simulation finds a duplicate counter value with the mutant in which %s', async (_, ...patches) => {
    const { broken } = await searchRoomSeeds(patches, 1, SEEDS, true)
    expect(broken[0]).toContain('no two answers are the same number')
  })
})
