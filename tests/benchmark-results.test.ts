import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ratiosOf } from './bench/compare-commits.ts'
import { PARTS, argsFor, isStored, readOptions } from './bench/options.ts'
import { PAGE, README, readResults, type Results } from './bench/results.ts'
import { withFigures, withResults } from './bench/tables.ts'

test('docs/benchmarks.md shows the newest stored results', () => {
  const page = readFileSync(PAGE, 'utf8')
  expect(page, '`npm run bench` writes the table of results').toBe(withResults(page, readResults()))
})

test('the README has the figures of the newest results', () => {
  const readme = readFileSync(README, 'utf8')
  expect(readme, '`npm run bench` writes the section on figures').toBe(withFigures(readme, readResults()))
})

const EMPTY_PAGE = '\n## Results\n\n\n## Method\n'

test('the result table judges ratios and round trips against their aims, and names the commit of each part', () => {
  const figures = {
    latency_room_join_ms: 1_500,
    latency_room_join_y_webrtc_ms: 1_500,
    latency_leader_edit_ms: 62,
    latency_leader_edit_trips: 0.62,
    latency_edit_y_webrtc_ms: 52,
  }
  const page = withResults(EMPTY_PAGE, {
    latency: { commit: 'bbb', machine: 'a machine', figures },
    core: { commit: 'aaa', machine: 'a machine', figures: {} },
  })
  expect(page).toContain('| 1,500 ms (1×) | y-webrtc: 1,500 ms | under 1×: missed |')
  expect(page).toContain('| 62 ms (0.6 R) | y-webrtc: 52 ms | at most 0.6 R: met |')
  expect(page).toContain('| The heap with that list | not measured |  | under 15 MB |')
  expect(page).toContain('Measured at aaa (`core`); bbb (`latency`).')
})

test('the result table names the parts that ran on another machine', () => {
  const page = withResults(EMPTY_PAGE, {
    latency: { commit: 'aaa', machine: 'a fast machine', figures: {} },
    class: { commit: 'aaa', machine: 'a slow machine', figures: {} },
  })
  expect(page).toContain('measured on a fast machine.')
  expect(page).toContain('`class` ran on a slow machine.')
})

test('once every part is stored, a row whose figure no part reports is an error', () => {
  const results: Results = Object.fromEntries(PARTS.map((part) => [part, { commit: 'aaa', machine: 'a machine', figures: {} }]))
  expect(() => withResults(EMPTY_PAGE, results)).toThrow('no part reports')
})

test("the latency options reach the part's process, and only a run with their defaults is stored", () => {
  expect(isStored('latency', readOptions([]))).toBe(true)
  for (const option of ['--round-trip=0', '--case=link,edit', '--samples=1', '--timeline']) {
    const options = readOptions(['--only=latency', option])
    expect(readOptions(argsFor('latency', options))).toEqual(options)
    expect(isStored('latency', options)).toBe(false)
  }
})

test('comparing two commits gives a ratio for each round, for the figures that both report', () => {
  const rounds = [
    { theirs: { edit_ms: 2, elections: 0 }, ours: { edit_ms: 3, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 4, elections: 0 }, ours: { edit_ms: 4, elections: 1, newest: 7 } },
    { theirs: { edit_ms: 8, elections: 0 }, ours: { edit_ms: 16, elections: 1, newest: 7 } },
  ]
  expect(ratiosOf(rounds)).toEqual({ edit_ms: { ratio: 1.5, from: 1, to: 2 } })
})
