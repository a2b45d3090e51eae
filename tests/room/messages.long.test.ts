/** `room.send` and `onMessage`, on the real mesh in virtual time. */
import { expect, onTestFinished, test, vi } from 'vitest'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import type { UntypedRoom } from '../../library/room/room-handle.ts'
import { encodeUtf8 } from '../../shared/mesh/utf8.ts'
import { encodeBroadcast } from '../../shared/wire/broadcast-frame.ts'
import { MemoryBrowser } from '../support/memory-local-channel.ts'
import { COUNTER, MeshedRooms, type MeshedMember } from './meshed-rooms.ts'

interface Listener extends MeshedMember {
  /** The arguments of each call of `onMessage`. */
  readonly received: [unknown, string][]
}

const NODE_MEMBER = '00000000ffff'
const valuesOf = ({ received }: Listener): readonly unknown[] => received.map(([value]) => value)

async function reopen(
  rooms: MeshedRooms,
  { member }: MeshedMember,
  more: Partial<UntypedRoomOptions>,
): Promise<UntypedRoom> {
  const options = { ...COUNTER, ...more }
  return rooms.settle(member.reopen(options).then((handle) => member.whenReady(handle, options)))
}

/** Resolves when all tabs are connected to each other. */
async function openAll(rooms: MeshedRooms, tabs: readonly string[]): Promise<readonly Listener[]> {
  const all: Listener[] = []
  for (const tab of tabs) {
    const opened = await rooms.open(tab, {}, rooms.network.browser === null ? undefined : all[0]?.ports)
    const received: Listener['received'] = []
    all.push({
      ...opened,
      received,
      room: await reopen(rooms, opened, { onMessage: (...given) => received.push(given) }),
    })
    await opened.room.leave()
  }
  await rooms.until(() =>
    all.every(({ member, room }) => member.client.host.routes.peers.length === tabs.length - 1 && !room.waiting),
  )
  await rooms.clock.pass(2_000)
  return all
}

async function two(): Promise<{ readonly rooms: MeshedRooms; readonly ada: Listener; readonly ben: Listener }> {
  const rooms = new MeshedRooms()
  const [ada, ben] = await openAll(rooms, ['ada', 'ben'])
  return { rooms, ada: ada!, ben: ben! }
}

const THREE = ['ada', 'ben', 'cy']
const PATHS: readonly [string, readonly string[], (rooms: MeshedRooms) => unknown][] = [
  ['direct links', THREE, () => {}],
  ['a relay peer', THREE, ({ network }) => network.part('ben', 'cy')],
  ['the signaling server', THREE, ({ network }) => (network.isBlocked = true)],
  ['the signals of a member in Node', [NODE_MEMBER, ...THREE], () => {}],
  [
    'the channel of one browser',
    THREE,
    ({ network, clock }) => Object.assign(network, { isBlocked: true, browser: new MemoryBrowser(clock) }),
  ],
  ['the voters of a room of eleven', Array.from({ length: 11 }, (_, at) => `tab${at}`), () => {}],
]

test.each(PATHS)(
  'O23: strokes at 125 points a second reach every other tab once over %s, while commands are agreed',
  async (_, tabs, setUp) => {
    const rooms = new MeshedRooms()
    setUp(rooms)
    const all = await openAll(rooms, tabs)
    const senders = [all[0]!, all.at(-1)!]
    const answers: Promise<unknown>[] = []
    const points = Array.from({ length: 375 }, (_, x) => x)
    for (const x of points) {
      senders.forEach(({ room }, pen) => room.send({ pen, x }))
      if (x % 100 === 0) answers.push((all[1]!.room.do as { add(): Promise<number> }).add())
      await rooms.clock.pass(8)
    }
    await rooms.clock.pass(1_000)
    for (const listener of all) {
      senders.forEach((sender, pen) => {
        const stroke = listener.received.filter(([value]) => (value as { pen: number }).pen === pen)
        expect(stroke).toEqual(listener === sender ? [] : points.map((x) => [{ pen, x }, sender.room.me.id]))
      })
    }
    expect(await rooms.settle(Promise.all(answers))).toEqual([1, 2, 3, 4])
  },
)

test.each(PATHS.filter(([path]) => !path.includes('one browser')))(
  'O23e: a message for one person reaches nobody else over %s',
  async (_, tabs, setUp) => {
    const rooms = new MeshedRooms()
    setUp(rooms)
    const all = await openAll(rooms, tabs)
    const sender = all.at(-1)!
    for (const { room } of all) sender.room.send(room.me.id, { to: room.me.id })
    await rooms.clock.pass(1_000)
    expect(all.map(({ received }) => received)).toEqual(
      all.map((one) => (one === sender ? [] : [[one.room.me.id, sender.room.me.id]])),
    )
  },
)

test('O23e: a message for one person reaches all their tabs, in order with those for everybody', async () => {
  const { rooms, ada, ben } = await two()
  const onMessage = vi.fn()
  await reopen(rooms, await rooms.open('ben2', {}, ben.ports), { onMessage })
  await rooms.until(() => [ada, ben].every(({ member }) => member.client.host.routes.peers.length === 2))
  ada.room.send('all')
  ada.room.send('ben', { to: ben.room.me.id })
  ada.room.send('absent', { to: 'somebody-who-left' })
  ada.room.send('all again')
  await rooms.clock.pass(1_000)
  ben.room.send('own tabs', { to: ben.room.me.id })
  await rooms.clock.pass(1_000)
  expect([valuesOf(ada), valuesOf(ben)]).toEqual([[], ['all', 'ben', 'all again']])
  expect(onMessage.mock.calls.map(([value]: unknown[]) => value)).toEqual(['all', 'ben', 'all again', 'own tabs'])
})

test('O23e: send throws, and nobody gets the message, if its second argument is not exactly { to: id }', async () => {
  const { rooms, ada, ben } = await two()
  const send: (...given: unknown[]) => void = ada.room.send
  const [person, { id }] = [ben.room.me, ben.room.me]
  const wrongIds = [undefined, null, person, [id], 4].map((to) => ({ to }))
  for (const wrong of [...wrongIds, { to: id, urgent: true }, { To: id }, {}, id, person, [id], 2, null, undefined]) {
    expect(() => send('card', wrong), JSON.stringify(wrong)).toThrow('{ to: person.id }')
  }
  expect(() => new Map([[id, 'card']]).forEach(send)).toThrow('{ to: person.id }')
  await rooms.clock.pass(1_000)
  expect(valuesOf(ben)).toEqual([])
})

test("O23e: send reaches everybody as the callback of an array's or a set's forEach", async () => {
  const { rooms, ada, ben } = await two()
  for (const values of [['a', 'b'], new Set([{ to: 'e4' }])]) values.forEach(ada.room.send)
  await rooms.clock.pass(1_000)
  expect(valuesOf(ben)).toEqual(['a', 'b', { to: 'e4' }])
})

test('O23a: a message changes no log, and a later newcomer does not get it', async () => {
  const { rooms, ada, ben } = await two()
  await rooms.clock.pass(12_000)
  const stored = (): string => JSON.stringify([ada, ben].map(({ member }) => member.client.host.main!.log))
  const before = stored()
  ben.room.send('clap')
  await rooms.clock.pass(1_000)
  expect([valuesOf(ada), stored()]).toEqual([['clap'], before])
  const onMessage = vi.fn()
  ben.room.send('early')
  await reopen(rooms, await rooms.open('cy'), { onMessage })
  await rooms.clock.pass(1_000)
  expect(onMessage).not.toHaveBeenCalled()
})

test('O23b: a message waits for a busy link, and is dropped after two seconds', async () => {
  const { rooms, ada, ben } = await two()
  for (const end of rooms.network.ends) end.load = 20_000
  ada.room.send('stale')
  await rooms.clock.pass(1_500)
  ada.room.send('fresh')
  await rooms.clock.pass(1_000)
  for (const end of rooms.network.ends) end.drain()
  await rooms.clock.pass(100)
  expect(valuesOf(ben)).toEqual(['fresh'])
})

test('O23a: send delivers frozen copies of plain data up to 4 KiB, and explains what it refuses', async () => {
  const { rooms, ada, ben } = await two()
  const [points, others] = [[[1, 2]], [null, false, 0, '', 'é'.repeat(2_047)]]
  for (const value of [{ points }, ...others]) ada.room.send(value)
  points.push([3, 4])
  expect(() => ada.room.send('é'.repeat(2_048))).toThrow('The message has 4098 bytes as JSON, and the limit is 4096.')
  expect(() => ada.room.send({ at: new Date() })).toThrow('message.at is a Date')
  expect(() => ada.room.send(undefined)).toThrow('message is undefined')
  expect(() => ada.room.show({ pen: 'x'.repeat(2_000) })).toThrow('use room.send')
  await rooms.clock.pass(100)
  expect(valuesOf(ben)).toEqual([{ points: [[1, 2]] }, ...others])
  expect(Object.isFrozen((valuesOf(ben)[0] as { points: object }).points)).toBe(true)
})

test.each([
  [512, 1],
  [16, 4_094],
])('O23a: send accepts %i messages of %i characters each second, and throws for one more', async (count, length) => {
  const { rooms, ada, ben } = await two()
  const send = (): void => ada.room.send('x'.repeat(length))
  for (let second = 0; second < 6; second++) {
    for (let sent = 0; sent < count; sent++) send()
    expect(send).toThrow('room.send is limited to 512 messages and 64 KiB a second.')
    await rooms.clock.pass(1_000)
  }
  expect(ben.received).toHaveLength(6 * count)
})

test('O23a: a receiver drops messages that are malformed, too large, too deep or too frequent', async () => {
  const { rooms, ben } = await two()
  const { mesh } = rooms.network.tabs.get('ada')!
  const sendRaw = (...texts: string[]): void => mesh.send('ben', encodeBroadcast(texts.map(encodeUtf8)))
  sendRaw(`"${'x'.repeat(4_095)}"`)
  sendRaw('{', '1e999', '{"__proto__":{}}', '['.repeat(2_000) + ']'.repeat(2_000), '"fine"')
  mesh.send('ben', encodeBroadcast([]).subarray(0, 2))
  await rooms.clock.pass(1_000)
  expect(valuesOf(ben)).toEqual(['fine'])
  for (let batch = 0; batch < 50; batch++) sendRaw(...'1'.repeat(100).split(''))
  await rooms.clock.pass(100)
  expect(ben.received).toHaveLength(1 + 4 * 512)
})

test('O23: each handle receives until it leaves, and a handler that two handles share is called once', async () => {
  const { rooms, ada, ben } = await two()
  const onMessage = vi.fn()
  const handles = [
    await reopen(rooms, ben, { onMessage }),
    await reopen(rooms, ben, { onMessage }),
    await reopen(rooms, ben, {}),
  ]
  for (const [at, handle] of handles.entries()) {
    ada.room.send(at)
    await rooms.clock.pass(100)
    await handle.leave()
    expect(() => handle.send(at)).toThrow('This page has left the room.')
  }
  expect(valuesOf(ben)).toEqual([0, 1, 2])
  expect(onMessage.mock.calls).toEqual(ben.received.slice(0, 2))
})

test('O23: messages that arrive while openRoom is pending are delivered in order after it has resolved', async () => {
  const { rooms, ada } = await two()
  const options = { ...COUNTER, onMessage: vi.fn() }
  const { member, handle } = await rooms.open('cy', options)
  await rooms.until(() => ada.room.people.length === 3)
  ada.room.send('early')
  await rooms.clock.pass(3_000)
  const callsAtOpening = member.whenReady(handle, options).then(async () => {
    // The app's own awaits come between `openRoom` and the assignment of its result.
    for (let awaits = 0; awaits < 20; awaits++) await Promise.resolve()
    return options.onMessage.mock.calls.length
  })
  expect(await rooms.settle(callsAtOpening)).toBe(0)
  ada.room.send('late')
  await rooms.clock.pass(100)
  expect(options.onMessage.mock.calls).toEqual(['early', 'late'].map((text) => [text, ada.room.me.id]))
})

test.each(PATHS)(
  'O23: a message that is sent as a newcomer appears in people reaches it over %s',
  async (_, tabs, setUp) => {
    const rooms = new MeshedRooms()
    setUp(rooms)
    const [host] = await openAll(rooms, tabs.slice(0, -1))
    const stop = host!.room.subscribe(({ people }) => {
      if (!people.some((person) => 'name' in person && person.name === 'New')) return
      stop()
      host!.room.send('welcome')
    })
    const options = { ...COUNTER, me: { name: 'New' }, onMessage: vi.fn() }
    const { member, handle } = await rooms.open(tabs.at(-1)!, options)
    await rooms.settle(member.whenReady(handle, options))
    await rooms.clock.pass(3_000)
    expect(options.onMessage.mock.calls).toEqual([['welcome', host!.room.me.id]])
  },
)

test('O23d: a pending openRoom holds the first 1 MiB of messages, and drops the rest', async () => {
  const { rooms, ada } = await two()
  const options = { ...COUNTER, onMessage: vi.fn() }
  const { member, handle } = await rooms.open('cy', options)
  await rooms.clock.pass(3_000)
  for (let sent = 0; sent < 300; sent++) {
    ada.room.send(String(sent).padEnd(4_094))
    await rooms.clock.pass(100)
  }
  await rooms.settle(member.whenReady(handle, options))
  await rooms.clock.pass(100)
  expect(options.onMessage.mock.calls.map(([text]) => Number(text))).toEqual(Array.from({ length: 256 }, (_, at) => at))
})

test('O23: a message that is sent just before leaving arrives', async () => {
  const { rooms, ada, ben } = await two()
  ben.room.send('bye')
  await ben.room.leave()
  await rooms.clock.pass(100)
  expect(valuesOf(ada)).toEqual(['bye'])
})

test.each([1, 2])('O23: a hot reload to version %i replaces onMessage', async (version) => {
  const { rooms, ada, ben } = await two()
  vi.stubGlobal('flotillaDevtools', { isUpdating: true, opened() {}, changed() {} })
  onTestFinished(() => void vi.unstubAllGlobals())
  const onMessage = vi.fn()
  const reloaded = await reopen(rooms, ben, { version, onMessage })
  await rooms.clock.pass(1_000)
  ada.room.send('ping')
  reloaded.send('pong')
  await rooms.clock.pass(100)
  expect([onMessage.mock.calls, valuesOf(ben), valuesOf(ada)]).toEqual([[['ping', ada.room.me.id]], [], ['pong']])
})

test('O23: the errors of a handler are logged, and other handlers and later messages are unaffected', async () => {
  const { rooms, ada, ben } = await two()
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  const last = vi.fn()
  for (const onMessage of [(): unknown => JSON.parse('{'), () => Promise.reject(new RangeError()), last]) {
    await reopen(rooms, ben, { onMessage })
  }
  for (const value of [1, 2]) ada.room.send(value)
  await rooms.clock.pass(100)
  expect(last).toHaveBeenCalledTimes(2)
  expect(logged.mock.calls.map(([, error]) => (error as Error).name).toSorted()).toEqual([
    'RangeError',
    'RangeError',
    'SyntaxError',
    'SyntaxError',
  ])
})
