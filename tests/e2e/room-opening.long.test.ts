/** What a page has when `openRoom` resolves, in real browsers. */
import { afterAll, expect, test } from 'vitest'
import { RoomEnvironment, SEATS, settled, type RoomTab } from '../support/room-tab.ts'

const environment = new RoomEnvironment()
afterAll(() => environment.close())

/** Opens another room in this tab's page, and returns what it shows when `openRoom` resolves. */
function countAtOpening({ page }: RoomTab, link: string): Promise<unknown> {
  return page.evaluate(
    `openRoom({ ...${SEATS}, link: '${link}' }).then(({ state, waiting }) => [state.count, waiting])`,
  )
}

test('O16: a returning browser opens the room with the agreed state', async () => {
  const ada = await environment.open('A', 'Ada')
  const { link } = await ada.view()
  const ben = await environment.open('B', 'Ben', link)
  // An edit by Ben would start a leadership transfer (L13), which his tab must not close in the middle of (L7).
  expect(await ada.do('count')).toBe(1)
  await settled([ada, ben], { voters: 2 })
  await ben.page.close()
  for (let k = 0; k < 50; k++) await ada.do('count')
  const again = await environment.open('B', 'Ben')
  expect(await countAtOpening(again, link)).toEqual([51, null])
})

test('openRoom does not wait for an earlier call that opens another room', async () => {
  const stored = await environment.open('A', 'Ada')
  const [slow, quick] = [(await stored.view()).link, (await (await environment.open('B', 'Ben')).view()).link]
  await stored.page.close()
  const ada = await environment.open('A', 'Ada')
  // Holds back the first lock that the stored room asks for.
  await ada.page.evaluate(`{
    const request = navigator.locks.request.bind(navigator.locks)
    const [released, asked] = [Promise.withResolvers(), Promise.withResolvers()]
    navigator.locks.request = (...given) => {
      navigator.locks.request = request
      asked.resolve()
      return released.promise.then(() => request(...given))
    }
    window.release = released.resolve
    window.slow = openRoom({ ...${SEATS}, link: '${slow}' }).then(() => (window.isSlowOpen = true))
    asked.promise
  }`)
  expect(await countAtOpening(ada, quick)).toEqual([0, null])
  expect(await ada.page.evaluate('window.isSlowOpen')).toBeUndefined()
  await ada.page.evaluate('release(), slow')
})
