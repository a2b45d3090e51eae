/** `room.online`, on the real mesh in virtual time. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { COUNTER, MeshedRooms } from './meshed-rooms.ts'

/**
 * A founder whose first attempt to reach the signaling server is pending. `seen` has each new value that a listener
 * got.
 */
async function connecting() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const rooms = new MeshedRooms()
  rooms.network.hasSignaling = false
  const { room, member } = await rooms.open('ada')
  const seen: boolean[] = []
  room.subscribe(({ online }) => seen.at(-1) === online || seen.push(online))
  return { clock: rooms.clock, tab: rooms.network.tabs.get('ada')!, room, member, seen }
}

test('online stays true through a slow first connection, a failed attempt and a quick reconnect', async () => {
  const { clock, tab, seen } = await connecting()
  await clock.pass(7_000)
  tab.failToConnect()
  await clock.pass(1_500)
  tab.arrive()
  await clock.pass(5_000)
  tab.leave()
  await clock.pass(1_500)
  tab.arrive()
  await clock.pass(15_000)
  expect(seen).toEqual([true])
})

test('online turns false two seconds after each failure, and true as soon as the server answers', async () => {
  const { clock, tab, room, member, seen } = await connecting()
  tab.failToConnect()
  await clock.pass(2_500)
  expect([room.online, member.addHandle(COUNTER).room.online]).toEqual([false, false])
  tab.arrive()
  expect(room.online).toBe(true)
  await clock.pass(30_000)
  tab.leave()
  await clock.pass(2_500)
  expect(seen).toEqual([true, false, true, false])
})

test('online turns false after ten seconds if the first attempt never ends', async () => {
  const { clock, seen } = await connecting()
  await clock.pass(10_500)
  expect(seen).toEqual([true, false])
})

test('a page that was frozen while disconnected gets time to reconnect before online turns false', async () => {
  const { clock, tab, seen } = await connecting()
  tab.failToConnect()
  clock.jump(60_000)
  await clock.pass(1_000)
  expect(seen).toEqual([true])
})
