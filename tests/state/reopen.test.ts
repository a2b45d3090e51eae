/** What a list's state takes along when its page freezes and resumes. The tabs run in memory, in virtual time. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { dispatchListAction } from '../../client/state/list-actions.ts'
import { ListState } from '../../client/state/list-state.ts'
import type { Browser } from '../../client/tab/browser.ts'
import type { FlotillaEvent } from '../../client/tab/console.ts'
import type { Item } from '../../client/view.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { createPracticeSecret, createSecret } from '../../shared/wire/share-link.ts'
import { BrowsersFixture } from '../supervisor/fixture.ts'
import type { Machine } from '../supervisor/machine.ts'

type MemoryBrowser = Browser & { readonly newTab: () => SupervisorOptions }

vi.mock('../../client/tab/open-in-tab.ts', () => ({
  async openInTab(browser: MemoryBrowser, _: unknown, begin: (...args: unknown[]) => Promise<{ leave(): void }>) {
    const options = browser.newTab()
    const unkept = { keepStatus: {}, watchMarker() {}, publishMarkers() {} }
    const direct = { reach: 'linked', links: () => [], pathTo: () => 'straight' }
    const mesh = Object.assign(options.transport, unkept, direct)
    const client = await begin(options, mesh)
    return { room: options.room, mesh, client, leave: () => client.leave() }
  },
}))

let fixture: BrowsersFixture
let tabs = 0
beforeEach(async () => {
  fixture = await BrowsersFixture.open()
  const page = {
    document: Object.assign(new EventTarget(), { hidden: false, querySelector: () => null }),
    location: new URL('https://lists.invalid/'),
    navigator: {},
    isSecureContext: true,
    addEventListener() {},
    removeEventListener() {},
    fetch: async () => new Response(),
  }
  for (const [name, value] of Object.entries(page)) vi.stubGlobal(name, value)
})
afterEach(() => void vi.unstubAllGlobals())

async function settled<T>(task: Promise<T>): Promise<T> {
  let isSettled = false
  task.finally(() => (isSettled = true)).catch(() => {})
  await fixture.until(() => isSettled)
  return task
}

class MemoryPage {
  readonly events: FlotillaEvent[] = []
  state!: ListState
  readonly #emit = (event: FlotillaEvent): void => void this.events.push(event)

  static async open(machine: Machine, secret = createSecret(new Uint8Array(16))): Promise<MemoryPage> {
    const page = new MemoryPage()
    const newTab = (): SupervisorOptions => fixture.options(machine, `tab${++tabs}`)
    const extras = { isPrivate: () => false, newerBuild: { isReady: () => false }, transitionListeners: new Set() }
    const browser = { ...newTab(), ...extras, newTab } as unknown as Browser
    page.state = await settled(ListState.of(browser, secret, page.#emit))
    await page.untilAgreed()
    return page
  }

  get items(): readonly Item[] {
    const { list } = this.state.view()
    return 'items' in list ? list.items : []
  }

  do(action: Parameters<typeof dispatchListAction>[1]): void {
    dispatchListAction(this.state, action)
  }

  add(text: string): void {
    this.do({ do: 'add', after: null, items: [{ text, done: false }] })
  }

  async untilAgreed(): Promise<void> {
    const { client } = this.state.open
    await fixture.until(
      () => this.state.view().can.edit && client.status.leader !== null && client.status.pending === 0,
    )
    await fixture.pass(1_000)
  }

  async freezeAndResume(): Promise<void> {
    expect(this.state.suspend()).toBe(true)
    await fixture.pass(1_000)
    this.state = await settled(this.state.reopen(this.#emit))
    await this.untilAgreed()
  }
}

async function twoPages(): Promise<readonly [laptop: MemoryPage, phone: MemoryPage]> {
  const laptop = await MemoryPage.open(fixture.laptop)
  laptop.add('Tent')
  const phone = await MemoryPage.open(fixture.phone)
  await fixture.until(() => phone.state.open.client.status.voters.length === 2 && phone.items.length === 1)
  return [laptop, phone]
}

test('K5b: a resumed page reports each agreed command to scripts once', async () => {
  const page = await MemoryPage.open(fixture.laptop)
  for (const text of ['Tent', 'Rope']) {
    page.add(text)
    await page.untilAgreed()
    await page.freezeAndResume()
  }
  const agreed = page.events.flatMap((event) => (event.type === 'agreed' ? event.id : []))
  expect(agreed.slice(-2)).toEqual(page.items.map(({ id }) => id).toReversed())
  expect(agreed).toEqual([...new Set(agreed)])
})

test('K5b: an edit that waited through a freeze is not announced as a change from elsewhere', async () => {
  const [, phone] = await twoPages()
  const { client, mesh } = phone.state.open
  mesh.cut(client.status.peers.map(({ tab }) => tab))
  phone.add('Rope')
  await fixture.pass(100)
  await phone.freezeAndResume()
  expect(phone.items).toMatchObject([{ text: 'Rope', status: { is: 'agreed' } }, { text: 'Tent' }])
  expect(phone.state.view().activity).toEqual([])
})

test('K5b: a resumed page still says who took an item first, and when it is free again', async () => {
  const [laptop, phone] = await twoPages()
  const { id } = phone.items[0]!
  laptop.do({ do: 'take', id, from: null })
  await laptop.untilAgreed()
  phone.do({ do: 'take', id, from: null })
  await phone.untilAgreed()
  await phone.freezeAndResume()
  const { holder } = phone.items[0]!
  expect(holder).toMatchObject({ wasFirst: true })
  laptop.do({ do: 'unassign', id, from: holder!.take })
  await laptop.untilAgreed()
  expect(phone.state.view().toasts).toMatchObject([{ is: 'unassigned', text: 'Tent' }])
})

test('K5b: a resumed page tells its user when another one replaces the name that they gave the list', async () => {
  const [laptop, phone] = await twoPages()
  phone.do({ do: 'rename', name: 'Trip' })
  await phone.untilAgreed()
  await phone.freezeAndResume()
  laptop.do({ do: 'rename', name: 'Hike' })
  await laptop.untilAgreed()
  expect(phone.state.view().toasts).toMatchObject([{ is: 'renamed', mine: 'Trip' }])
})

test('K5b: the notice of a returned device outlasts a freeze, and stays dismissed after the next', async () => {
  const [laptop, phone] = await twoPages()
  const { client, mesh } = phone.state.open
  const { id, revision } = phone.items[0]!
  mesh.cut(client.status.peers.map(({ tab }) => tab))
  for (const [page, text] of [
    [laptop, 'Small tent'],
    [phone, 'Large tent'],
  ] as const) {
    const own = page.state.open.client
    await fixture.until(() => own.canForceNewCluster || own.status.voters.length === 1)
    page.do({ do: 'force-cluster' })
    page.do({ do: 'edit', id, revision, was: 'Tent', text })
    await page.untilAgreed()
  }
  mesh.heal()
  const isAuthor = ({ state }: MemoryPage): boolean => state.open.client.conflicts.some(({ isOwn }) => isOwn)
  await fixture.until(() => [laptop, phone].some(isAuthor))
  await fixture.pass(20_000)
  const author = [laptop, phone].find(isAuthor)!
  const notice = () => author.state.view().recovery!.back

  const before = notice()
  expect(before).toMatchObject({ me: true })
  await author.freezeAndResume()
  expect.soft(notice()).toEqual(before)
  author.do({ do: 'dismiss-device-back' })
  await author.freezeAndResume()
  expect([isAuthor(author), notice()]).toEqual([true, null])
})

test('K5b: a resumed page remembers that its list duplicates a kept one', async () => {
  const page = await MemoryPage.open(fixture.laptop)
  page.state.isDuplicateOfKept = true
  await page.freezeAndResume()
  expect(page.state.isDuplicateOfKept).toBe(true)
})

test('K5b: the guide of a practice list does not go back to an earlier step after a freeze', async () => {
  const secret = createPracticeSecret(new Uint8Array(16))
  await import('../../client/tab/practice-faults.ts')
  const pages: MemoryPage[] = []
  while (pages.length < 5) pages.push(await MemoryPage.open(fixture.laptop, secret))
  const page = pages.at(-1)!
  const guide = () => page.state.view().notices.find((notice) => 'step' in notice)
  page.state.view(true)
  expect(guide()).toMatchObject({ step: 'close' })
  await page.freezeAndResume()
  expect(guide()).toMatchObject({ step: 'close' })
})
