import { expect, onTestFinished, test } from 'vitest'
import { MUTANTS } from './list.ts'
import { unitTests } from './units.ts'

const patchesOf = (name: string) => MUTANTS.find((mutant) => mutant.name === name)!.patches

test('a mutant is tested without the code of the previous one, which a cache could still hold', async () => {
  const units = await unitTests(() => {})
  onTestFinished(() => units.close())
  expect(await units.run(patchesOf('a leader counts itself as silent'))).toMatchObject({
    file: 'tests/raft/check-quorum.test.ts',
  })
  expect(await units.run(patchesOf('a leader that removed itself counts itself for reads'))).toMatchObject({
    file: 'tests/raft/reads.test.ts',
  })
})
