/** The stored results match the list of mutants, and every survivor has a reason. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isCaught, isCaughtInGate, pageOf, readKills } from './kills.ts'
import { MUTANTS } from './list.ts'
import { SURVIVORS } from './survivors.ts'

const kills = readKills()

test('kills.jsonl has a result for every mutant and for nothing else', () => {
  expect([...kills.keys()]).toEqual(MUTANTS.map(({ name }) => name))
})

test('every mutant has a unique name', () => {
  const names = MUTANTS.map(({ name }) => name)
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
})

test('exactly the surviving mutants have a stated reason', () => {
  const survivors = [...kills.values()].filter((kill) => !isCaught(kill)).map(({ name }) => name)
  expect(survivors.toSorted()).toEqual(Object.keys(SURVIVORS).toSorted())
})

test('the test or seed that killed each mutant in the last `npm run mutants` is part of `npm test -- --all`', () => {
  expect([...kills.values()].filter((kill) => isCaught(kill) && !isCaughtInGate(kill)).map(({ name }) => name)).toEqual(
    [],
  )
})

test('every test file that killed a mutant still exists', () => {
  const files = new Set(
    [...kills.values()].flatMap(({ test: killer }) => (killer === null || killer.file === '' ? [] : [killer.file])),
  )
  expect([...files].filter((file) => !existsSync(join(import.meta.dirname, '../..', file)))).toEqual([])
})

test('the rendered table has a row for every mutant', () => {
  const page = pageOf(kills)
  expect(MUTANTS.filter(({ name }) => !page.includes(`| ${name} |`))).toEqual([])
})
