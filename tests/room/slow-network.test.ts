/** Handing a room over when a round trip is longer than the election timeout. */
import { expect, test } from 'vitest'
import { leaveWithSuccessor } from '../../library/room/leave-with-successor.ts'
import { COUNTER, MeshedRooms } from './meshed-rooms.ts'

test('O22: a screen takes over from three voting phones on a slow network', async () => {
  const rooms = new MeshedRooms()
  rooms.network.roundTrip = 250
  for (const phone of ['a', 'b', 'c']) await rooms.open(phone)
  await rooms.clock.pass(15_000)
  const { client } = (await rooms.open('screen', { keeper: true })).member
  await rooms.until(() => client.status.role === 'leader' && client.status.voters.length === 1)
  expect(client.status.learners).toHaveLength(3)
})

test('A19: the founder can leave as soon as a newcomer on a slow network has the state', async () => {
  const rooms = new MeshedRooms()
  rooms.network.roundTrip = 450
  const founder = await rooms.open('a')
  await rooms.clock.pass(5_000)
  const { member, handle } = await rooms.open('b')
  await rooms.settle(member.whenReady(handle, COUNTER))
  await rooms.settle(leaveWithSuccessor(founder.member.client, () => void founder.room.leave()))
  await rooms.until(() => member.client.status.role === 'leader')
  expect(await rooms.settle((handle.room.do as { add(): Promise<number> }).add())).toBe(1)
})
