/** Rooms in real browsers that lose each other, have other versions, or begin anew. */
import { afterAll, expect, test } from 'vitest'
import { RoomStage, SEATS, until, type SomeRoom } from '../support/room-tab.ts'

const environment = new RoomStage()
afterAll(() => environment.close())

test("the leader's browser is killed: the other waits for its person by name, goes on, and both unite when it returns", async () => {
  const ada = await environment.open('A', 'Ada')
  const { link } = await ada.look()
  const ben = await environment.open('B', 'Ben', link)
  await until('both are here', async () => (await ben.look()).people.length === 2)
  // The device in use leads. If it is lost, the other one does not go on by itself.
  for (let k = 0; k < 30; k++) await ada.do('count')
  await environment.kill('A')
  await until('Ben waits or leads', async () => {
    const { waiting } = await ben.look()
    return waiting?.for === 'people'
  })
  expect((await ben.look()).waiting).toMatchObject({ people: [{ name: 'Ada' }] })
  await ben.goOn()
  expect(await ben.do('take', 7)).toEqual({ yours: 7 })
  await environment.restart('A')
  const again = await environment.open('A', 'Ada', link)
  await until(
    'both have the seat',
    async () => (await again.look()).state.seats['7'] !== undefined && (await again.look()).people.length === 2,
  )
  expect(await again.do('take', 8)).toEqual({ yours: 8 })
})

test('a newer version leads, and the tab with the older one is asked to reload', async () => {
  const old = await environment.open('A', 'Ada')
  const { link } = await old.look()
  expect(await old.do('take', 1)).toEqual({ yours: 1 })
  const newer = SEATS.replace('start:', 'version: 2, upgrade(state) { state.rows = 2 }, start:')
  const young = await environment.open('B', 'Ben', link, newer)
  expect((await young.look()).state).toMatchObject({ rows: 2 })
  expect(await young.do('take', 2)).toEqual({ yours: 2 })
  await until('the old one is told', async () => (await old.look()).waiting?.for === 'reload')
})

test('two rooms in one page have nothing to do with each other', async () => {
  const tab = await environment.open('A', 'Ada')
  const states = await tab.page.evaluate(async () => {
    const { openRoom, room } = window as unknown as { openRoom: (options: object) => Promise<SomeRoom>; room: SomeRoom }
    const other = await openRoom({ link: '', start: { n: 0 }, commands: { add: (state: { n: number }) => ++state.n } })
    await Promise.all([other.do['add']!(), room.do['count']!(), other.do['add']!()])
    return [(other.state as unknown as { n: number }).n, room.state.count, other.link === room.link]
  })
  expect(states).toEqual([2, 1, false])
})

test('page, library and signaling server may have three origins', async () => {
  const [library, signals] = [new RoomStage(), new RoomStage()]
  const pages = new RoomStage()
  try {
    pages.library = `${await library.address}flotilla/room.js`
    const options = SEATS.replace('start:', `server: '${await signals.address}flotilla', start:`)
    const ada = await pages.open('A', 'Ada', '', options)
    const ben = await pages.open('B', 'Ben', (await ada.look()).link, options)
    await until('both see each other', async () => (await ben.look()).people.length === 2)
    expect(await ben.do('take', 1)).toEqual({ yours: 1 })
  } finally {
    for (const one of [pages, library, signals]) await one.close()
  }
})

test('a browser forgets a room that was not opened for 30 days when it opens another one', async () => {
  const tab = await environment.open('D', 'Dov')
  const { link } = await tab.look()
  expect(await tab.do('take', 1)).toEqual({ yours: 1 })
  const key = await tab.page.evaluate(() => {
    const [found] = Object.keys(localStorage).filter((one) => one.startsWith('flotilla-room:'))
    localStorage.setItem(found!, localStorage.getItem(found!)!.replace(/"at":\d+/, '"at":1'))
    return found!
  })
  await tab.page.close()
  const other = await environment.open('D', 'Dov')
  await until('it is forgotten', () => other.page.evaluate((one) => localStorage.getItem(one) === null, key))
  const again = await environment.open('D', 'Dov', link)
  expect((await again.look()).state.seats).toEqual({})
  await until('nobody has it', async () => (await again.look()).waiting?.for === 'anybody')
})
