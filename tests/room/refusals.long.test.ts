/** Who hears of a refusal when a page has several handles, reloads its code or merges a log (O39). */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { RoomMember } from '../../library/room/open.ts'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import type { RoomEnvironment } from '../../library/room/room-environment.ts'
import type { RoomHandle } from '../../library/room/room-handle.ts'
import type { Room } from '../../library/room/types.ts'
import type { OutboxSession } from '../../shared/supervisor/ports.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms } from './rooms.ts'

interface Seat {
  owner: string | null
}

const start: Seat = { owner: null }
const commands = {
  take(state: Seat, name: string): void {
    if (state.owner !== null) throw new Error('That seat is taken.')
    state.owner = name
  },
  sign: (state: Seat, name: string): void => void Object.assign(state, { [name]: true }),
}
const REFUSAL = { command: 'take', argument: 'Ben', error: new Error('That seat is taken.') }

interface Call {
  readonly member: RoomMember
  readonly room: Room<Seat, typeof commands, object>
  readonly onRefused: () => void
  readonly onLostChanges: () => void
}

let rooms: Rooms
let ann: Call
let ben: Call
let browserOfBen: Machine

async function settle<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false
  void Promise.allSettled([promise]).then(() => (isSettled = true))
  await rooms.until(() => isSettled)
  return promise
}

async function callOpenRoom(
  join: (options: UntypedRoomOptions) => Promise<readonly [RoomMember, RoomHandle]>,
  more: object = {},
): Promise<Call> {
  const callbacks = { onRefused: vi.fn<() => void>(), onLostChanges: vi.fn<() => void>() }
  const options = { start, commands, ...callbacks, ...more } as unknown as UntypedRoomOptions
  const [member, handle] = await settle(join(options))
  const room = (await settle(member.whenReady(handle, options))) as unknown as Call['room']
  return { member, room, ...callbacks }
}

async function openMember(
  browser: Machine,
  name: string,
  options: UntypedRoomOptions,
): Promise<readonly [RoomMember, RoomHandle]> {
  const { clock, net } = rooms.first
  let [ids, starts] = [0, 0]
  const ports = { ...browser.options(name), clock, randomId: () => `${name}-${++ids}` }
  const open: RoomEnvironment['open'] = async ({ replication }, begin) => {
    const tab = name + '-again'.repeat(starts++)
    const client = await begin({ ...ports, tab, transport: net.open(tab), replication })
    return { room: ports.room, client, leave: async () => client.leave() }
  }
  const secret = createSecret(new Uint8Array(16))
  const member = await RoomMember.open({ ports, notes: new Map(), server: '', secret, linkTo: () => '', open }, options)
  return [member, member.addHandle(options)]
}

const openPage = (browser: Machine, name: string, more?: object): Promise<Call> =>
  callOpenRoom((options) => openMember(browser, name, options), more)

const openAgain = ({ member }: Call, more?: object): Promise<Call> =>
  callOpenRoom(async (options) => [member, await member.reopen(options)], more)

/** Ann has the seat, and Ben's page is cut off from hers. */
beforeEach(async () => {
  vi.spyOn(console, 'warn').mockImplementation(() => {}) // There is no signaling server.
  vi.spyOn(console, 'error').mockImplementation(() => {}) // A merge logs its losses.
  rooms = await Rooms.begin(start, { commands }, { cluster: '8'.padEnd(32, '0') })
  browserOfBen = new Machine()
  ann = await openPage(rooms.first, 'ann')
  ben = await openPage(browserOfBen, 'ben')
  await rooms.until(() => ben.member.client.status.voters.length === 2 && ann.member.client.status.role === 'leader')
  ann.member.client.host.options.transport.cut(['ben', 'ben2'])
  await rooms.until(() => ann.member.client.status.voters.length === 1 && ben.member.client.canForceNewCluster)
  await settle(ann.room.do.take('Ann'))
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

async function reconnect(): Promise<void> {
  ann.member.client.host.options.transport.heal()
  await rooms.pass(20_000)
}

/** Resolves to Ben's next page, in which his command is still pending. */
async function reloadWithPendingCommand(): Promise<Call> {
  ben.room.do.take('Ben').catch(() => {})
  await settle(ben.room.leave())
  return openPage(browserOfBen, 'ben2')
}

test("O17b: leave() rejects a pending command with the code 'left', and a later command without it", async () => {
  const answer = ben.room.do.take('Ben')
  await settle(ben.room.leave())
  await expect(answer).rejects.toMatchObject({ code: 'left' })
  await expect(ben.room.do.take('Ben')).rejects.not.toHaveProperty('code')
})

test("O39: the refusal of a handle that has left goes to the page's remaining handle", async () => {
  const second = await openAgain(ben)
  const answer = second.room.do.take('Ben')
  await settle(second.room.leave())
  await expect(answer).rejects.toThrow('left the room')
  await reconnect()
  expect(ben.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
  expect(second.onRefused).not.toHaveBeenCalled()
})

test('O39: a further openRoom without onRefused leaves the earlier handler in place', async () => {
  const page = await reloadWithPendingCommand()
  await openAgain(page, { onRefused: undefined })
  await reconnect()
  expect(page.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
})

test('O17a: a further openRoom without onLostChanges leaves the earlier handler in place', async () => {
  await openAgain(ben, { onLostChanges: undefined })
  for (const name of ['a', 'b']) await settle(ann.room.do.sign(name))
  await settle(ben.room.goOn())
  await settle(ben.room.do.take('Ben'))
  await reconnect()
  expect(ben.onLostChanges).toHaveBeenCalledOnce()
})

test('O39: after a hot update, only the new handler gets a refusal', async () => {
  const page = await reloadWithPendingCommand()
  vi.stubGlobal('flotillaDevtools', { isUpdating: true, opened() {}, changed() {} })
  const updated = await openAgain(page)
  await reconnect()
  expect(updated.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
  expect(page.onRefused).not.toHaveBeenCalled()
})

test('O39: a command that is pending while its member restarts is refused only to its caller', async () => {
  const answer = ben.room.do.take('Ben').catch(String)
  const restarted = await openAgain(ben, { version: 2 })
  await reconnect()
  expect(await settle(answer)).toContain('That seat is taken.')
  for (const { onRefused } of [ben, restarted]) expect(onRefused).not.toHaveBeenCalled()
})

test("O39: where notes end with the member, another person's refusal stays in the outbox for that person", async () => {
  ben.room.do.take('Ben').catch(() => {})
  await settle(ben.room.leave())
  const other = await openPage(browserOfBen, 'ben2', { person: 'cy' })
  await reconnect()
  expect(other.room.pending).toBe(0)
  await settle(other.room.leave())
  const page = await openPage(browserOfBen, 'ben3')
  await rooms.pass(1_000)
  expect(other.onRefused).not.toHaveBeenCalled()
  expect(page.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
})

test('O39: a success that fails in a merge goes to onLostChanges, and not to onRefused', async () => {
  for (const name of ['a', 'b']) await settle(ann.room.do.sign(name))
  await settle(ben.room.goOn())
  await settle(ben.room.do.take('Ben'))
  await rooms.pass(1_000)
  await settle(ben.room.leave())
  const page = await openPage(browserOfBen, 'ben2')
  await reconnect()
  expect(page.room.state.owner).toBe('Ann')
  expect(page.onLostChanges).toHaveBeenCalledExactlyOnceWith({
    commands: 1,
    tasks: 0,
    failed: [{ ...REFUSAL, by: ben.room.me.id }],
  })
  expect(page.onRefused).not.toHaveBeenCalled()
})

test('O39: a page that closes after a refusal and before openRoom resolves leaves the report to the next', async () => {
  ben.room.do.take('Ben').catch(() => {})
  await settle(ben.room.leave())
  const onRefused = vi.fn<() => void>()
  const options = { start, commands, onRefused } as unknown as UntypedRoomOptions
  const [{ client }] = await settle(openMember(browserOfBen, 'ben2', options))
  await reconnect()
  expect(client.replica.history.calls.at(-1)).toMatchObject({ argument: 'Ben', refusal: 'That seat is taken.' })
  client.leave()
  const page = await openPage(browserOfBen, 'ben3')
  await rooms.pass(1_000)
  expect(onRefused).not.toHaveBeenCalled()
  expect(page.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
})

test('O39: a command that is still in the outbox and fails in a merge goes to onRefused, and not to onLostChanges', async () => {
  const { outbox, room } = browserOfBen.options('test')
  for (const name of ['a', 'b']) await settle(ann.room.do.sign(name))
  const answer = ben.room.do.take('Ben')
  await rooms.pass(1_000)
  const [{ session, commands: stored }] = (await outbox.sessions(room)) as [OutboxSession]
  await settle(Promise.all([ben.room.goOn(), answer]))
  const { client } = ben.member
  await rooms.pass(1_000)
  ann.member.client.host.options.transport.heal()
  for (let ms = 0; ms < 20_000 && !client.isSwitching; ms++) await rooms.pass(1)
  client.leave()
  // As if the outbox had failed to delete the command.
  await outbox.put(room, session, stored[0]!.seq, stored[0]!.command)
  const page = await openPage(browserOfBen, 'ben2')
  await reconnect()
  expect(page.onRefused).toHaveBeenCalledExactlyOnceWith(REFUSAL)
  expect(page.onLostChanges).not.toHaveBeenCalled()
})
