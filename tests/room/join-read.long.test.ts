/**
 * What a newcomer sees when `openRoom` resolves before its admission. Whole members on the real mesh, in virtual time.
 */
import { expect, test } from 'vitest'
import { frameKind } from '../../shared/wire/envelope.ts'
import { COUNTER } from './meshed-rooms.ts'
import { DistantRoom, ROUND_TRIP } from './distant-room.ts'

test('O25b: a newcomer opens before admission with the state, all people and the time of the room, and never waits afterwards', async () => {
  const distant = await DistantRoom.of(3)
  const { room, atOpening } = await distant.join({ clockAhead: 60_000 })
  expect(atOpening).toMatchObject({ state: { count: 1 }, waiting: null, people: 4, leader: null })
  expect(Math.abs(atOpening.clockError)).toBeLessThan(ROUND_TRIP / 2)
  const seen = new Set<string>()
  room.subscribe(({ waiting, people }) => seen.add(`${waiting?.for ?? 'nothing'} ${people.length}`))
  await distant.clock.pass(10_000)
  expect([...seen]).toEqual(['nothing 4'])
})

test('O25: `waiting` stays null while admission is slow, and is set when the others are lost before it', async () => {
  const distant = await DistantRoom.of(3)
  distant.dropToNewcomer((frame) => !['log', 'read reply'].includes(frameKind(frame) ?? ''))
  const { room, member } = await distant.join()
  await distant.clock.pass(3_000)
  expect([member.client.status.leader, room.waiting]).toEqual([null, null])
  member.client.host.options.transport.cut([...distant.network.tabs.keys()])
  await distant.until(() => room.waiting?.for === 'people')
})

test('O25: a newcomer opens after its own read if the leader ignores the request, as an older build does', async () => {
  const distant = await DistantRoom.of(3)
  distant.dropToNewcomer((frame) => frameKind(frame) === 'read reply')
  expect((await distant.join()).atOpening).toMatchObject({
    state: { count: 1 },
    waiting: null,
    people: 4,
    leader: expect.any(String),
  })
})

test('O25: a newcomer to eight tabs, whose requests are paced, opens with all of them in `people`', async () => {
  const distant = await DistantRoom.of(8)
  expect((await distant.join()).atOpening).toMatchObject({ waiting: null, people: 9 })
})

test('O16: a second call in a newcomer waits for a command that was agreed after the first', async () => {
  const distant = await DistantRoom.of(3)
  const { member, room } = await distant.join()
  await distant.add()
  expect(room.state).toEqual({ count: 1 })
  const again = member.whenReady(await member.reopen(COUNTER), COUNTER)
  expect(await distant.settle(again.then(({ state }) => state))).toEqual({ count: 2 })
})

test('O25c, A19: the second member goes on alone if the first one closes its tab half a round trip after the room has opened', async () => {
  const distant = await DistantRoom.of(1)
  const second = await distant.join()
  await distant.clock.pass(ROUND_TRIP / 2)
  distant.members[0]!.member.client.leave()
  expect(await distant.add(second)).toBe(2)
})
