import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ratiosOf } from './bench/compare-commits.ts'
import type { Figures } from './bench/figures.ts'
import { DEFAULT_PARTS, argsFor, isStored, readOptions } from './bench/options.ts'
import { regressions } from './bench/regressions.ts'
import { AIMS, PAGE, README, readResults, type Measured, type Results, type Run } from './bench/results.ts'
import { aimsPage, withFigures, withResults } from './bench/tables.ts'

const REFRESH = '`npm run bench -- --only size` rewrites the tables'

test('docs/benchmarks.md shows the newest stored results', () => {
  const page = readFileSync(PAGE, 'utf8')
  expect(page, REFRESH).toBe(withResults(page, readResults()))
})

test('the README has the figures of the newest results', () => {
  const readme = readFileSync(README, 'utf8')
  expect(readme, REFRESH).toBe(withFigures(readme, readResults()))
})

test('aims.md judges the newest stored results', () => {
  expect(readFileSync(AIMS, 'utf8'), REFRESH).toBe(aimsPage(readResults()))
})

const EMPTY_PAGE = '\n## Results\n\n\n## Figures\n\n\n## Method\n'

function measured(figures: Figures, run: Partial<Run> = {}): Measured {
  return { release: '1.1.0', startedAt: '2030-02-03T10:00:00Z', commit: 'abc123', machine: 'a laptop', ...run, figures }
}

test('the table of aims judges ratios and round trips', () => {
  const figures = {
    latency_room_join_ms: 1_500,
    latency_room_join_y_webrtc_ms: 1_500,
    latency_leader_edit_ms: 62,
    latency_leader_edit_trips: 0.62,
    latency_edit_y_webrtc_ms: 52,
  }
  const page = aimsPage({ latency: measured(figures) })
  expect(page).toContain('| 1,500 ms (1×) | y-webrtc: 1,500 ms | under 1×: missed |')
  expect(page).toContain('| 62 ms (0.6 R) | y-webrtc: 52 ms | at most 0.6 R: met |')
  expect(page).toContain('| The heap with that list | not measured |  | under 15 MB |')
})

test('a measurement that hit its time limit is not printed as a time, and misses its aim', () => {
  const page = aimsPage({
    class: measured({
      class_40_at_once_there_ms_max: 120_000,
      class_40_at_once_without: 29,
      class_40_in_turn_seen_ms_max: 20_000,
    }),
    play: measured({ play_folder_move_ms_p99: 111, play_folder_unanswered: 1 }),
  })
  expect(page).toContain('| 29 of 40 had no list after 2 minutes |')
  expect(page).toContain('at the end: 1 |  | under 250 ms: missed |')
  expect(page).not.toMatch(/20,000 ms|111 ms/)
})

const OLDER = { release: '1.0.0', startedAt: '2030-01-01T10:00:00Z', machine: 'a phone' }

test.each([
  ['the page', withResults],
  ['the README', withFigures],
])('%s names the release and date of the run, ignoring sizes and parts without a row', (_, write) => {
  const page = write(EMPTY_PAGE, {
    latency: measured({ latency_link_ms: 1 }),
    crashes: measured({ handoff_ms_p50: 1 }),
    size: measured({ page_gzip_kb: 1 }, OLDER),
    sim: measured({ sim_events_per_s: 1 }, OLDER),
  })
  expect(page).toContain('one run of Flotilla 1.1.0 on 2030-02-03, with a laptop')
})

test('the page and the README say when figures come from different runs, even of one day', () => {
  const results = {
    core: measured({ core_commits_per_s: 1 }, { startedAt: '2030-02-03T12:00:00Z' }),
    latency: measured({ latency_link_ms: 1 }),
    crashes: measured({ handoff_ms_p50: 1 }, OLDER),
  }
  expect(withResults(EMPTY_PAGE, results)).toContain('- Flotilla 1.0.0 on 2030-01-01, with a phone: `crashes`')
  expect(withFigures(EMPTY_PAGE, results)).toContain(
    '3 runs of Flotilla 1.1.0 on 2030-02-03 and Flotilla 1.0.0 on 2030-01-01',
  )
})

test.each<[string, Figures, readonly string[]]>([
  ['ignores a time that grew by less than a fifth', { open_50k_ms: 119 }, []],
  ['reports a time that grew by more', { open_50k_ms: 121 }, ['121 ms, was 100 ms']],
  ['ignores a time that doubled like its peer', { room_join_ms: 200, room_join_yjs_ms: 100 }, []],
  [
    'reports a time that fell behind its peer',
    { room_join_yjs_ms: 25 },
    ['100 ms (y-webrtc: 25 ms), was 100 ms (y-webrtc: 50 ms)'],
  ],
  ['ignores a rate that rose', { core_commits_per_s: 200 }, []],
  ['reports a rate that fell', { core_commits_per_s: 70 }, ['70, was 100']],
  ['reports a count that was zero', { join_elections_full: 1 }, ['1, was 0']],
])('the comparison with stored figures %s', (_, changes, expected) => {
  const before = {
    open_50k_ms: 100,
    room_join_ms: 100,
    room_join_yjs_ms: 50,
    core_commits_per_s: 100,
    join_elections_full: 0,
  }
  const lines = regressions({ tabs: measured(before) }, { tabs: measured({ ...before, ...changes }) })
  expect(lines).toEqual(expected.map((text) => expect.stringContaining(text)))
})

test('the comparison with stored figures skips those that a run of only some cases lacks', () => {
  const stored = readResults()
  expect(regressions(stored, { ...stored, latency: measured({}) })).toEqual([])
})

test('a run with fewer closings or a shorter log is not stored', () => {
  expect(isStored('crashes', readOptions(['--closings=2']))).toBe(false)
  expect(isStored('join', readOptions(['--entries=6000']))).toBe(false)
})

test('the part `service` is not stored if SERVICE_LOGS names other sizes', () => {
  expect(isStored('service', readOptions([], {}))).toBe(true)
  expect(isStored('service', readOptions([], { SERVICE_LOGS: '1000,50000' }))).toBe(false)
})

test('the part `play` is not stored with other numbers of rooms', () => {
  expect(isStored('play', readOptions([], {}))).toBe(true)
  expect(isStored('play', readOptions([], { PLAY_ROOMS: '20' }))).toBe(false)
  expect(isStored('play', readOptions([], { PLAY_REAL_ROOMS: '200' }))).toBe(false)
})

test('the oversized list is measured only on request', () => {
  expect(readOptions([]).parts).not.toContain('oversized')
  expect(readOptions(['--only=oversized']).parts).toEqual(['oversized'])
})

test('once every part is stored, a row whose figure no part reports is an error', () => {
  const results: Results = Object.fromEntries(DEFAULT_PARTS.map((part) => [part, measured({})]))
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
