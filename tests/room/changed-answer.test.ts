/** What callers of `room.do` get and are told, with real members on a simulated clock and network. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { openRoomIn } from '../../library/room/open.ts'
import type { RoomEnvironment } from '../../library/room/room-environment.ts'
import type { RoomClient } from '../../library/room/room-client.ts'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import type { ChangedAnswer, Room } from '../../library/room/types.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms } from './rooms.ts'

interface Seats {
  readonly seats: Record<string, string>
}

const start: Seats = { seats: {} }
const commands = {
  measure: (_: Seats, text: string): number => text.length,
  take(state: Seats, [seat, name]: readonly [string, string]): string {
    const owner = state.seats[seat]
    if (owner !== undefined) {
      throw Object.assign(new Error('That seat is taken.'), { name: 'SeatTaken', owner, seats: state.seats })
    }
    return (state.seats[seat] = name)
  },
}

interface Member {
  readonly room: Room<Seats, typeof commands, object>
  readonly client: RoomClient
  readonly onLostChanges: () => void
  /** Each reported change, and the seats that the room showed at that moment. */
  readonly reports: (readonly [ChangedAnswer<typeof commands>, Seats['seats']])[]
}

async function settle<T>(rooms: Rooms, promise: Promise<T>): Promise<T> {
  let isSettled = false
  void Promise.allSettled([promise]).then(() => (isSettled = true))
  await rooms.until(() => isSettled)
  return promise
}

async function openMember(rooms: Rooms, browser: Machine, name: string): Promise<Member> {
  const { clock, net } = rooms.first
  let [ids, client] = [0, null as RoomClient | null]
  const ports = { ...browser.options(name), clock, transport: net.open(name), randomId: () => `${name}-${++ids}` }
  const open: RoomEnvironment['open'] = async ({ replication }, begin) => {
    client = await begin({ ...ports, replication, settings: { ...ports.settings, logTail: 0 } })
    return { room: ports.room, client, leave: async () => {} }
  }
  const reports: Member['reports'] = []
  const onChangedAnswer = (change: ChangedAnswer<typeof commands>): void =>
    void reports.push([change, room.state.seats])
  const onLostChanges = vi.fn<() => void>()
  const options = { start, commands, onChangedAnswer, onLostChanges } as unknown as UntypedRoomOptions
  const opening = openRoomIn(
    { ports, notes: new Map(), server: '', secret: createSecret(new Uint8Array(16)), linkTo: () => '', open },
    options,
  )
  const room = (await settle(rooms, opening)) as unknown as Member['room']
  return { room, client: client!, reports, onLostChanges }
}

async function openBoth(): Promise<{ readonly rooms: Rooms; readonly ann: Member; readonly ben: Member }> {
  // There is no signaling server, of which `openRoom` warns.
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const rooms = await Rooms.begin(start, { commands }, { cluster: '8'.padEnd(32, '0') })
  const [ann, ben] = [await openMember(rooms, rooms.first, 'ann'), await openMember(rooms, new Machine(), 'ben')]
  await rooms.until(() => ben.client.status.voters.length === 2 && ann.client.status.role === 'leader')
  return { rooms, ann, ben }
}

test("O2: the leader and a follower both get an error's name and fields, and a stack that names the caller", async () => {
  const { rooms, ann, ben } = await openBoth()
  await settle(rooms, ann.room.do.take(['1', 'Ann']))
  for (const { room } of [ann, ben]) {
    const takeFirstSeat = async (): Promise<void> => {
      await room.do.take(['1', 'Ben'])
    }
    const stack: unknown = expect.stringContaining('takeFirstSeat')
    const expected = { name: 'SeatTaken', message: 'That seat is taken.', owner: 'Ann', seats: { 1: 'Ann' }, stack }
    await expect(settle(rooms, takeFirstSeat())).rejects.toMatchObject(expected)
  }
})

test('O10: when both sides got the same seat after goOn, the one that loses it is told once, and only about that seat', async () => {
  const { rooms, ann, ben } = await openBoth()
  ben.client.host.options.transport.cut(['ann'])
  await rooms.until(() => ben.client.canForceNewCluster)
  await settle(rooms, ben.room.goOn())
  for (const [name, { room }] of Object.entries({ Ann: ann, Ben: ben })) {
    expect(await settle(rooms, room.do.take(['1', name]))).toBe(name)
    expect(await settle(rooms, room.do.take([name, name]))).toBe(name)
  }
  ben.client.host.options.transport.heal()
  await rooms.until(() => [ann, ben].every(({ room }) => Object.keys(room.state.seats).length === 3))
  await rooms.pass(10_000)
  const { seats } = ann.room.state
  const [winner, loser, name] = seats['1'] === 'Ann' ? [ann, ben, 'Ben'] : [ben, ann, 'Ann']
  const after = { status: 'rejected', reason: expect.objectContaining({ name: 'SeatTaken', owner: seats['1'] }) }
  expect(loser.reports).toEqual([
    [{ command: 'take', argument: ['1', name], before: { status: 'fulfilled', value: name }, after }, seats],
  ])
  expect(winner.reports).toEqual([])
  expect(loser.onLostChanges).not.toHaveBeenCalled()
})

test('O20: a success that fails when it runs again is reported to onLostChanges if its page has closed', async () => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => error.mockRestore())
  const { rooms, ann, ben } = await openBoth()
  ben.client.host.options.transport.cut(['ann'])
  await rooms.until(() => ben.client.canForceNewCluster)
  await settle(rooms, ben.room.goOn())
  for (const [name, { room }] of Object.entries({ Ann: ann, Ben: ben })) await settle(rooms, room.do.take(['1', name]))
  ann.client.leave()
  const again = await openMember(rooms, rooms.first, 'ann2')
  await rooms.until(() => again.room.state.seats['1'] === 'Ben' && again.client.isReconciled)
  const reason: unknown = expect.objectContaining({ name: 'SeatTaken', owner: 'Ben' })
  const failed = [{ command: 'take', argument: ['1', 'Ann'], by: ann.room.me.id, error: reason }]
  expect(again.onLostChanges).toHaveBeenCalledExactlyOnceWith({ commands: 1, tasks: 0, failed })
  expect(error).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('failed when they ran again: 1'))
})

test('O20: commands that are too old to run again are reported to their caller, to onLostChanges and on the console', async () => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => error.mockRestore())
  const { rooms, ann, ben } = await openBoth()
  ben.client.host.options.transport.cut(['ann'])
  await rooms.until(() => ben.client.canForceNewCluster)
  await settle(rooms, ben.room.goOn())
  // Ben's side has as many commands that count as Ann's, so it keeps its state.
  for (const seat of ['1', '3', '4']) await settle(rooms, ben.room.do.take([seat, 'Ben']))
  await settle(rooms, ann.room.do.take(['2', 'Ann']))
  // The history holds 65 of these.
  await settle(rooms, Promise.all(Array.from({ length: 67 }, () => ann.room.do.measure('x'.repeat(16_000)))))
  ben.client.host.options.transport.heal()
  await rooms.until(() => ann.reports.length > 0)
  const lost = { status: 'rejected', reason: expect.objectContaining({ code: 'lost' }) }
  expect(ann.reports.map(([{ command, after }]) => [command, after])).toEqual(
    ['take', 'measure', 'measure'].map((name) => [name, lost]),
  )
  expect(ann.room.state.seats).toEqual({ 1: 'Ben', 3: 'Ben', 4: 'Ben' })
  expect(ann.onLostChanges).toHaveBeenCalledExactlyOnceWith({ commands: 3, tasks: 0, failed: [] })
  expect(error).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('are lost: 3'))
})
