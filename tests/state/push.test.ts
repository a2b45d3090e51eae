/** The subscriptions of lists and rooms, with stand-ins for the browser's push API and for the cluster. */
import { createECDH, randomBytes } from 'node:crypto'
import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { PushState } from '../../client/state/push.ts'
import { ListPush } from '../../client/tab/list-push.ts'
import type { OpenList } from '../../client/tab/open-list.ts'
import { pushChoiceOf, setPushChoice } from '../../client/tab/push-choice.ts'
import { pushInPage } from '../../library/room/room-push.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { END } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { applyAddressCommand, type AddressCommand, type PushAddresses } from '../../shared/list/push-addresses.ts'
import type { PushOffer, PushRequest } from '../../shared/signaling.ts'
import { MemoryClock } from '../support/memory-clock.ts'

vi.mock('../../shared/host/hosted-nodes.ts', () => ({ hasKnownLeader: () => true }))
vi.mock('../../shared/wire/commands.ts', () => ({ packCommand: (command: unknown) => command }))

class FakeBrowser {
  permission = 'granted'
  trustsCertificate = true
  subscription: object | null = null
  /** How many subscriptions it has created. */
  created = 0
  /** Resolves when the last lock that was requested is released. */
  unlocked: Promise<unknown> = Promise.resolve()

  constructor() {
    const pushManager = { getSubscription: async () => this.subscription, subscribe: async () => this.#subscribe() }
    const registration = {
      scope: 'https://lists.invalid/flotilla-push/room/',
      active: { postMessage: (_: string, [port]: MessagePort[]) => port!.close() },
      pushManager,
      getNotifications: async () => [],
      unregister: async () => true,
    }
    const serviceWorker = {
      register: async () => (this.trustsCertificate ? registration : Promise.reject(new Error('SecurityError'))),
      getRegistrations: async () => [registration],
    }
    const locks = { request: (_: string, run: () => unknown) => (this.unlocked = this.unlocked.then(run, run)) }
    const stored = new Map<string, string>()
    const globals = {
      navigator: { serviceWorker, locks },
      Notification: this,
      PushManager: {},
      indexedDB: new IDBFactory(),
      location: new URL('https://lists.invalid/'),
      document: Object.assign(new EventTarget(), { hidden: false, baseURI: 'https://lists.invalid/' }),
      localStorage: {
        getItem: (key: string) => stored.get(key) ?? null,
        setItem: stored.set.bind(stored),
        removeItem: stored.delete.bind(stored),
      },
      addEventListener() {},
      reportError: (error: unknown) => expect.unreachable(String(error)),
    }
    for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  }

  readonly requestPermission = async () => this.permission

  #subscribe(): object {
    const keys = { p256dh: createECDH('prime256v1').generateKeys(), auth: randomBytes(16) }
    return (this.subscription = {
      endpoint: `https://push.invalid/${++this.created}`,
      getKey: (name: 'auth') => keys[name],
      unsubscribe: async () => (this.subscription = null),
    })
  }
}

let browser: FakeBrowser
let replica: { addresses: PushAddresses; time: number; agreed: List }
let caughtUp: Promise<void>
/** Without `hosts`, as from a server of 1.0.0. */
let offer: PushOffer
let requested: string[]
const channel = {
  offer: () => offer,
  send: async ({ endpoint }: PushRequest) => (requested.push(endpoint), { ok: true, status: 410 }),
}
beforeEach(() => {
  browser = new FakeBrowser()
  replica = { addresses: [], time: 0, agreed: new List() }
  ;[caughtUp, offer, requested] = [Promise.resolve(), {}, []]
})
afterEach(() => void vi.unstubAllGlobals())

const apply = (command: AddressCommand) => (replica.addresses = applyAddressCommand(replica.addresses, command))
const show = () => document.dispatchEvent(new Event('visibilitychange'))
/** The number of this browser's subscription that the list has. */
const listed = () => replica.addresses.find(([machine]) => machine === 'ann')?.[1].at(-1)

function pageOptions() {
  const clock = new MemoryClock()
  const submitFirst = (_: string, commands: AddressCommand[]) => commands.map(async (command) => apply(command))
  const proposals = { count: 0, pending: () => [], submitFirst }
  const options = { machine: 'ann', person: { id: 'A'.repeat(22) }, proposals, clock }
  const host = { main: null, routes: { peers: [] }, options, propose() {} }
  const client = { host, replica, proposals, link: { isReplaced: false }, read: () => caughtUp }
  const open = { room: 'room', client, clock, mesh: { push: channel }, onServer: { memory: { isKept: true } } }
  return { open: open as unknown as OpenList, randomId: () => 'B'.repeat(22), author: () => 'Ann', changed() {} }
}

function openPage() {
  const reported: string[] = []
  const state = new PushState({ ...pageOptions(), isGuest: false, report: (why) => void reported.push(why) })
  onTestFinished(() => state.close())
  return Object.assign(state, { reported })
}

/** Renders the pages more often than any renewal needs, and returns the setting of the first. */
async function settle(...pages: PushState[]) {
  for (let round = 0; round < 8; round++) {
    for (const page of pages) page.update()
    await Promise.all(pages.map((page) => page.whenLoaded()))
    await new Promise((resolve) => setImmediate(resolve))
    await browser.unlocked.catch(() => {})
  }
  const { isOn, problem } = pages[0]!.update()
  return { isOn, problem, listed: listed() }
}

async function subscribedPage() {
  const page = openPage()
  await page.set(true)
  expect(await settle(page)).toEqual({ isOn: true, problem: null, listed: '1' })
  return page
}

test('K17d: two tabs replace an address that the list has dropped with one new subscription', async () => {
  ;(await subscribedPage()).close()
  replica.addresses = []
  expect(await settle(openPage(), openPage())).toEqual({ isOn: true, problem: null, listed: '2' })
})

test('K17d: a page whose copy is merely behind keeps the subscription', async () => {
  ;(await subscribedPage()).close()
  const [{ addresses }, page] = [replica, openPage()]
  let catchUp!: () => void
  caughtUp = new Promise((resolve) => (catchUp = resolve))
  replica.addresses = []
  await settle(page)
  replica.addresses = addresses
  catchUp()
  expect(await settle(page)).toMatchObject({ listed: '1' })
})

test('K17d: showing a page renews a subscription that has expired', async () => {
  const page = await subscribedPage()
  browser.subscription = null
  show()
  expect(await settle(page)).toMatchObject({ listed: '2' })
})

test('K17d: a browser that others keep evicting stops and says so, until its page is shown again', async () => {
  const page = await subscribedPage()
  for (let round = 0; round < 6; round++) {
    for (let k = 0; k < 16; k++) apply({ type: 'subscribe', machine: `m${k}`, address: `a${k}` })
    await settle(page)
  }
  expect(await settle(page)).toEqual({ isOn: true, problem: 'full', listed: undefined })
  show()
  expect(await settle(page)).toEqual({ isOn: true, problem: null, listed: '5' })
})

test('K17d: a permission that reads as default gives up the address only if the subscription has ended', async () => {
  const page = await subscribedPage()
  browser.permission = 'default'
  expect(await settle(page)).toEqual({ isOn: true, problem: null, listed: '1' })
  browser.subscription = null
  show()
  expect(await settle(page)).toEqual({ isOn: false, problem: null, listed: undefined })
  browser.permission = 'granted'
  expect(await settle(page)).toEqual({ isOn: true, problem: null, listed: '2' })
})

test('K17e: a press is refused if the server does not forward to the push service', async () => {
  offer = { hosts: ['other.invalid'] }
  const page = openPage()
  await page.set(true)
  expect(await settle(page)).toMatchObject({ isOn: false, listed: undefined })
  expect([page.reported, requested, browser.subscription]).toEqual([
    ['unknownService'],
    ['https://push.invalid/'],
    null,
  ])
})

test('K17e: a subscribed browser says so for as long as the server does not forward to its push service', async () => {
  const page = await subscribedPage()
  offer = { hosts: ['other.invalid'] }
  show()
  expect(await settle(page)).toEqual({ isOn: true, problem: 'unknownService', listed: '1' })
  offer = { hosts: ['push.invalid'] }
  expect(await settle(page)).toMatchObject({ problem: null })
})

test('K17e: a worker that cannot be registered is not blamed on the push service', async () => {
  browser.trustsCertificate = false
  const page = openPage()
  await page.set(true)
  expect(page.reported).toEqual(['worker'])
})

test('K18c: a visit from the front page removes an ended address, and leaves that of its own browser', async () => {
  ;(await subscribedPage()).close()
  apply({ type: 'subscribe', machine: 'ben', address: `${pushChoiceOf('room')}0` })
  replica.agreed.apply(7, { type: 'add', after: END, text: 'milk' }, { id: 's.1' })
  await new ListPush(pageOptions(), { controller: null }).notifier.handleAgreed(['s.1'])
  await expect.poll(() => replica.addresses.map(([machine]) => machine)).toEqual(['ann'])
})

test('K18a: an item that waits for a connection is sent after the page was frozen and has resumed', async () => {
  ;(await subscribedPage()).close()
  replica.addresses = [['ben', pushChoiceOf('room')!]]
  setPushChoice('room', null)
  const added = { type: 'add', after: END, text: 'milk' } as const
  const result = replica.agreed.apply(7, added, { id: 's.1' })
  Object.assign(replica, { readOwn: () => added })
  const options = () => ({ ...pageOptions(), isGuest: false, report() {} })
  const offline = options()
  offline.open.client.host.signaling = 'down'
  const frozen = new PushState(offline)
  frozen.handleResult({} as PendingCommand, result)
  await settle(frozen)
  await frozen.flush()
  frozen.suspend()
  expect(requested).toEqual([])

  const resumed = new PushState(options(), frozen)
  await resumed.whenLoaded()
  await resumed.flush()
  resumed.close()
  expect(requested).toEqual(['https://push.invalid/1'])
})

function openRoom() {
  const push = pushInPage({ id: 'room', server: '/', channel: () => channel })
  return { push, pushAddress: () => push.subscribe('link', undefined) }
}

test('O37a: pushAddress replaces an address that notify has found gone', async () => {
  const { push, pushAddress } = openRoom()
  expect(await push.notify(await pushAddress(), { title: 'Hi' })).toBe('gone')
  expect(await pushAddress()).toMatch(/\/2$/)
})

test('O37a: pushAddress gives an existing address while the permission reads as default, and creates none', async () => {
  const { pushAddress } = openRoom()
  const address = await pushAddress()
  browser.permission = 'default'
  expect(await pushAddress()).toBe(address)
  browser.subscription = null
  await expect(pushAddress()).rejects.toMatchObject({ code: 'denied' })
})

test('O37a: pushAddress resolves, and warns with the host, if the server does not forward to the push service', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  offer = { hosts: ['other.invalid'] }
  await openRoom().pushAddress()
  expect(warn.mock.calls).toEqual([[expect.stringContaining('lacks push.invalid.')]])
})
