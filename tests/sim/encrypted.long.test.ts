import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { NO_HINT_FLUSH } from './encrypted-mutants.ts'
import type { EncryptedResult } from './encrypted/run.ts'
import type * as Scenarios from './encrypted/scenarios.ts'
import { COUNTS } from './seed-counts.ts'

const sim = await buildWithMutant<typeof Scenarios>('tests/sim/encrypted/scenarios.ts')

test('K40 to K48: an encrypted list neither diverges nor loses an edit when holders, sockets and the log fail', async () => {
  const results: EncryptedResult[] = []
  for (let seed = 1; seed <= COUNTS.encrypted; seed++) results.push(await sim.runEncryptedSeed({ seed }))
  const violations = results.flatMap(({ seed, violation }) =>
    violation === null ? [] : `npm run sim -- --encrypted --seed ${seed}: ${violation.invariant}: ${violation.detail}`,
  )
  expect(violations).toEqual([])
  for (const [what, least] of [
    ['survivors', 10],
    ['grants', 3],
    ['reads', 3],
    ['restored', 0.3],
  ] as const) {
    expect(results.reduce((sum, result) => sum + result[what], 0)).toBeGreaterThan(least * results.length)
  }
})

test('a seed of the encrypted simulation has the same trace each time', async () => {
  const traces: string[][] = [[], []]
  for (const lines of traces) await sim.runEncryptedSeed({ seed: 1, trace: (line) => lines.push(line) })
  expect(traces[1]).toEqual(traces[0])
})

test("K43, K45: a lone phone has its partner's edits, and its own is agreed in one round trip", async () => {
  const visits = await sim.couple(30)
  expect(visits).toHaveLength(20)
  expect(
    visits.filter(({ firstEdit, nextEdit, missing }) => firstEdit > 3_000 || nextEdit > 110 || missing > 0),
  ).toEqual([])
})

test.each([1_000, 25_000])(
  'K41: another tab continues within 3 s if the holder freezes %i ms after its last use',
  async (pause) => {
    expect(await sim.takeover(pause)).toBeLessThan(3_000)
  },
)

test('K41: phones that are locked in turn delay each other by two seconds at most', async () => {
  expect((await sim.lockedInTurn()).filter((time) => time > 2_000)).toEqual([])
})

test('K41: two devices do not displace each other forever if reading the log takes ten seconds', async () => {
  expect(await sim.slowRead()).toBeLessThanOrEqual(4)
})

test('a holder uploads a checkpoint over a slow uplink without losing its socket', async () => {
  expect(await sim.slowCheckpoint()).toBe(1)
})

test.each(['record version', 'record contents', 'journal version', 'level'] as const)(
  'K47: a tab releases a log with a newer %s, repairs nothing and does not retry',
  async (novelty) => {
    expect(await sim.newerLog(novelty)).toEqual({ problem: 'newer', keeper: null, grants: 2, isIntact: true })
  },
)

test('K48: a keeper that is stopped while it starts hands over, so that no cluster is forced', async () => {
  expect(await sim.stopDuringRead()).toBe(1)
})

test('K19b: a visit has stored its commit index before it reports the list as current', async () => {
  await sim.visitDuringEdits()
  // Shows that the scenario reaches the case.
  const mutated = await buildWithMutant<typeof Scenarios>('tests/sim/encrypted/scenarios.ts', [NO_HINT_FLUSH])
  await expect(mutated.visitDuringEdits()).rejects.toThrow('a visited list is current offline')
})

test("K13a: no Stop is sent if the keeper switches clusters while it hands a guest's edits over", async () => {
  expect((await sim.runEncryptedSeed({ seed: 972_868 })).violation).toBeNull()
})

test('K19b: a visit sends the edits of a crashed page whose lock is released late', async () => {
  expect((await sim.runEncryptedSeed({ seed: 81 })).violation).toBeNull()
})

test('G13b: a lost take that is repeated and then refused becomes a conflict', async () => {
  expect((await sim.runEncryptedSeed({ seed: 80_849 })).violation).toBeNull()
})

test.each([65, 265])('G7: a cluster switch completes although it repeats a lost take (seed %i)', async (seed) => {
  expect((await sim.runEncryptedSeed({ seed })).violation).toBeNull()
})

test("C12: a union gets its level although the leader is not its tab's main node", async () => {
  expect((await sim.runEncryptedSeed({ seed: 50_087 })).violation).toBeNull()
})

test.each([
  ['the keeper leaves before the leader has committed in its term', 1_095],
  ['the keeper and the tab that presses Stop are in different clusters', 1_076],
  ['Stop is pressed while the socket is down, and the log is damaged', 1_107],
  ['a stopping keeper hands its vote to its own closing tab', 20_093],
  ['Keep is pressed while a stopped keeper still seems connected', 20_128],
  ['the page closes right after Keep', 30_638],
])('K12: the list gets a leader without a further press if %s', async (_, seed) => {
  expect((await sim.runEncryptedSeed({ seed })).violation).toBeNull()
})
