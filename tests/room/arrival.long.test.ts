/** How long `openRoom` waits for `onPeople`. Real nodes on an in-memory network. */
import { expect, test } from 'vitest'
import { ARRIVAL_TIMEOUT } from '../../library/room/arrival.ts'
import { GRACE } from '../../shared/room/people-tracker.ts'
import type { Person, Rules } from '../../shared/room/rules.ts'
import { Machine } from '../supervisor/machine.ts'
import { MeshedRooms } from './meshed-rooms.ts'
import { beginOpening, open } from './opened-rooms.ts'
import { Rooms, type RoomTab } from './rooms.ts'

const START = { names: [] as unknown[] }
const listNames = (state: typeof START, people: readonly Person[]): void =>
  void (state.names = people.map(({ name }) => name))

async function ledByAda(onPeople: Rules['onPeople']): Promise<{ readonly rooms: Rooms; readonly ada: RoomTab }> {
  const rooms = await Rooms.begin(START, { commands: {}, onPeople })
  const ada = await rooms.tab(rooms.first, 'ada', { me: { name: 'ada' } })
  await rooms.pass(2_000)
  return { rooms, ada }
}

/** Ada leads again, and has not seen Ben, who is still in the state. */
async function reopened(): ReturnType<typeof ledByAda> {
  const { rooms, ada } = await ledByAda(listNames)
  const ben = await rooms.tab(new Machine(), 'ben', { me: { name: 'ben' }, isGuest: true })
  await rooms.pass(1_000)
  for (const tab of [ben, ada]) rooms.close(tab)
  await rooms.pass(1_000)
  return { rooms, ada: await rooms.tab(rooms.first, 'ada-again', { me: { name: 'ada' } }) }
}

test("O24: a newcomer is in the state when it opens a room during a new leader's grace period", async () => {
  const { rooms } = await reopened()
  expect((await open(rooms, new Machine(), 'cy', START)).atOpening).toEqual({
    state: { names: ['ada', 'cy'] },
    waiting: null,
  })
})

test.each<[string, Rules['onPeople'], string[]]>([
  ['onPeople lists it', listNames, ['ada', 'cy']],
  ['onPeople throws', () => JSON.parse('{'), []],
  ['onPeople ignores it', () => {}, []],
  ['the app has no onPeople', undefined, []],
])('O24: a newcomer opens the room without delay if %s', async (_, onPeople, names) => {
  const { rooms } = await ledByAda(onPeople)
  const cy = await beginOpening(rooms, new Machine(), 'cy', START)
  await rooms.pass(500)
  expect(cy.atOpening).toEqual({ state: { names }, waiting: null })
})

test('O24: a person who is already in the state does not wait for the grace period', async () => {
  const { rooms } = await reopened()
  const again = await beginOpening(rooms, rooms.first, 'ada-too', START)
  await rooms.pass(GRACE / 2)
  expect(again.atOpening?.state.names).toEqual(['ada', 'ben'])
})

test('O24: a newcomer stops waiting for onPeople when the leader is lost', async () => {
  const { rooms, ada } = await reopened()
  const cy = await beginOpening(rooms, new Machine(), 'cy', START, { isGuest: true })
  await rooms.pass(2_000)
  expect(cy.atOpening).toBeNull()
  rooms.close(ada)
  await rooms.pass(GRACE)
  expect(cy.atOpening?.waiting?.for).toBe('people')
})

test('O24: a newcomer stops waiting for a leader that never runs onPeople', async () => {
  const rooms = await Rooms.begin(START, { commands: {}, onPeople: listNames })
  // These members have no scheduler.
  await open(rooms, rooms.first, 'ada', START)
  const cy = await beginOpening(rooms, new Machine(), 'cy', START)
  await rooms.pass(ARRIVAL_TIMEOUT + 1_000)
  expect(cy.atOpening).toEqual({ state: START, waiting: null })
})

test('O24: the founder and each distant newcomer are in the state, although a newcomer catches up before its admission', async () => {
  const rooms = new MeshedRooms()
  rooms.network.roundTrip = 100
  for (let k = 0; k < 4; k++) {
    const name = `player-${k}`
    const { handle, room } = await rooms.open(name, { start: START, me: { name }, onPeople: listNames as never })
    expect(await rooms.settle(handle.waitForState().then(() => room.state))).toEqual({
      names: expect.arrayContaining([name]),
    })
    await rooms.clock.pass(2_000)
  }
})
