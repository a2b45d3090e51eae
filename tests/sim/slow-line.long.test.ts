/** A sample of devices with a backlog on throttled mobile data. slow-line.search.test.ts has every combination. */
import { expect, test } from 'vitest'
import { bytesPerOfflineEdit, SCENARIOS, sendsAfterShortOutage, type SlowLineOptions } from './slow-line/slow-line.ts'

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

// With twenty heartbeats a second and their replies, an edit takes over 900 bytes.
test.each([48, 56])('E21: heartbeats leave a learner at %i kbit/s room for its offline edits', async (bandwidth) => {
  const { up, down } = await bytesPerOfflineEdit({ app: 'readable list', bandwidth })
  expect(up).toBeLessThan(450)
  expect(down).toBeLessThan(450)
})

const GROUP = { isDirect: true, others: 5, bandwidth: 64 }

test('N3e: a phone at 64 kbit/s beside five devices sends its edits within 50 s of a short outage', async () => {
  expect(await sendsAfterShortOutage({ app: 'unkept list', ...GROUP })).toBeLessThan(50_000)
})

test('I9c N3e: a phone at 64 kbit/s beside five devices first opens 300 items within 50 s', async () => {
  expect(await SCENARIOS['first opens 300 items']({ app: 'encrypted list', ...GROUP })).toBeLessThan(50_000)
})
