/** A device's wall clock jumps ahead of its monotonic one, because it was set or because the device was suspended. */
import { expect, test } from 'vitest'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import { TabClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import type { Millis } from '../../shared/host/ports.ts'
import { MeshedRooms } from './meshed-rooms.ts'

interface Auction {
  endsAt: Millis | null
  isClosed: boolean
}

const HOUR: Millis = 3_600_000
const AUCTION = {
  start: { endsAt: null, isClosed: false },
  commands: {
    open: (state: Auction, ms: Millis, { now }: { now: Millis }) => void (state.endsAt = now + ms),
    close: (state: Auction) => void Object.assign(state, { endsAt: null, isClosed: true }),
    bid: (state: Auction, _: unknown, { now }: { now: Millis }) => state.endsAt !== null && now < state.endsAt,
  },
  timers: { close: (state: Auction) => state.endsAt },
} as unknown as UntypedRoomOptions

async function openDevice(rooms: MeshedRooms, name: string) {
  const { clock: base } = rooms
  const ahead = { wall: 0, monotonic: 0 }
  const clock = new TabClock({
    monotonic: () => base.now() + ahead.monotonic,
    wall: () => base.wall() + ahead.wall,
    alarm(fire) {
      let cancel = (): void => {}
      const set = (delay: Millis): void => {
        cancel()
        cancel = base.wake(base.now() + delay, fire)
      }
      return { set, close: () => cancel() }
    },
    tasks: (run) => ({ ask: () => void base.wake(base.now(), run), close() {} }),
  })
  const ports = { ...portsInMemory(clock), locks: new MemoryMachine(clock).open() }
  const { member, room } = await rooms.open(name, AUCTION, ports)
  return {
    member,
    room,
    do: (command: string, argument?: unknown) =>
      rooms.settle((room.do as Record<string, (argument: unknown) => Promise<unknown>>)[command]!(argument)),
    /** The device cannot tell a suspension from a clock that was set. */
    skipHour: () => void (ahead.wall += HOUR),
    stayAwakeForHour: () => void Object.assign(ahead, { wall: ahead.wall + HOUR, monotonic: ahead.monotonic + HOUR }),
    minutesPassed: () => Math.round((room.now() - base.wall()) / 60_000) + 0,
    isClosed: () => (room.state as Auction).isClosed,
  }
}

/** The first device leads, and has opened an auction of half an hour. */
async function auction(count: number) {
  const rooms = new MeshedRooms()
  const devices = []
  for (const name of ['ada', 'ben', 'cleo'].slice(0, count)) devices.push(await openDevice(rooms, name))
  const leader = devices[0]!
  await rooms.clock.pass(8_000)
  await leader.do('open', HOUR / 2)
  expect(leader.member.client.status).toMatchObject({ role: 'leader', voters: { length: count } })
  return { rooms, devices, leader, others: devices.slice(1) }
}

test.each([2, 3])(
  "O15b: among %i devices, no timer fires and no clock runs ahead when the leader's clock is set forward",
  async (count) => {
    const { rooms, devices, leader } = await auction(count)
    leader.skipHour()
    for (let passed = 0; passed < 10_000; passed += 100) {
      for (const device of devices) expect([device.minutesPassed(), device.isClosed()]).toEqual([0, false])
      await rooms.clock.pass(100)
    }
    expect(await leader.do('bid')).toBe(true)
  },
)

test("O15b: an idle room that nobody reads keeps its time when the leader's clock is set forward twice", async () => {
  const { rooms, devices, leader } = await auction(3)
  await rooms.clock.pass(20_000)
  for (let round = 0; round < 2; round++) {
    leader.skipHour()
    await rooms.clock.pass(40_000)
  }
  for (const device of devices) expect([device.minutesPassed(), device.isClosed()]).toEqual([0, false])
})

test('O15b: a member whose clock is set forward does not fire a timer when it takes over the lead', async () => {
  const { rooms, leader, others } = await auction(3)
  others[0]!.skipHour()
  void leader.room.leave()
  await rooms.clock.pass(20_000)
  for (const device of others) expect([device.minutesPassed(), device.isClosed()]).toEqual([0, false])
})

test.each([2, 3])('O15b: among %i devices, a leader that was suspended accepts no late bid', async (count) => {
  const { rooms, devices, leader, others } = await auction(count)
  leader.skipHour()
  for (const device of others) device.stayAwakeForHour()
  expect(await leader.do('bid')).toBe(false)
  await rooms.clock.pass(3_000)
  for (const device of devices) expect([device.minutesPassed(), device.isClosed()]).toEqual([60, true])
})

test.each([1, 2, 3])('O15b: the time has passed if all of %i devices were suspended', async (count) => {
  const { rooms, devices, leader, others } = await auction(count)
  for (const device of devices) device.skipHour()
  // Only a leader beside others waits before it shows the jump.
  for (const device of count === 1 ? devices : others) expect(device.minutesPassed()).toBe(60)
  expect(await leader.do('bid')).toBe(false)
  await rooms.clock.pass(3_000)
  for (const device of devices) expect([device.minutesPassed(), device.isClosed()]).toEqual([60, true])
})
