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

test('O30: a further call with another person changes the user of the page, and one without it does not', async () => {
  const rooms = new MeshedRooms()
  const [ann, { member, room }] = [await rooms.open('ann', { person: 'ann' }), await rooms.open('ben')]
  await rooms.until(() => room.waiting === null)
  await rooms.settle(member.reopen({ ...COUNTER, person: 'u-42' }))
  await rooms.settle(member.reopen(COUNTER))
  await rooms.until(() => idsIn(ann.room).join() === 'ann,u-42')
  expect(room.me.id).toBe('u-42')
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

test("an object under the name person or early, as in an older app's own definition, gets only a warning", async () => {
  const warned = warnings()
  const options = { ...COUNTER, person: { name: 'Ann' }, early: () => {} } as unknown as Parameters<
    typeof checkOptions
  >[0]
  checkOptions(options)
  expect(warned()).toEqual([expect.stringContaining('`person`'), expect.stringContaining('`early`')])
  expect((await new MeshedRooms().open('ann', options)).room.me.id).toMatch(/^[\da-z]+$/)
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
