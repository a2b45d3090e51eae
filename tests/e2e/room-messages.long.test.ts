/** `room.send` and `room.online` in real browsers. */
import { afterAll, expect, test } from 'vitest'
import type { Room } from '../../library/room/types.ts'
import { RoomEnvironment, SEATS, settled, until, type RoomTab } from '../support/room-tab.ts'

declare const room: Room<object, object, object>
declare const window: { readonly received?: Readonly<Record<string, string>> }

const rooms = new RoomEnvironment()
afterAll(() => rooms.close())

const APP = SEATS.replace('{', '{ onMessage({ pen }, from) { (window.received ??= {})[pen] = from },')
const receivedBy = ({ page }: RoomTab): Promise<object> => page.evaluate(() => window.received ?? {})

test('O23a: strokes reach another browser, and another tab of the same person', async () => {
  const first = await rooms.open('ada', 'ada', '', APP)
  const { link } = await first.view()
  const tabs = [first, await rooms.open('ben', 'ben', link, APP), await rooms.open('ben', 'ben2', link, APP)]
  await settled(tabs, { voters: 2 })
  const [ada, ben] = await Promise.all(tabs.map(({ page }) => page.evaluate(() => room.me.id)))
  for (const { page, name } of tabs) {
    await page.evaluate((pen) => void setInterval(() => room.send({ pen }), 16), name)
  }
  await expect
    .poll(() => Promise.all(tabs.map(receivedBy)), { timeout: 30_000 })
    .toEqual([
      { ben, ben2: ben },
      { ada, ben2: ben },
      { ada, ben },
    ])
  expect(await first.page.evaluate(() => room.online)).toBe(true)
  for (const { page } of tabs) await page.close()
})

test('O23b: messages use the unreliable data channel, and are dropped while it has a backlog', async () => {
  const ada = await rooms.open('ada', 'ada', '', APP)
  const ben = await rooms.open('ben', 'ben', (await ada.view()).link, APP)
  const sent = await ada.page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        let [checks, frames] = [0, 0]
        Object.defineProperty(RTCDataChannel.prototype, 'bufferedAmount', {
          get(this: RTCDataChannel) {
            if (this.ordered) return 0
            this.send = () => {
              frames++
            }
            if (++checks === 10) resolve(frames)
            return checks <= 3 ? 0 : 20_000
          },
        })
        setInterval(() => room.send({ pen: 'ada' }), 16)
      }),
  )
  expect([sent, await ben.do('count')]).toEqual([3, 1])
  for (const { page } of [ada, ben]) await page.close()
})

test('a page whose server has no signaling is offline, and still agrees on commands alone', async () => {
  const tab = await rooms.open('ada', 'ada', '', SEATS.replace('{', "{ server: '/missing/',"))
  await until('the page is offline', () => tab.page.evaluate(() => !room.getSnapshot().online))
  expect(await tab.do('count')).toBe(1)
})
