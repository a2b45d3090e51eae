/** A room between Chromium and Firefox. */
import { afterAll, expect, test } from 'vitest'
import { startFirefox } from '../support/browser.ts'
import { RoomEnvironment, until, type SomeRoom } from '../support/room-tab.ts'

declare const room: SomeRoom
/** Resolves once the page has its room. */
declare const opened: Promise<unknown>

const environment = new RoomEnvironment()
const firefox = startFirefox()
afterAll(async () => {
  await (await firefox).close()
  await environment.close()
})

test('when Chromium and Firefox tabs race for the same seats, each seat has exactly one winner', async () => {
  const chromium = await environment.open('A', 'Ada')
  const page = await (await firefox).newPage()
  await page.goto((await chromium.view()).link.replace('Ada', 'Fox'))
  await page.evaluate(() => opened.then(() => null))
  await until('both see each other', async () => (await chromium.view()).people.length === 2)
  for (let seat = 1; seat <= 20; seat++) {
    const answers = await Promise.all([chromium.do('take', seat), page.evaluate((given) => room.do['take']!(given), seat)])
    expect(answers.filter((answer) => JSON.stringify(answer) === JSON.stringify({ yours: seat }))).toHaveLength(1)
  }
  const seats = (await chromium.view()).state.seats
  await until('both have the same', () => page.evaluate((text) => JSON.stringify(room.state.seats) === text, JSON.stringify(seats)))
})
