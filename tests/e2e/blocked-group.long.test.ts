/** More than nine devices on a network that allows no direct link. Each device is a context of one Chromium. */
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { relaysOnly } from '../support/broken-webrtc.ts'
import { launchChromium } from '../support/browser.ts'
import { RoomTab, SEATS, type SomeRoom } from '../support/room-tab.ts'
import { serveKeeper, type Site } from '../support/site.ts'
import { Tab } from '../support/tab.ts'

declare const room: SomeRoom & { readonly kept: boolean; send(value: unknown): void }
declare const senders: Set<string>

const SLOW = { timeout: 90_000, interval: 500 }
let browser: Browser
let site: Site
beforeAll(async () => void ([browser, site] = await Promise.all([launchChromium(), serveKeeper()])))
afterAll(() => Promise.all([browser.close(), site.close()]))

async function newDevice() {
  const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  await relaysOnly(context)
  return context.newPage()
}

test('N10: sixteen blocked devices share a list through the closing of its leader', { timeout: 300_000 }, async () => {
  const first = new Tab('1', await newDevice())
  await first.page.goto(site.url)
  await first.createList('Party')
  await first.add('Chips')
  const tabs = [first]
  while (tabs.length < 16) {
    const tab = new Tab(String(tabs.length + 1), await newDevice())
    await tab.page.goto(first.link)
    await tab.row('Chips').waitFor()
    tabs.push(tab)
  }
  let leader: Tab | undefined
  const views = async () => {
    const all = await Promise.all(tabs.map(async (tab) => (await tab.status())!))
    leader = tabs.find((_, k) => all.every((status) => status.leader === all[k]!.id))
    return all.map(({ peers, members, lastIndex, commitIndex }) => ({
      hasCommonLeader: leader !== undefined,
      peers: peers.length,
      members: members.length,
      uncommitted: lastIndex - commitIndex,
    }))
  }
  const settled = { hasCommonLeader: true, peers: 15, members: 16, uncommitted: 0 }
  await expect.poll(views, SLOW).toEqual(tabs.map(() => settled))

  await leader!.close()
  const others = tabs.filter((tab) => tab !== leader)
  await others.at(-1)!.add('Salsa')
  const agreed = ['Chips', 'Salsa'].map((text) => ({ text, done: false, status: 'agreed' }))
  for (const tab of others) await expect.poll(() => tab.shown(), SLOW).toEqual(agreed)
  expect(tabs.flatMap(({ problems }) => problems)).toEqual([])
})

test.each(['an unkept', 'a kept'])(
  'N18b: twelve blocked players of %s room agree on commands, see each other and get messages',
  { timeout: 300_000 },
  async (kind) => {
    const isKept = kind === 'a kept'
    const players: RoomTab[] = []
    let link = `${site.url}licenses.txt`
    while (players.length < 12) {
      const player = new RoomTab(String(players.length + 1), await newDevice())
      await player.page.goto(link)
      await player.page.evaluate(`import('/flotilla/room.js').then(async ({ openRoom }) => {
        window.senders = new Set()
        window.room = await openRoom({ ...${SEATS}, keeper: ${isKept && "'server'"}, onMessage: (_, from) => senders.add(from) })
      })`)
      expect(await player.do('count')).toBe(players.push(player))
      link = (await player.view()).link
    }
    const views = () =>
      Promise.all(players.map(({ page }) => page.evaluate(() => [room.people.length, room.state.count, room.kept])))
    await expect.poll(views, SLOW).toEqual(players.map(() => [12, 12, isKept]))
    // Messages are best effort, and expire on a busy computer. So they are streamed, as a game streams positions.
    for (const { page } of players) await page.evaluate(() => void setInterval(() => room.send('here'), 1_000))
    for (const { page } of players) await expect.poll(() => page.evaluate(() => senders.size), SLOW).toBe(11)
  },
)
