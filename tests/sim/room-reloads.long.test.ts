import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Reloads from './kept-room/reloads.ts'
import { COUNTS } from './seed-counts.ts'

const { runReloadSeed } = await buildWithMutant<typeof Reloads>('tests/sim/kept-room/reloads.ts')

test('O39: each refused command is reported once, in kept and ordinary rooms whose pages reload, crash and leave', async () => {
  const violations: string[] = []
  const covered = new Set<string>()
  for (let seed = 1; seed <= COUNTS.roomReloads; seed++) {
    const { violation, coverage } = await runReloadSeed({ seed })
    if (violation !== null) violations.push(`seed ${seed}: ${violation.invariant}: ${violation.detail}`)
    for (const what of Object.keys(coverage)) covered.add(`${what}, ${seed % 2 === 0 ? 'kept' : 'ordinary'}`)
  }
  expect(violations).toEqual([])
  const cases = ['refused move', 'onRefused after a reload', 'onRefused after leave']
  expect(cases.flatMap((what) => [`${what}, kept`, `${what}, ordinary`]).filter((one) => !covered.has(one))).toEqual([])
})
