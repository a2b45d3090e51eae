import { expect, test } from 'vitest'
import { checkOptions } from '../../library/room/options.ts'
import { personFields } from '../../shared/wire/hello.ts'
import { COUNTER, MeshedRooms } from './meshed-rooms.ts'
import { warnings } from './node-server.ts'

const commands = { who: (_: object, __: unknown, { by }: { by: string }) => by }
const idsIn = (room: { people: readonly { id: string }[] }) => room.people.map(({ id }) => id)

test.each(['u-42', 'Zoë <zoe@example.org>', 'auth0|5F7C', '__proto__', '棋'.repeat(128)])(
  'O30: two browsers with the person %s are one person in commands, people, onPeople and messages',
  async (person) => {
    const rooms = new MeshedRooms()
    const received: Record<string, unknown[]> = { ann: [], phone: [], laptop: [] }
    const open = async (tab: string, person: string) => {
      const onMessage = (value: unknown, from: string) => received[tab]!.push([value, from])
      const onPeople = (state: object, people: readonly { id: string }[]) =>
        void Object.assign(state, { present: idsIn({ people }) })
      const options = { ...COUNTER, commands, person, onMessage, onPeople }
      const { member, handle } = await rooms.open(tab, options)
      return rooms.settle(member.whenReady(handle, options))
    }
    const [ann, phone, laptop] = [await open('ann', 'ann'), await open('phone', person), await open('laptop', person)]
    for (const room of [phone, laptop]) {
      expect([room.me.id, await rooms.settle((room.do as typeof commands & { who(): Promise<string> }).who())]).toEqual(
        [person, person],
      )
    }
    ann.send('hello', { to: person })
    laptop.send('back', { to: 'ann' })
    await rooms.until(() => Object.values(received).every((all) => all.length > 0))
    expect(received).toEqual({ ann: [['back', person]], phone: [['hello', 'ann']], laptop: [['hello', 'ann']] })
    expect([idsIn(ann), idsIn(phone)]).toEqual([
      ['ann', person],
      [person, 'ann'],
    ])
    expect(ann.state).toMatchObject({ present: ['ann', person] })
  },
)

test.each([
  { first: 'ada', second: 'ada', stays: true },
  { first: undefined, second: undefined, stays: true },
  { first: 'ada', second: 'ben', stays: false },
  { first: 'ada', second: undefined, stays: false },
  { first: undefined, second: 'ben', stays: false },
])('O30: the member of $first stays for a call with the person $second: $stays', async ({ first, second, stays }) => {
  const rooms = new MeshedRooms()
  const { member, room } = await rooms.open('desk', { person: first })
  const further = await member.reopen({ ...COUNTER, person: first })
  member.leaveIfOtherPerson({ ...COUNTER, person: second })
  expect(member.leaving === undefined).toBe(stays)
  for (const one of [room, further.room]) {
    const answer = await rooms.settle((one.do as { add(): Promise<number> }).add().catch(String))
    expect(answer).toEqual(stays ? expect.any(Number) : expect.stringContaining('another `person`'))
    expect(one.me.id).toBe(first ?? room.browserId)
  }
})

test('O30: builds up to 0.6.0 see an id of their own form as it is, and any other as a stable hash', () => {
  expect(personFields('0b7e-4c1d')).toEqual({ person: { id: '0b7e-4c1d', name: '' } })
  expect(personFields('Zoë')).toEqual({ person: { id: 'e3f0d5eae55b8565', name: '' }, personId: 'Zoë' })
})

test.each([
  ['person', 42],
  ['person', ''],
  ['person', 'x'.repeat(129)],
  ['person', '\ud800'],
  ['early', 'yes'],
])('the option %s rejects the value %j by name', (name, value) => {
  expect(() => checkOptions({ ...COUNTER, [name]: value })).toThrow(`\`${name}\` must be`)
})

test("O30: a page with keeper: 'server' that stores nothing is warned unless it has a person", async () => {
  const warned = warnings()
  const rooms = new MeshedRooms()
  const { ports } = await rooms.open('ann', { keeper: 'server' })
  await rooms.open('ben', { keeper: 'server', person: 'ben' }, { ...ports, locks: null })
  expect(warned()).toEqual([])
  await rooms.open('carl', { keeper: 'server' }, { ...ports, locks: null })
  expect(warned()).toEqual([expect.stringContaining('Give openRoom a `person`')])
})
