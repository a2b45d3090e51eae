/** Mistakes planted in the leader of a room, which runs each command on the state after everything in its log (O1). */
import { describe, expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import { searchCounted } from './room.ts'

const SEEDS = 20

const gate = inFile('gate')

describe('a room in which people count', () => {
  test.each<[string, Patch]>([
    [
      'a new leader goes on from the state with which it led before',
      gate('log] = [lastApplied, completing?.applied()]', 'log] = [lastApplied, log ?? completing?.applied()]', '#scan'),
    ],
    [
      'a new leader does not run again what its log has beyond the applied state',
      gate('log = completing?.follow(log, body.command.bytes)', 'void body', '#scan'),
    ],
  ])('gives a number twice where %s', async (_, ...patches) => {
    const { broken } = await searchCounted(patches, 1, SEEDS, true)
    expect(broken[0]).toContain('no two answers are the same number')
  })
})
