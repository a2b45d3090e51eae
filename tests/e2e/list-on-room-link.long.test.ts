/** The list's page on the link of a room whose players are in Node. */
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { openRoom } from '../../library/room/open-in-node.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { TestEnvironment } from '../support/environment.ts'
import { serveSearchableSite } from '../support/searchable-site.ts'

const environment = new TestEnvironment(() => serveSearchableSite())
afterAll(() => environment.close())

const APP = { start: { count: 0 }, commands: { count: (state: { count: number }) => ++state.count } }

async function openListPage(link: string, machine = 'visitor') {
  const page = await (await environment.machine(machine)).context.newPage()
  onTestFinished(() => page.close())
  await page.goto(link)
  return page
}

test("O29c: the list's page says that a link is a room's when it meets a player", async () => {
  const room = await openRoom({ ...APP, link: (await environment.site()).url })
  onTestFinished(() => room.leave())
  const page = await openListPage(room.link)
  await page.getByRole('heading', { name: en.general.roomLink }).waitFor()
  expect([await room.do.count(), room.waiting]).toEqual([1, null])
})

test("O29c: the list's page says that a link is a kept room's while no player is there, and leaves its log whole", async () => {
  const first = await openRoom({ ...APP, link: (await environment.site()).url, keeper: 'server' })
  await first.do.count()
  await first.leave()
  await (await openListPage(first.link)).getByRole('heading', { name: en.general.roomLink }).waitFor()
  const second = await openRoom({ ...APP, link: first.link })
  onTestFinished(() => second.leave())
  expect([await second.do.count(), second.kept]).toEqual([2, true])
})

test("O29c: the list's page does not open a room that an app of its origin has stored", async () => {
  const { url } = await environment.site()
  const app = await openListPage(url)
  const secret = await app.evaluate(`import('/flotilla/room.js').then(async ({ openRoom }) => {
    window.open = (link) => openRoom({ link, start: { count: 0 }, commands: { count: (state) => ++state.count } })
    const room = await open('')
    await room.do.count()
    await room.leave()
    return room.secret
  })`)
  const link = `${url}#${String(secret)}`
  const page = await openListPage(link)
  await page.getByRole('heading', { name: en.general.roomLink }).waitFor()
  expect(await page.getByText(/stor(e|age)/).count()).toBe(0)
  expect(await app.evaluate(`open('${link}').then((room) => room.do.count())`)).toBe(2)
})

const OPEN = `(link) => import('/flotilla/room.js').then(({ openRoom }) => openRoom({ link, start: {}, commands: {} }))`

test("O29d: openRoom and forgetRoom refuse a stored list's secret, even if an older library has left a room's note on it", () =>
  environment.play(async (scenario) => {
    const list = await scenario.createList('owner', 'list', 'Trip')
    await list.add('Tent')
    const [link, { url }] = [list.page.url(), await environment.site()]
    const secret = new URL(link).hash.slice(1)
    const app = await openListPage(`${url}examples/index.html`, 'owner')
    await list.page.goto(url)
    await list.page.getByText('Trip').waitFor()
    const openOnList = () => app.evaluate(`(${OPEN})('${secret}').then(() => 'opened', ({ code }) => code)`)
    expect(await openOnList()).toBe('link')

    const note = `flotilla-room:${keysOf(secret).room}`
    await app.evaluate((key) => localStorage.setItem(key, '{"at":1,"people":{}}'), note)
    expect(await openOnList()).toBe('link')
    const forget = `import('/flotilla/room.js').then(({ forgetRoom }) => forgetRoom({ link: '${secret}' }))`
    expect(await app.evaluate(`${forget}.catch(({ code }) => code)`)).toBe('link')
    await list.page.goto(link)
    await list.page.getByText('Tent').waitFor()
  }))

test('O21: a page whose path has the secret gets one warning, and a page that cannot store gets the code `storage`', async () => {
  const page = await openListPage(`${(await environment.site()).url}examples/index.html`)
  const warnings: string[] = []
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()))
  await page.evaluate(`(${OPEN})('').then(async (room) => {
    history.replaceState(null, '', '/game/' + room.secret)
    void [room.link, room.link]
    await room.leave()
  })`)
  await expect.poll(() => warnings.filter((text) => text.includes("has the room's secret"))).toHaveLength(1)

  const guest = await openListPage(`${(await environment.site()).url}examples/index.html`)
  await guest.addInitScript('delete Navigator.prototype.locks')
  await guest.reload()
  expect(await guest.evaluate(`(${OPEN})('').then(() => 'opened', ({ code }) => code)`)).toBe('storage')
})
