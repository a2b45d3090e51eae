/**
 * The host of a list or room goes away just after a newcomer has arrived. The newcomer continues without being asked
 * (A19, L14).
 */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import { RoomEnvironment, until, type RoomTab, type SomeRoom } from '../support/room-tab.ts'

declare const room: SomeRoom

const lists = new TestEnvironment()
const rooms = new RoomEnvironment()
afterAll(() => Promise.all([lists.close(), rooms.close()]))

test('A19 L14: a newcomer to a list continues when the host closes its tab, and the host joins again later', () =>
  lists.play(async (scenario) => {
    const ana = await scenario.createList('A', 'A1', 'Camping')
    const { link } = ana
    const ben = await scenario.open('B', 'B1', link)
    await scenario.until('the newcomer has acknowledged the log', async () => {
      const { id, members, lastIndex } = (await ana.status())!
      return members.some(({ node, progress }) => node !== id && progress?.matchIndex === lastIndex)
    })
    await ana.add('Tent')
    await scenario.until('the edit is agreed', async () => (await ana.items()).length === 1)
    await ana.close()

    await ben.row('Tent').waitFor()
    await ben.add('Stove')
    expect(await scenario.agree([ben])).toEqual(['Tent', 'Stove'])
    expect(await scenario.agree([ben, await scenario.open('A', 'A2', link)])).toEqual(['Tent', 'Stove'])
  }))

async function hostAndNewcomer(): Promise<{
  readonly host: RoomTab
  readonly newcomer: RoomTab
  readonly link: string
}> {
  const host = await rooms.open('A', 'A1')
  await host.do('count')
  const { link } = await host.view()
  const newcomer = await rooms.open('B', 'B1', link)
  await until('the newcomer has the state', async () => (await newcomer.view()).state.count === 1)
  return { host, newcomer, link }
}

test('A19 L14: a newcomer to a room continues when the host closes its tab, and the host joins again later', async () => {
  const { host, newcomer, link } = await hostAndNewcomer()
  expect([await newcomer.do('count'), await host.do('count')]).toEqual([2, 3])
  await host.page.close()
  expect(await newcomer.do('count')).toBe(4)
  expect(await (await rooms.open('A', 'A2', link)).do('count')).toBe(5)
})

test('A19: a newcomer to a room continues when the host calls leave() as soon as it sees the newcomer', async () => {
  const host = await rooms.open('A', 'A1')
  await host.do('count')
  const left = host.page.evaluate(
    () => new Promise((resolve) => room.subscribe(({ people }) => people.length === 2 && resolve(room.leave()))),
  )
  const newcomer = await rooms.open('B', 'B1', (await host.view()).link)
  await left
  expect(await newcomer.do('count')).toBe(2)
})
