/** Rooms in real browsers: lost browsers, version upgrades and separate origins. */
import { afterAll, expect, test } from 'vitest'
import { isPosix } from '../support/platform.ts'
import { RoomEnvironment, SEATS, settled, until, type SomeRoom } from '../support/room-tab.ts'
import { storedJournals } from '../support/stored-voters.ts'

const environment = new RoomEnvironment()
afterAll(() => environment.close())

test.skipIf(!isPosix)(
  "when the leader's browser is killed, the other room member reports who is missing, forces a new cluster, and merges on its return",
  async () => {
    const ada = await environment.open('A', 'Ada')
    const { link } = await ada.view()
    const ben = await environment.open('B', 'Ben', link)
    await until('both are here', async () => (await ben.view()).people.length === 2)
    // The browser in use becomes the leader. The follower of two does not continue alone when the leader is lost.
    for (let k = 0; k < 30; k++) await ada.do('count')
    await until('Ada has voted for herself in her newest term', async () => {
      const { node, votedFor } = (await storedJournals(ada.page))[0]!
      return votedFor === node
    })
    await settled([ada, ben], { voters: 2 })
    await environment.kill('A')
    await until('Ben waits or leads', async () => {
      const { waiting } = await ben.view()
      return waiting?.for === 'people'
    })
    expect((await ben.view()).waiting).toMatchObject({ people: [{ name: 'Ada' }] })
    await ben.goOn()
    expect(await ben.do('take', 7)).toEqual({ yours: 7 })
    await environment.restart('A')
    const again = await environment.open('A', 'Ada', link)
    await until(
      'both have the seat',
      async () => (await again.view()).state.seats['7'] !== undefined && (await again.view()).people.length === 2,
    )
    expect(await again.do('take', 8)).toEqual({ yours: 8 })
  },
)

test('O19: a stale browser that only calls goOn gets the random number that the other side agreed on', async () => {
  const app = SEATS.replace('commands: {', 'commands: { roll: (state) => (state.count = 1 + Math.random()),')
  const ada = await environment.open('A', 'Ada', '', app)
  const { link } = await ada.view()
  const ben = await environment.open('B', 'Ben', link, app)
  await settled([ada, ben], { voters: 2 })
  await ben.page.goto('about:blank')
  const rolled = await ada.do('roll')
  await ada.page.close()

  const stale = await environment.open('B', 'Ben', link, app)
  await until('Ben waits for Ada', async () => (await stale.view()).waiting?.for === 'people')
  await stale.goOn()
  await settled([stale], { voters: 1 })
  const again = await environment.open('A', 'Ada', link, app)
  await until('Ben has a number', async () => (await stale.view()).state.count > 0)
  for (const tab of [stale, again]) await expect.poll(async () => (await tab.view()).state.count).toBe(rolled)
})

test('a tab with a newer room version upgrades the state, and the older tab is asked to reload', async () => {
  const old = await environment.open('A', 'Ada')
  const { link } = await old.view()
  expect(await old.do('take', 1)).toEqual({ yours: 1 })
  const newer = SEATS.replace('start:', 'version: 2, upgrade(state) { state.rows = 2 }, start:')
  const young = await environment.open('B', 'Ben', link, newer)
  expect((await young.view()).state).toMatchObject({ rows: 2 })
  expect(await young.do('take', 2)).toEqual({ yours: 2 })
  await until('the older tab is asked to reload', async () => (await old.view()).waiting?.for === 'reload')
})

test('two rooms in one page have separate states and links', async () => {
  const tab = await environment.open('A', 'Ada')
  const states = await tab.page.evaluate(async () => {
    const { openRoom, room } = window as unknown as { openRoom: (options: object) => Promise<SomeRoom>; room: SomeRoom }
    const other = await openRoom({ link: '', start: { n: 0 }, commands: { add: (state: { n: number }) => ++state.n } })
    await Promise.all([other.do['add']!(), room.do['count']!(), other.do['add']!()])
    return [(other.state as unknown as { n: number }).n, room.state.count, other.link === room.link]
  })
  expect(states).toEqual([2, 1, false])
})

test('a room works when the page, the library and the signaling server have three different origins', async () => {
  const [library, signals] = [new RoomEnvironment(), new RoomEnvironment()]
  const pages = new RoomEnvironment()
  try {
    pages.library = `${await library.address}flotilla/room.js`
    const options = SEATS.replace('start:', `server: '${await signals.address}flotilla', start:`)
    const ada = await pages.open('A', 'Ada', '', options)
    const ben = await pages.open('B', 'Ben', (await ada.view()).link, options)
    await until('both see each other', async () => (await ben.view()).people.length === 2)
    expect(await ben.do('take', 1)).toEqual({ yours: 1 })
  } finally {
    for (const one of [pages, library, signals]) await one.close()
  }
})
