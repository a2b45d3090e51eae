/** The largest command of a room, between two real browsers that only the server connects. */
import { setTimeout } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { RELAY_AFTER } from '../../shared/mesh/relay-delay.ts'
import { relaysOnly } from '../support/broken-webrtc.ts'
import { RoomEnvironment, SEATS, settled, type RoomTab } from '../support/room-tab.ts'

declare const room: { readonly state: { readonly text?: string } }

const rooms = new RoomEnvironment()
afterAll(() => rooms.close())

const APP = SEATS.replace(
  'commands: {',
  "commands: { fill: (state, length) => (state.text = 'x'.repeat(length)).length,",
)
const textLengthIn = ({ page }: RoomTab): Promise<unknown> => page.evaluate(() => room.state.text?.length)

test("R20b: two browsers agree on a change of 1 MB over the server's relay, and then on a small command", async () => {
  await relaysOnly((await rooms.machine('ben')).context)
  const ada = await rooms.open('ada', 'ada', '', APP)
  const ben = await rooms.open('ben', 'ben', (await ada.view()).link, APP)
  // During a peer's first seconds, the relay's rate does not apply (N18c).
  await Promise.all([settled([ada, ben], { voters: 2 }), setTimeout(RELAY_AFTER)])
  expect(await ben.do('fill', 1_000_000)).toBe(1_000_000)
  expect(await ada.do('count')).toBe(1)
  expect(await Promise.all([ada, ben].map(textLengthIn))).toEqual([1_000_000, 1_000_000])
})
