/** How long a browser stores a room: until the app deletes it, whatever the clock says. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { keysOf } from '../../shared/wire/keys.ts'
import { RoomEnvironment, SEATS, type RoomTab, type SomeRoom } from '../support/room-tab.ts'

const environment = new RoomEnvironment()
environment.pages.set('/blank', '<!doctype html><title>App</title><link rel="icon" href="data:," />')
afterAll(() => environment.close())

declare const room: SomeRoom
const YEAR = 365 * 86_400_000

/** A page of the app's origin that has no room open. */
async function blankPage(machine: string): Promise<Page> {
  const page = await (await environment.machine(machine)).context.newPage()
  await page.goto(`${await environment.address}blank`)
  return page
}

/** Calls a function of the library. Resolves to its result, or to the `code` of its error. */
const call = (page: Page, name: string, options: object): Promise<unknown> =>
  page.evaluate(
    `import('/flotilla/room.js').then((all) => all.${name}(${JSON.stringify(options)})).catch(({ code }) => code)`,
  )

/** The names of the buckets, databases and notes that belong to rooms. */
const storedNames = (page: Page): Promise<string[]> =>
  page.evaluate(`(async () => [
    ...(await navigator.storageBuckets.keys()),
    ...(await indexedDB.databases()).map(({ name }) => name),
    ...Object.keys(localStorage),
  ].filter((name) => /^flotilla-(node|log|room)/.test(name)).sort())()`)

async function roomWithSeat(machine: string, options = SEATS): Promise<readonly [RoomTab, string]> {
  const tab = await environment.open(machine, 'Ada', '', options)
  await tab.do('take', 1)
  return [tab, (await tab.view()).link]
}

test('O38a: a room stays when another one is opened a year later', async () => {
  const [first, link] = await roomWithSeat('old')
  await first.page.close()
  const { context } = await environment.machine('old')
  await context.addInitScript(`{ const now = Date.now; Date.now = () => now() + ${YEAR} }`)
  // Each command waits for a save, which a deletion in the background would not outlast.
  const other = await environment.open('old', 'Ada')
  for (let k = 0; k < 20; k++) await other.do('count')
  await other.page.evaluate(() => room.leave())
  const again = await environment.open('old', 'Ada', link)
  expect((await again.view()).state.seats).toHaveProperty('1')
})

test('O38b: forgetRoom deletes one room of one person, right after leave(), and leaves the others', async () => {
  const [other, otherLink] = await roomWithSeat('tidy')
  await other.page.close()
  const page = await blankPage('tidy')
  const before = await storedNames(page)
  const [tab, link] = await roomWithSeat('tidy')
  expect(await storedNames(page)).not.toEqual(before)
  const note = `flotilla-room:${keysOf(new URL(link).hash.slice(1)).room}`
  for (const key of [`${note}:reported`, `${note}:reports`]) {
    await page.evaluate((one) => localStorage.setItem(one, ''), key)
  }
  expect(await call(page, 'forgetRoom', { link: otherLink, as: 'Ben' })).toBe(true)
  const leaveAndForget = `import('/flotilla/room.js').then(({ forgetRoom }) => (room.leave(), forgetRoom(room)))`
  expect(await tab.page.evaluate(leaveAndForget)).toBe(true)
  expect(await storedNames(page)).toEqual(before)

  const again = await environment.open('tidy', 'Ada', link)
  expect((await again.view()).state.seats).toEqual({})
  const kept = await environment.open('tidy', 'Ada', otherLink)
  expect((await kept.view()).state.seats).toHaveProperty('1')
})

test('O38b: forgetRoom deletes nothing while this page or another has the room open', async () => {
  const [tab, link] = await roomWithSeat('open')
  const page = await blankPage('open')
  expect(await call(tab.page, 'forgetRoom', { link })).toBe(false)
  expect(await call(page, 'forgetRoom', { link })).toBe(false)
  await tab.page.close()
  const again = await environment.open('open', 'Ada', link)
  expect((await again.view()).state.seats).toHaveProperty('1')
})

test('O38b: forgetRoom deletes unsent commands, but only once their page is closed', async () => {
  const link = '#CCCCCCCCCCCCCCCCCCCCCA'
  const [tab, page] = [await environment.open('unsent', 'Ada', link), await blankPage('unsent')]
  await tab.page.evaluate(() => void room.do['count']!().catch(() => {}))
  await expect.poll(() => call(page, 'countPending', { link })).toBe(1)
  expect([await call(page, 'forgetRoom', { link }), await call(page, 'countPending', { link })]).toEqual([false, 1])
  await tab.page.close()
  expect([await call(page, 'forgetRoom', { link }), await call(page, 'countPending', { link })]).toEqual([true, 0])
})

test("O38b: forgetRoom rejects with the code 'link' if the link has no secret", async () => {
  const page = await blankPage('open')
  await page.evaluate(() => (location.hash = 'DDDDDDDDDDDDDDDDDDDDDA'))
  for (const options of [{}, { link: '' }, { link: '#cut' }]) {
    expect(await call(page, 'forgetRoom', options)).toBe('link')
  }
})
