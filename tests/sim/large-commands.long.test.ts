/** Large commands in an unkept room whose members need a relay. All times are virtual. */
import { describe, expect, test } from 'vitest'
import { RelayedRoom, type Cost, type Path } from './large-commands/relayed-room.ts'

const MB = 1_000_000
const AUTHORS = ['leader', 'follower'] as const

/** Also checks that no copy is left in a queue, where it would delay the next command. */
async function expectWithin(room: RelayedRoom, cost: Cost, bounds: Partial<Cost>): Promise<void> {
  for (const [name, bound] of Object.entries(bounds)) expect(cost[name as keyof Cost], name).toBeLessThanOrEqual(bound)
  const next = await room.measure(() => room.change(room.follower, 10))
  expect(next.time, 'the next small command').toBeLessThanOrEqual(1_500)
}

describe('over the server, which relays 48 KiB a second to one member and 64 KiB to all', () => {
  test.each(AUTHORS)("R20b: two members agree on the %s's change of 1 MB within 25 s and 1.2 MB", async (author) => {
    const room = await RelayedRoom.create()
    const cost = await room.measure(() => room.change(room[author], MB))
    await expectWithin(room, cost, { time: 25_000, serverBytes: 1.2 * MB })
  })

  test.each(AUTHORS)("R20b: two members agree on the %s's twenty commands of 15 kB within 30 s", async (author) => {
    const room = await RelayedRoom.create()
    const cost = await room.measure(() => room.upload(room[author], 20, 15_000))
    await expectWithin(room, cost, { time: 30_000, serverBytes: 1.5 * MB })
  })

  test('R20b: commands of 3 kB that share a frame are sent to a member only once', async () => {
    const room = await RelayedRoom.create()
    const cost = await room.measure(() => room.upload(room.leader, 100, 3_000))
    await expectWithin(room, cost, { time: 16_000, serverBytes: 0.72 * MB })
  })

  // Five copies take 76 s.
  test.each(AUTHORS)("R20b: six members agree on the %s's change of 1 MB within 95 s", async (author) => {
    const room = await RelayedRoom.create({ size: 6 })
    const cost = await room.measure(() => room.change(room[author], MB))
    await expectWithin(room, cost, { time: 95_000, sentBytes: 6 * MB })
  })

  test.each(AUTHORS)("R20b: six members agree on the %s's twenty commands of 15 kB within 90 s", async (author) => {
    const room = await RelayedRoom.create({ size: 6 })
    const cost = await room.measure(() => room.upload(room[author], 20, 15_000))
    await expectWithin(room, cost, { time: 90_000, sentBytes: 6 * MB })
  })

  test.each([
    ['stall', 300],
    ['stall', 8_000],
    ['reset', 300],
    ['reset', 3_000],
  ] as const)("R20b: a %s of a member's socket for %i ms delays 400 kB by at most 4 s more", async (kind, duration) => {
    const room = await RelayedRoom.create()
    const cost = await room.measure(async () => {
      room.change(room.leader, 400_000)
      await room.wait(3_000)
      await room.outage(room.follower, duration, kind)
    })
    await expectWithin(room, cost, { time: 9_000 + duration + 4_000, serverBytes: 0.5 * MB })
  })

  test.each([
    [3, 20_000],
    [6, 45_000],
  ])('R20b: %i members agree on 400 kB although the leader closes while it sends them', async (size, time) => {
    const room = await RelayedRoom.create({ size })
    const cost = await room.measure(async () => {
      room.change(room.follower, 400_000)
      await room.wait(3_000)
      room.close(room.leader)
    })
    await expectWithin(room, cost, { time, serverBytes: 0.8 * MB })
  })

  test('L7 R20b: if the leader of two closes while it sends 400 kB, they are agreed once it returns', async () => {
    const room = await RelayedRoom.create()
    const { leader, follower } = room
    room.change(follower, 400_000)
    await room.wait(3_000)
    room.close(leader)
    await room.wait(10_000)
    expect(follower.items).toBe(0)
    const cost = await room.measure(() => room.reopen(leader))
    await expectWithin(room, cost, { time: 15_000, serverBytes: 0.6 * MB })
  })

  test('R20b: a member that returns after three changes of 300 kB catches up within 30 s and 1.1 MB', async () => {
    const room = await RelayedRoom.create({ size: 3 })
    const absent = room.follower
    room.close(absent)
    await room.measure(() => {
      for (let k = 0; k < 3; k++) room.change(room.leader, 300_000)
    })
    const cost = await room.measure(() => room.reopen(absent))
    await expectWithin(room, cost, { time: 30_000, serverBytes: 1.1 * MB })
  })
})

describe('when the path changes', () => {
  test.each<[Path, Path, number]>([
    ['direct', 'server', 25_000],
    ['server', 'direct', 5_000],
  ])('R20b: 1 MB is sent about once if the path changes from %s to %s under it', async (from, to, time) => {
    const room = await RelayedRoom.create({ path: from })
    const cost = await room.measure(async () => {
      room.change(room.leader, MB)
      await room.wait(300)
      room.setPath(to)
    })
    await expectWithin(room, cost, { time, sentBytes: 1.2 * MB })
  })

  /** The leader of an idle room notices no silence, so it keeps the window of the direct link. */
  async function afterFastLinkClosed(size: number, path: Path): Promise<RelayedRoom> {
    const room = await RelayedRoom.create({ size, path: 'direct', roundTrip: 10 })
    await room.measure(() => {
      for (let k = 0; k < 6; k++) room.change(room.leader, MB)
    })
    await room.wait(20_000)
    room.setPath(path, 'closed')
    await room.wait(30_000)
    return room
  }

  test('R20c: the wide window of a closed direct link does not flood a relay peer with copies', async () => {
    const room = await afterFastLinkClosed(3, 'relay peer')
    const cost = await room.measure(() => room.change(room.leader, MB))
    await expectWithin(room, cost, { time: 10_000, sentBytes: 2.3 * MB })
  })

  test("R20c: the wide window of a closed direct link does not flood the server's relay with copies", async () => {
    const room = await afterFastLinkClosed(2, 'server')
    const cost = await room.measure(() => room.change(room.leader, MB))
    await expectWithin(room, cost, { time: 30_000, sentBytes: 1.5 * MB })
  })
})
