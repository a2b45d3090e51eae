/** When `openRoom` resolves, and what `waiting` says. Real nodes on an in-memory network. */
import { expect, test } from 'vitest'
import { frameKind } from '../../shared/wire/envelope.ts'
import { Machine } from '../supervisor/machine.ts'
import { beginOpening, open, type Opened } from './opened-rooms.ts'
import { Rooms } from './rooms.ts'

const START = { count: 0 }
const RULES = { commands: { add: (state: typeof START) => ++state.count } }
type Member = Opened<typeof START>

async function add(rooms: Rooms, { room }: Member, times: number): Promise<void> {
  const total = room.state.count + times
  for (let k = 0; k < times; k++) void room.do['add']!()
  await rooms.until(() => room.state.count === total)
}

/** Ada leads, and Ben is the other voter. */
async function two(): Promise<{
  readonly rooms: Rooms
  readonly ada: Member
  readonly ben: Member
  readonly bensBrowser: Machine
}> {
  const [rooms, bensBrowser] = [await Rooms.begin(START, RULES), new Machine()]
  const ada = await open(rooms, rooms.first, 'ada', START)
  const ben = await open(rooms, bensBrowser, 'ben', START)
  await rooms.until(() => ada.client.status.voters.length === 2)
  await add(rooms, ben, 1)
  await rooms.pass(2_000)
  return { rooms, ada, ben, bensBrowser }
}

/** Ben has stored a count of 1, and Ada has raised it to 51 since he left. */
async function afterBenLeft(): ReturnType<typeof two> {
  const all = await two()
  await all.ben.room.leave()
  await add(all.rooms, all.ada, 50)
  return all
}

/** Drops the frames that a tab sends, if `isDropped` says so. */
function drop({ first }: Rooms, from: string, isDropped: (to: string, frame: Uint8Array) => boolean): void {
  const transport = first.net.get(from)!
  const send = transport.send.bind(transport)
  transport.send = (to, frame) => (isDropped(to, frame) ? undefined : send(to, frame))
}

test.each([
  ['a browser', false],
  ['a guest', true],
])('O16: %s that joins with an empty log opens the room with everything that was agreed before', async (_, isGuest) => {
  const { rooms, ada } = await two()
  await add(rooms, ada, 50)
  for (const peer of ['ada', 'ben']) drop(rooms, peer, (_to, frame) => frameKind(frame) === 'log')
  const cleo = await open(rooms, new Machine(), 'cleo', START, { isGuest })
  expect(cleo.atOpening).toEqual({ state: { count: 51 }, waiting: null })
})

test('O16: a returning member opens the room with the agreed state, not its stored one, even if connecting is slow', async () => {
  const { rooms, bensBrowser } = await afterBenLeft()
  let isConnecting = true
  const ben = await beginOpening(rooms, bensBrowser, 'ben-again', START, {
    cut: ['ada'],
    isConnecting: () => isConnecting,
  })
  await rooms.pass(1_500)
  expect(ben.atOpening).toBeNull()
  ben.client.host.options.transport.heal()
  await rooms.until(() => ben.client.status.peers.length === 1)
  isConnecting = false
  await rooms.until(() => ben.atOpening !== null)
  expect(ben.atOpening).toEqual({ state: { count: 51 }, waiting: null })
})

test('O16: a member that reaches nobody opens its stored state at once, and `waiting` is set until it has caught up', async () => {
  const { rooms, bensBrowser } = await afterBenLeft()
  const ben = await beginOpening(rooms, bensBrowser, 'ben-again', START, { cut: ['ada'] })
  await rooms.pass(50)
  expect(ben.atOpening).toEqual({ state: { count: 1 }, waiting: { for: 'state' } })
  const countsWhileReady = new Set<number>()
  ben.room.subscribe(({ state, waiting }) => waiting === null && countsWhileReady.add(state.count))
  await rooms.until(() => ben.room.waiting?.for === 'people')
  ben.client.host.options.transport.heal()
  await rooms.until(() => ben.room.waiting === null)
  expect([...countsWhileReady]).toEqual([51])
})

test('O16: while the state does not arrive from a connected leader, opening waits, and ends with `waiting.for` "state"', async () => {
  const { rooms } = await two()
  let isStalled = true
  for (const peer of ['ada', 'ben']) drop(rooms, peer, (to) => isStalled && to === 'cleo')
  const cleo = await beginOpening(rooms, new Machine(), 'cleo', START)
  await rooms.pass(10_000)
  expect(cleo.atOpening).toBeNull()
  await rooms.until(() => cleo.atOpening !== null)
  expect(cleo.atOpening?.waiting).toEqual({ for: 'state' })
  isStalled = false
  await rooms.until(() => cleo.room.waiting === null)
  expect(cleo.room.state).toEqual({ count: 1 })
})

test('a leader that has lost its majority names the missing person after a second, as does its guest, until it continues alone', async () => {
  const { rooms, ada, ben } = await two()
  const guest = await open(rooms, new Machine(), 'guest', START, { isGuest: true })
  ben.client.host.options.transport.cut(['ada', 'guest'])
  void ada.room.do['add']!()
  await rooms.pass(900)
  expect(ada.room.waiting).toBeNull()
  await rooms.pass(200)
  expect(ada.client.status.role).toBe('leader')
  for (const { room } of [ada, guest]) {
    expect(room.waiting).toEqual({ for: 'people', people: [{ id: ben.room.me.id, name: 'ben' }] })
  }
  await rooms.until(() => ada.room.state.count === 2 && guest.room.state.count === 2)
  expect([ada.room.waiting, guest.room.waiting]).toEqual([null, null])
})
