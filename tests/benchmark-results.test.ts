import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ratiosOf } from './bench/compare-commits.ts'
import { PAGE, README, readResults } from './bench/results.ts'
import { withFigures, withResults } from './bench/tables.ts'

test('docs/benchmarks.md shows the newest stored results', () => {
  const page = readFileSync(PAGE, 'utf8')
  expect(page, '`npm run bench` writes the table of results').toBe(withResults(page, readResults()))
})

test('the README has the figures of the newest results', () => {
  const readme = readFileSync(README, 'utf8')
  expect(readme, '`npm run bench` writes the section on figures').toBe(withFigures(readme, readResults()))
})

test('comparing two commits gives a ratio for each round, for the figures that both report', () => {
  const rounds = [
    { theirs: { edit_ms: 2, elections: 0 }, ours: { edit_ms: 3, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 4, elections: 0 }, ours: { edit_ms: 4, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 8, elections: 0 }, ours: { edit_ms: 16, elections: 1, newest: 7 } },
  ]
  expect(ratiosOf(rounds)).toEqual({ edit_ms: { ratio: 1.5, from: 1, to: 2 } })
})
