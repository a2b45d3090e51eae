import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { HOLDER_FAULTS } from './encrypted/faults.ts'
import { FIRST_BY_NAME_SEED } from './kept-room/players.ts'
import type * as Run from './kept-room/run.ts'
import { COUNTS } from './seed-counts.ts'

const { runKeptRoomSeed } = await buildWithMutant<typeof Run>('tests/sim/kept-room/run.ts')

/** Each must occur in some run, or the invariants would hold for lack of a chance to fail. */
const CASES = [
  ...['with the option', 'without the option', 'while the server is down'].map((how) => `created ${how}`),
  ...['server', true, false].map((keeper) => `lone visit with keeper: ${keeper}`),
  'lone visit with a clock that is ahead',
  'lone visit with a clock that is behind',
  'lone visit in a hidden tab',
  'lone visit without storage',
  'left before openRoom resolved',
  'left right after openRoom resolved',
  'timer',
  'timer across visits',
  'refused claim',
  'changed answer',
  'upgrade alone',
  'upgrade beside an older holder',
  'size limit',
  ...Object.keys(HOLDER_FAULTS).map((fault) => `holder: ${fault}`),
  'outage',
  'offline stretches',
  'restored backup',
  'damaged log',
  'lost log',
  'expiry',
  'delete',
  'full server',
  ...['server', 'people', 'reload'].map((what) => `waiting for ${what}`),
  'goOn',
  'outage without the option',
  'outage without goOn',
  ...['one browser', 'two browsers'].map((who) => `goOn during an outage in ${who}`),
  ...['leaves', 'sleeps', 'stays'].map((what) => `page ${what} after goOn`),
  ...['more', 'no more'].map((count) => `${count} commands offline than kept`),
  ...['more', 'no more'].map((count) => `${count} commands rolled back than kept since`),
  ...['later', 'alone', 'beside another page', 'briefly'].map((how) => `other side returns ${how}`),
  'large state through a merge',
  'large state through a restore',
  'short visits with large results',
  'refused move',
  'readRoom',
  'declared unused',
  'entry marked as kept',
  'success that failed in a merge',
  'option person',
  'withdrawn version',
  'upgrade that throws on an old copy',
  'return with early after goOn',
  'sleep through a switch',
  'created by several pages at once',
  'created again after its log was lost',
]

test('O26: a kept room neither diverges nor loses a command when visitors, clocks, holders and the log fail', async () => {
  const violations: string[] = []
  const covered = new Set<string>()
  for (let seed = 1; seed <= COUNTS.keptRooms; seed++) {
    const { violation, coverage } = await runKeptRoomSeed({ seed })
    if (violation !== null) {
      violations.push(`npm run sim -- --kept-rooms --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
    }
    for (const what of Object.keys(coverage)) covered.add(what)
  }
  expect(violations).toEqual([])
  expect(CASES.filter((what) => !covered.has(what))).toEqual([])
})

test('O36b: a room by name opens whoever comes first after its log is lost, in an app that never calls goOn', async () => {
  const covered = new Set<string>()
  for (let seed = FIRST_BY_NAME_SEED; seed < FIRST_BY_NAME_SEED + COUNTS.roomsByName; seed++) {
    const { violation, coverage } = await runKeptRoomSeed({ seed })
    expect(violation, `npm run sim -- --kept-rooms --seed ${seed}`).toBeNull()
    for (const what of Object.keys(coverage)) covered.add(what)
  }
  const cases = ['a former player comes first', 'a newcomer comes first', 'log lost under open pages']
  expect(cases.filter((what) => !covered.has(`by name: ${what}`))).toEqual([])
  expect(covered).not.toContain('goOn')
})

test('a seed of the simulation of kept rooms has the same trace each time', async () => {
  const traces: string[][] = [[], []]
  for (const lines of traces) await runKeptRoomSeed({ seed: 2, trace: (line) => lines.push(line) })
  expect(traces[1]).toEqual(traces[0])
})

test('O26f: a room needs no goOn if its log goes back to before the keeper had the only vote', async () => {
  const { violation, coverage } = await runKeptRoomSeed({ seed: 173, mergeChance: 0, hasEdges: false })
  expect(violation).toBeNull()
  expect([coverage['damaged log'], coverage['goOn']]).toEqual([1, undefined])
})

test.each([
  [1440, 'a page without the option waits for the keeper, although it leads a cluster of its own'],
  [1767, 'a page without the option waits for the keeper of a room that has expired and is kept again'],
  [3699, 'a page without the option that has seen its room expire waits for the server during an outage'],
  [3352, 'a page does not return to its cluster from goOn when the server fails right after the merge'],
  [1703, 'a keeper without a log restarts from a state that fits only without old results'],
  [3581, 'a page whose longer log contradicts a restored keeper does not answer its read from that log'],
  [1479, 'a command is agreed while the merged log of a cluster with a later log time is retained'],
  [20_151, 'a page with the option has a lost room kept again, beside open pages without the option'],
  [20_171, 'a page that was suspended while the log was lost does not ask for goOn when it resumes'],
])('seed %i: %s', async (seed) => {
  expect((await runKeptRoomSeed({ seed, hasEdges: false })).violation).toBeNull()
})

test.each([
  [31_345, 'a page that is suspended while its keeper starts still waits for that keeper when it resumes'],
  [32_060, 'a page that slept through a merge learns its changed answer, although an oversized result followed it'],
  [31_402, "a lone visitor on a new device opens without the others who were present at that person's last visit"],
])('seed %i: %s', async (seed) => {
  expect((await runKeptRoomSeed({ seed })).violation).toBeNull()
})

test('O36b: the keeper forces a new cluster without goOn if the log is lost while a page with `create` is open', async () => {
  const { violation, coverage } = await runKeptRoomSeed({ seed: 52_011 })
  expect(violation).toBeNull()
  expect([coverage['new cluster by a holder with create'], coverage['goOn']]).toEqual([1, undefined])
})
