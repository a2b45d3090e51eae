/** The oldest builds that a list and a room accept, and what an older one is sent. */
import { describe, expect, test } from 'vitest'
import { hasRefusedOlder } from '../../shared/list-client/queries.ts'
import { frameKind } from '../../shared/wire/envelope.ts'
import { decodeHello, encodeHello, type Hello } from '../../shared/wire/hello.ts'
import { encodeLogRequest } from '../../shared/wire/log-transfer.ts'
import { open } from '../room/opened-rooms.ts'
import { Rooms } from '../room/rooms.ts'
import { BrowsersFixture } from './fixture.ts'
import { Machine } from './machine.ts'
import { openOlderTab } from './older-tab.ts'
import { add } from './replicas.ts'

/** A tab with these fields in its HELLO hosts a new node, and asks a list's leader for its log. */
async function meetList(fields: Partial<Hello>) {
  const fixture = await BrowsersFixture.open(5)
  const list = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(list, add('milk'))
  const member = { cluster: list.host.cluster, hosted: [{ node: 'n2', incarnation: 1, nonce: 'n' }], led: false }
  const older = openOlderTab(fixture.laptop.net, { ...member, ...fields }, encodeLogRequest({}))
  await fixture.pass(5_000)
  return { list, older }
}

describe('N12a: the oldest builds that a list accepts', () => {
  test.each([
    ['protocol 9', { protocol: { min: 3, max: 9 } }],
    ['protocol 3', { protocol: { min: 3, max: 3 } }],
    ['level 6', { levels: { min: 1, max: 6 } }],
    ['level 2', { levels: { min: 1, max: 2 } }],
  ])('a tab of %s is told to reload, gets no frame and becomes no member', async (_, fields) => {
    const { list, older } = await meetList(fields)
    expect([older.refusals, older.frames]).toEqual([['protocol'], []])
    expect([list.host.routes.peers, list.status.learners]).toEqual([[], []])
    expect([hasRefusedOlder(list), list.host.refusedBy]).toEqual([true, null])
  })

  test('a tab of protocol 10 and level 7 gets the log', async () => {
    const { list, older } = await meetList({ protocol: { min: 3, max: 10 }, levels: { min: 1, max: 7 } })
    expect([older.refusals, hasRefusedOlder(list)]).toEqual([[], false])
    expect(older.frames.map(frameKind)).toContain('log')
  })

  test('a tab that speaks only newer protocols is refused, but not reported as older', async () => {
    const { list, older } = await meetList({ protocol: { min: 1_000, max: 1_000 } })
    expect([older.refusals, older.frames, hasRefusedOlder(list)]).toEqual([['protocol'], [], false])
  })

  test("a room's member on the list's link is not told to reload, because its levels are those of its app", async () => {
    const { list, older } = await meetList({ levels: { min: 2, max: 4 }, shows: '{}', cluster: null })
    expect([older.refusals, hasRefusedOlder(list)]).toEqual([[], false])
  })
})

test('N12b: HELLO still offers protocol 3, so that an old tab does not refuse first and miss its own refusal', async () => {
  const { older } = await meetList({ protocol: { min: 3, max: 3 } })
  expect(older.hellos.map(({ protocol }) => protocol.min)).toEqual([3])
})

test.each([
  [9, { for: 'reload' }, 0],
  [10, null, 1],
])("N12a: a room's member of protocol %i has `waiting` %j", async (max, waiting, count) => {
  const start = { count: 0 }
  const rooms = await Rooms.begin(start, { commands: { add: (state: typeof start) => ++state.count } })
  const ada = await open(rooms, rooms.first, 'ada', start)
  await rooms.submitAndWait(ada.client, 'add')
  const { net } = rooms.first
  const openTransport = net.open.bind(net)
  net.open = (tab) => {
    const transport = openTransport(tab)
    const setHello = transport.setHello.bind(transport)
    transport.setHello = (bytes) => {
      const hello = decodeHello(bytes)
      setHello(hello.ok ? encodeHello({ ...hello.value, protocol: { min: 3, max } }) : bytes)
    }
    return transport
  }
  const ben = await open(rooms, new Machine(), 'ben', start)
  await rooms.pass(5_000)
  expect([ben.room.waiting, ben.room.state.count, ada.room.waiting]).toEqual([waiting, count, null])
})
