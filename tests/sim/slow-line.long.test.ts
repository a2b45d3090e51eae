/** A sample of devices with a backlog on throttled mobile data. slow-line.search.test.ts has every combination. */
import { expect, test } from 'vitest'
import { SCENARIOS, type SlowLineOptions } from './slow-line/slow-line.ts'

test.each<[SlowLineOptions['app'], keyof typeof SCENARIOS]>([
  ['encrypted list', 'sends 300 offline edits'],
  ['encrypted list', 'catches up on 300 edits'],
  ['encrypted list', 'first opens 300 items'],
  ['encrypted list', 'serves 300 items to a fast newcomer'],
  ['readable list', 'first opens 300 items'],
  ['unkept room', 'sends 300 offline edits'],
])('C1b N3d (%s): a phone at 64 kbit/s %s within 50 s', async (app, scenario) => {
  expect(await SCENARIOS[scenario]({ app, bandwidth: 64 })).toBeLessThan(50_000)
})
