/** A list beside a tab of the same browser that is really hidden and frozen, as on Android. */
import { afterAll, expect, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { startPlainChromium } from '../support/plain-chromium.ts'
import { PushService } from '../support/push-service.ts'
import { serveKeeper, serveSite } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const INSECURE_HOST = 'flotilla.test'
const environment = new TestEnvironment(serveSite, () =>
  startPlainChromium([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`]),
)
afterAll(() => environment.close())
const service = await PushService.start()
const keeping = new TestEnvironment(
  () => serveKeeper(service.serverSettings),
  () => startPlainChromium(),
)
afterAll(() => keeping.close().finally(() => service.close()))

const SWITCH = /Switch to this list.s other tab, or close it/
const boxOf = ({ page }: Tab) => page.getByLabel('Add an item', { exact: true })

/** Freezes a tab behind a new one with the front page. `resume` brings it back. */
async function freeze(scenario: Scenario, { page, context }: Tab) {
  // Chromium closes a frozen page's socket with this message.
  scenario.allowErrors(/Page entered Back-Forward Cache|502|WebSocket connection/)
  const front = await scenario.open('phone', 'front')
  await expect.poll(() => page.evaluate(() => document.hidden)).toBe(true)
  const session = await context.newCDPSession(page)
  await session.send('Page.setWebLifecycleState', { state: 'frozen' })
  const resume = async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' })
    await page.bringToFront()
  }
  return { front, resume }
}

/**
 * Runs in the page, and breaks when it has no open transaction, which would block the database for other tabs (K5c).
 * A write to all stores completes after every earlier transaction.
 */
const BREAK_BETWEEN_TRANSACTIONS = `indexedDB.open('flotilla').onsuccess = async ({ target: { result: database } }) => {
  const { transaction } = IDBDatabase.prototype
  let hasBegunAnother
  IDBDatabase.prototype.transaction = function (...given) {
    hasBegunAnother = true
    return transaction.apply(this, given)
  }
  do {
    hasBegunAnother = false
    const barrier = transaction.call(database, database.objectStoreNames, 'readwrite')
    barrier.objectStore('settings').count()
    await new Promise((resolve) => (barrier.oncomplete = resolve))
  } while (hasBegunAnother)
  database.close()
  debugger
}`

/** Stops a page without an event, as Safari does. Returns the function that lets it run again. */
async function pause({ page, context }: Tab) {
  const session = await context.newCDPSession(page)
  await session.send('Debugger.enable')
  await Promise.all([
    new Promise((resolve) => session.once('Debugger.paused', resolve)),
    session.send('Runtime.evaluate', { expression: BREAK_BETWEEN_TRANSACTIONS }),
  ])
  return () => session.detach()
}

test("K5b: a new tab edits a frozen tab's list, and that tab resumes with its draft, scroll position and undo", () =>
  environment.play(async (scenario) => {
    const old = await scenario.createList('phone', 'old', 'Shop')
    await old.page.evaluate(() => Promise.all(Array.from({ length: 40 }, (_, k) => window.flotilla.add(`Item ${k}`))))
    await old.add('Tea')
    await scenario.agree()
    await boxOf(old).fill('half a wor')
    await old.row('Item 20').scrollIntoViewIfNeeded()
    const position = await old.row('Item 20').boundingBox()

    const { front, resume } = await freeze(scenario, old)
    await front.page.goto(old.link)
    await front.add('Milk')
    expect(await scenario.agree([front])).toHaveLength(42)

    await resume()
    expect(await scenario.agree()).toHaveLength(42)
    expect(await boxOf(old).inputValue()).toBe('half a wor')
    expect((await old.row('Item 20').boundingBox())!.y).toBeCloseTo(position!.y, -1)
    await old.press('Item 20', 'Control+z')
    await expect.poll(async () => (await front.items()).slice(-2).map(({ text }) => text)).toEqual(['Item 39', 'Milk'])
  }))

test.each(['member', 'guest'])('K5b: the pending edit of a frozen %s is agreed once after it resumes', (kind) =>
  environment.play(async (scenario) => {
    const other = await scenario.createList('laptop', 'other', 'Shop')
    const link = kind === 'guest' ? other.link.replace('localhost', INSECURE_HOST) : other.link
    const tab = await scenario.open('phone', kind, link)
    await scenario.settled([other, tab], { voters: kind === 'guest' ? 1 : 2 })
    await other.page.evaluate(() => window.flotilla.cut(window.flotilla.status()!.peers.map(({ tab }) => tab)))
    await tab.add('Eggs')
    await expect.poll(() => tab.pendingCount()).toBe(1)
    const { resume } = await freeze(scenario, tab)
    await resume()
    await other.page.evaluate(() => window.flotilla.heal())
    await expect.poll(() => other.items()).toHaveLength(1)
    expect(await scenario.agree([other, tab])).toEqual(['Eggs'])
  }),
)

test('K5c: a new tab names the silent tab that has the list, and shows the list once that is closed', () =>
  environment.play(async (scenario) => {
    const old = await scenario.createList('phone', 'old', 'Shop')
    await old.add('Tea')
    await scenario.agree()
    await pause(old)
    const tab = await scenario.open('phone', 'new', old.link)
    await tab.page.getByRole('main').getByText(SWITCH).waitFor()
    await old.close()
    await tab.row('Tea').waitFor()
    expect(await scenario.agree([tab])).toEqual(['Tea'])
  }))

test('K5c: a tab whose edits wait for a silent tab of its own browser says so until that resumes', () =>
  environment.play(async (scenario) => {
    const [old, tab] = (await scenario.cluster(['phone', 'phone'], 'Shop')) as [Tab, Tab]
    await scenario.settled([old, tab])
    const resume = await pause(old)
    await tab.notice(SWITCH).waitFor()
    await resume()
    await tab.notice(SWITCH).waitFor({ state: 'detached' })
  }))

/** Runs in the page. Chromium subscribes only at its vendor's service, so this replaces that part. */
function stubPushManager(host: string): void {
  let subscription: object | null = null
  const subscribe = async (): Promise<object> => {
    const { publicKey } = await crypto.subtle.generateKey({ name: 'ECDH', namedCurve: 'P-256' }, true, ['deriveBits'])
    const keys = { p256dh: await crypto.subtle.exportKey('raw', publicKey), auth: new ArrayBuffer(16) }
    return (subscription = { endpoint: `https://${host}/phone`, getKey: (name: keyof typeof keys) => keys[name] })
  }
  Object.assign(PushManager.prototype, { subscribe, getSubscription: async () => subscription })
}

/** Runs in the push worker. Only a real tap may focus or open a window, so this returns which the worker attempts. */
const TAP = `new Promise((resolve) => {
  WindowClient.prototype.focus = async () => resolve('focuses a tab')
  clients.openWindow = async () => resolve('opens a tab')
  dispatchEvent(Object.assign(new Event('notificationclick'), { notification: { close() {} }, waitUntil() {} }))
})`

async function keptList(scenario: Scenario): Promise<Tab> {
  const tab = await scenario.createList('phone', 'list', 'Shop')
  await enableKeeper(tab, 'encrypted')
  await untilServerLeads(scenario, tab)
  await scenario.settled([tab], { voters: 1 })
  return tab
}

/** Freezes and resumes a tab, and waits until it has reopened its list. */
async function freezeBriefly(scenario: Scenario, tab: Tab, meanwhile = async () => {}): Promise<void> {
  const before = (await tab.status())!.tab
  const { front, resume } = await freeze(scenario, tab)
  await meanwhile()
  await resume()
  await front.close()
  await expect.poll(async () => (await tab.status())!.tab).not.toBe(before)
}

test('K17c: a tap on a notification focuses the frozen tab of its list, until that tab leaves the list', () =>
  keeping.play(async (scenario) => {
    const tab = await keptList(scenario)
    const { page, context } = tab
    await context.grantPermissions(['notifications'])
    await page.evaluate(stubPushManager, service.host)
    const started = context.waitForEvent('serviceworker', (worker) => worker.url().endsWith('push-worker.js'))
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Settings' }).click()
    await page.locator('button', { hasText: 'Notify me when this page is closed' }).click()
    const worker = await started
    const tap = () => worker.evaluate(TAP)
    await expect.poll(tap).toBe('focuses a tab')

    const holdsNode = `navigator.locks.query().then(({ held }) => held.some(({ name }) => name.includes('NODE')))`
    for (let round = 0; round < 2; round++) {
      const { id } = (await tab.status())!
      await freezeBriefly(scenario, tab, async () => {
        await expect.poll(() => worker.evaluate(holdsNode.replace('NODE', id!))).toBe(false)
        expect(await tap()).toBe('focuses a tab')
      })
    }
    await page.getByRole('link', { name: 'All lists' }).click()
    await expect.poll(tap).toBe('opens a tab')
  }))

/** Counts the live objects of three kinds that each opening of a list creates. `queryObjects` collects the garbage first. */
async function liveObjects({ page, context }: Tab): Promise<unknown> {
  const session = await context.newCDPSession(page)
  const { result: prototype } = await session.send('Runtime.evaluate', { expression: 'Object.prototype' })
  const { objects } = await session.send('Runtime.queryObjects', { prototypeObjectId: prototype.objectId! })
  const { result } = await session.send('Runtime.callFunctionOn', {
    objectId: objects.objectId!,
    returnByValue: true,
    functionDeclaration: `function () {
      const having = (key) => this.filter((one) => Object.hasOwn(one, key)).length
      return { states: having('isSuspended'), hosts: having('routes'), meshes: having('onKeepStatus') }
    }`,
  })
  await session.detach()
  return result.value
}

test('K5b: a tab that resumes with waiting edits retains no earlier state, host or mesh', () =>
  keeping.play(async (scenario) => {
    const tab = await keptList(scenario)
    await blockSignaling(tab.page)
    await tab.reload()
    for (const text of ['Eggs', 'Jam']) {
      await tab.add(text)
      await tab.row(text).waitFor()
      await freezeBriefly(scenario, tab)
    }
    // A `LazyMesh` and its `Mesh`.
    await expect.poll(() => liveObjects(tab)).toEqual({ states: 1, hosts: 1, meshes: 2 })
  }))
