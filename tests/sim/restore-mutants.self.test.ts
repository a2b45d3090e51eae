/**
 * Each mutant undoes a part of recovery. The search goes on until the first violation, because any change to the
 * product shifts the seeds.
 */
import { expect, test } from 'vitest'
import { firstViolation } from './restore.ts'
import { RESTORE_MUTANTS } from './restore-mutants.ts'

const SEEDS_MAX = 200

test.each(RESTORE_MUTANTS)(
  '$name: the recovery simulation kills this mutant',
  async ({ scenario, invariant, patches }) => {
    const violation = await firstViolation(patches, scenario, SEEDS_MAX)
    expect(violation?.invariant).toMatch(invariant)
  },
)
