/** The table of kills matches the planted mistakes, and every survivor has a reason. */
import { expect, test } from 'vitest'
import { isCaught, isCaughtSoon, pageOf, readKills } from './kills.ts'
import { MUTANTS } from './list.ts'
import { misfits } from './stale-patches.ts'
import { SURVIVORS } from './survivors.ts'

const kills = readKills()

test('every mistake was planted and asked for, and no other stands in the table', () => {
  expect([...kills.keys()]).toEqual(MUTANTS.map(({ name }) => name))
})

test('each has a name of its own', () => {
  const names = MUTANTS.map(({ name }) => name)
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
})

test('every patch fits its file', () => {
  expect(MUTANTS.flatMap((mutant) => misfits(mutant).map((why) => `${mutant.name}: ${why}`))).toEqual([])
})

test('every survivor has a reason, and no other mistake has one', () => {
  const survivors = [...kills.values()].filter((kill) => !isCaught(kill)).map(({ name }) => name)
  expect(survivors.toSorted()).toEqual(Object.keys(SURVIVORS).toSorted())
})

test('`npm test` notices every mistake that `npm test -- --all` notices', () => {
  expect([...kills.values()].filter((kill) => isCaught(kill) && !isCaughtSoon(kill)).map(({ name }) => name)).toEqual([])
})

test('the rendered table has a row for every mutant', () => {
  const page = pageOf(kills)
  expect(MUTANTS.filter(({ name }) => !page.includes(`| ${name} |`))).toEqual([])
})
