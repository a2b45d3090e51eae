/** Persistent storage is granted to an origin, but each Storage Bucket has its own setting. */
import type { Page } from 'playwright-core'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

const [site, browser] = await Promise.all([serveSite(), launchChromium()])
afterAll(() => Promise.all([site.close(), browser.close()]))

/** A page with two stored rooms, and a bucket of the app's own. */
async function pageWithRooms(): Promise<Page> {
  const context = await browser.newContext({ serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${site.url}examples/index.html`)
  await page.evaluate("navigator.storageBuckets.open('app').then(() => {})")
  await createRoom(page)
  await createRoom(page)
  expect(await persistedBuckets(page)).toEqual([false, false, false])
  return page
}

const createRoom = (page: Page): Promise<void> =>
  page.evaluate(`import('/flotilla/room.js')
    .then(({ openRoom }) => openRoom({ link: '', start: {}, commands: {} }))
    .then((room) => room.leave())`)

/** By name, so the app's bucket comes first. */
const persistedBuckets = (page: Page): Promise<boolean[]> =>
  page.evaluate(`navigator.storageBuckets.keys().then((names) =>
    Promise.all(names.sort().map(async (name) => (await navigator.storageBuckets.open(name)).persisted())))`)

/** As when the user installs or bookmarks the app, which then asks. */
async function grantPersistence(page: Page): Promise<void> {
  const { targetInfo } = await (await page.context().newCDPSession(page)).send('Target.getTargetInfo')
  const session = await browser.newBrowserCDPSession()
  const browserContextId = targetInfo.browserContextId!
  await session.send('Browser.grantPermissions', { permissions: ['durableStorage'], browserContextId })
  expect(await page.evaluate('navigator.storage.persist()')).toBe(true)
}

test('J10: earlier rooms are persisted when a page that has opened a room is granted persistent storage', async () => {
  const page = await pageWithRooms()
  await grantPersistence(page)
  await expect.poll(() => persistedBuckets(page)).toEqual([false, true, true])
})

test('J10: earlier rooms are persisted when a room is opened after the grant', async () => {
  const page = await pageWithRooms()
  await page.reload()
  await grantPersistence(page)
  await createRoom(page)
  await expect.poll(() => persistedBuckets(page)).toEqual([false, true, true, true])
})

test('J10: an unkept room requests persistent storage at its first change, and only then', async () => {
  const page = await pageWithRooms()
  const counts = await page.evaluate(`(async () => {
    let requests = 0
    StorageManager.prototype.persist = async () => ++requests < 0
    const { openRoom } = await import('/flotilla/room.js')
    const room = await openRoom({ link: '', start: { n: 0 }, commands: { add: (state) => void state.n++ } })
    const counts = []
    for (const step of [() => room.show({ name: 'Ann' }), () => room.do.add(), () => room.do.add()]) {
      await step()
      await new Promise(requestAnimationFrame)
      counts.push(requests)
    }
    return counts
  })()`)
  expect(counts).toEqual([0, 1, 1])
})
