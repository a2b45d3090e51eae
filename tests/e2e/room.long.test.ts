/** `openRoom` in third-party pages, with the real signaling server. */
import { afterAll, expect, test } from 'vitest'
import { RoomEnvironment, SEATS, until, type SomeRoom } from '../support/room-tab.ts'

declare const room: SomeRoom

const environment = new RoomEnvironment()
afterAll(() => environment.close())

test('when two browsers race for the same seats, each seat has one winner and the loser learns who won', async () => {
  const ada = await environment.open('A', 'Ada')
  const { link } = await ada.view()
  expect(link).toMatch(/#[\w-]{22}$/)
  const ben = await environment.open('B', 'Ben', link)
  await until(
    'both see each other',
    async () => (await ben.view()).people.length === 2 && (await ada.view()).people.length === 2,
  )
  const { people } = await ada.view()
  expect(people.map(({ name, isMe }) => [name, isMe])).toEqual([
    ['Ada', true],
    ['Ben', false],
  ])
  for (let seat = 1; seat <= 3; seat++) {
    const answers = await Promise.all([ada.do('take', seat), ben.do('take', seat)])
    const winner = people.find(({ id }) =>
      answers.some((answer) => JSON.stringify(answer) === JSON.stringify({ takenBy: id })),
    )
    expect(answers).toContainEqual({ yours: seat })
    expect(winner).toBeDefined()
  }
  await until(
    'both have the same state',
    async () => JSON.stringify((await ada.view()).state) === JSON.stringify((await ben.view()).state),
  )
  expect(Object.keys((await ada.view()).state.seats)).toHaveLength(3)
})

test('a failing room command rejects with an actionable error, and the room keeps working', async () => {
  const tab = await environment.open('A', 'Ada')
  expect(await tab.do('refuse')).toBe('Not now')
  expect(await tab.do('keep', 'function')).toContain('state.kept is a function. Use null,')
  expect(await tab.do('keep', 'x'.repeat(20_000))).toContain('keep was given 20 KB')
  expect(await tab.do('endless')).toContain('Does it end?')
  expect(await tab.do('tkae')).toContain('no command tkae. It has take, count, where')
  expect(await tab.do('count')).toBe(1)
  expect((await tab.view()).waiting).toBeNull()
  // The room restores its link after an in-page anchor changes the hash.
  const { link } = await tab.view()
  await tab.page.evaluate(() => (location.hash = 'chapter-2'))
  await tab.page.waitForURL(link)
  await tab.page.evaluate(() => room.leave())
  expect(await tab.do('count')).toContain('has left the room')
})

test("on a page with a <base> element, the room's link and the address stay on that page", async () => {
  const withBase = `(document.head.append(Object.assign(document.createElement('base'), { href: '/elsewhere/' })), ${SEATS})`
  const tab = await environment.open('A', 'Ada', '', withBase)
  const { link } = await tab.view()
  expect(link).not.toContain('elsewhere')
  expect(tab.page.url()).toBe(link)
})

test('a room with no members online shows its initial state and reports that it is waiting for `anybody`', async () => {
  const tab = await environment.open('A', 'Ada', `#${'A'.repeat(22)}`)
  await until('the room reports that it has no members', async () => (await tab.view()).waiting?.for === 'anybody')
  expect((await tab.view()).state).toEqual({ seats: {}, count: 0 })
})

test('openRoom rejects with an explanation for missing storage, a bad link, a file: server or an invalid start state', async () => {
  const openWith = (options: string, link = ''): Promise<unknown> => environment.open('A', 'Ada', link, options)
  await expect(openWith(`(delete Navigator.prototype.locks, ${SEATS})`)).rejects.toThrow('stores nothing for this page')
  await expect(openWith(SEATS, '#chapter-2')).rejects.toThrow('The address ends in "#chapter-2", which is no room.')
  await expect(openWith(SEATS.replace('start:', "server: 'file:///flotilla/', start:"))).rejects.toThrow(
    'Open the page by http',
  )
  await expect(openWith(SEATS.replace('count: 0', 'now: new Date()'))).rejects.toThrow('start.now is a Date')
})
