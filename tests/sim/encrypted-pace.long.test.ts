/** The rare heartbeats of an encrypted keeper, and how soon members act despite them, in virtual time. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Plays from './encrypted/play.ts'

const { Play } = await buildWithMutant<typeof Plays>('tests/sim/encrypted/play.ts')

/** Spread over the interval between two heartbeats. */
const PHASES = [0, 50, 100, 150]
const IDLE_PAUSE = 25_000

test('K45: an encrypted keeper that is the only voter sends five heartbeats a second', async () => {
  expect(await (await Play.start(1)).heartbeats()).toBe(10)
})

test.each([
  ['in use', 1_000],
  ['idle', IDLE_PAUSE],
])('K40b: a tab whose edit gets no answer replaces a holder that froze while %s within 2 s', async (_, pause) => {
  const times: number[] = []
  for (const [k, phase] of PHASES.entries()) {
    const play = await Play.start(k + 1)
    await play.edit([500])
    times.push(await play.takeover(pause + phase))
  }
  expect(Math.max(...times)).toBeLessThan(2_000)
})

test.each<Plays.Network>([{}, { roundTrip: 300 }, { roundTrip: 450 }, { bandwidth: 32 }, { writeTime: 200 }])(
  'K40b: a tab does not ask for the log of a holder that answers, with the network %j',
  async (network) => {
    const play = await Play.start(1, network)
    await play.edit([...PHASES, ...PHASES].map((phase) => 1_000 + phase))
    await play.edit([IDLE_PAUSE])
    expect(play.requests).toEqual([])
  },
)

test('K40b: a tab that gets no answer from a live holder asks for the log once a second at most', async () => {
  const play = await Play.start(1)
  play.users.deployment.server.writeTime = 3_000
  await play.edit([0])
  const gaps = play.requests.slice(1).map((at, k) => at - play.requests[k]!)
  expect(gaps.length).toBeGreaterThan(0)
  expect(Math.min(...gaps)).toBeGreaterThan(950)
})

test("K45: a returning tab's first edit does not wait for the keeper's next heartbeat", async () => {
  const times: number[] = []
  for (const phase of PHASES) times.push(await (await Play.start(1)).reopen(1_000 + phase, false))
  expect(Math.max(...times) - Math.min(...times)).toBeLessThan(50)
})
