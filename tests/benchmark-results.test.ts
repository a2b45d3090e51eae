import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ratiosOf } from './bench/compare-commits.ts'
import { withFigures } from './bench/readme-figures.ts'
import { PAGE, README, pageOf, readResults } from './bench/results.ts'

test('docs/benchmark-results.md shows the newest results as they were kept', () => {
  expect(readFileSync(PAGE, 'utf8')).toBe(pageOf(readResults()))
})

test('the README has the figures of the newest results', () => {
  const readme = readFileSync(README, 'utf8')
  expect(readme, '`npm run bench` writes the section on figures').toBe(withFigures(readme, readResults()))
})

test('two commits are compared round by round, by the figures that both have', () => {
  const rounds = [
    { theirs: { edit_ms: 2, elections: 0 }, ours: { edit_ms: 3, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 4, elections: 0 }, ours: { edit_ms: 4, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 8, elections: 0 }, ours: { edit_ms: 16, elections: 1, newest: 7 } },
  ]
  expect(ratiosOf(rounds)).toEqual({ edit_ms: { ratio: 1.5, from: 1, to: 2 } })
})
