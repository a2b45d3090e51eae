/** Edits that wait through several freezes or page loads keep the order in which their user made them. */
import { afterAll, expect, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { startPlainChromium } from '../support/plain-chromium.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(serveKeeper, () => startPlainChromium())
afterAll(() => environment.close())

const texts = (items: readonly { text: string; done: boolean }[]) =>
  items.map(({ text, done }) => (done ? `✓${text}` : text))

async function freezeAndResume({ page, context }: Tab) {
  await context.pages()[0]!.bringToFront()
  await expect.poll(() => page.evaluate(() => document.hidden)).toBe(true)
  const session = await context.newCDPSession(page)
  await session.send('Page.setWebLifecycleState', { state: 'frozen' })
  await session.send('Page.setWebLifecycleState', { state: 'active' })
  await page.bringToFront()
  // A read waits until the list is open again.
  await page.evaluate(() => window.flotilla.read('local'))
}

test('C5: offline edits stay on the screen through freezes and reloads, and are agreed in their order', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket|Back-Forward Cache/)
    const home = await scenario.createList('phone', 'home', 'Groceries')
    const { link } = home
    await home.addAll(['Milk', '1 egg'])
    await enableKeeper(home, 'encrypted')
    await scenario.agree()
    await home.close()
    const tab = await scenario.open('phone', 'shop', 'about:blank')
    const reconnect = await blockSignaling(tab.page)
    await tab.page.goto(link)

    const added: string[] = []
    const expected = () => [added.length % 2 === 1 ? '✓Milk' : 'Milk', `${added.length + 1} egg`, ...added].toSorted()
    for (const text of ['Tea', 'Jam', 'Soap', 'Rice', 'Oil', 'Figs']) {
      await tab.add(text)
      await tab.check('Milk')
      await tab.edit(`${added.length + 1} egg`, `${added.length + 2} egg`)
      added.push(text)
      await tab.row(`${added.length + 1} egg`).waitFor()
      await (added.length % 3 === 0 ? tab.reload() : freezeAndResume(tab))
      await expect.poll(async () => texts(await tab.shown()).toSorted()).toEqual(expected())
    }
    expect(await tab.pendingCount()).toBeGreaterThanOrEqual(3 * added.length)
    await reconnect()
    await scenario.until('all is agreed', async () => (await tab.pendingCount()) === 0)
    expect(texts(await tab.items())).toEqual(['Milk', '7 egg', ...added])
  }))

const openRoom = (link: string, early: boolean) => `import('/room.js').then(async ({ openRoom }) => {
  const commands = { move: (state, k) => state.moves.push(k) }
  window.room = await openRoom({ start: { moves: [] }, commands, keeper: 'server', link: '${link}', early: ${early} })
  return room.link
})`

test("C5: a kept room's offline moves of five page loads run in their order", () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|404|WebSocket|Creating a worker/)
    const { page } = await scenario.open('A', 'Ann', `${scenario.url}licenses.txt`)
    const link = await page.evaluate<string>(openRoom('', false))
    await page.evaluate('room.do.move(0)')
    await expect.poll(() => page.evaluate('room.kept')).toBe(true)
    const reconnect = await blockSignaling(page)
    for (let k = 1; k <= 6; k++) {
      await page.reload()
      await page.evaluate(openRoom(link, true))
      if (k < 6) await page.evaluate(`void room.do.move(${k})`)
    }
    expect(await page.evaluate('room.pending')).toBe(5)
    await reconnect()
    await page.evaluate('room.do.move(6)')
    expect(await page.evaluate('room.state.moves')).toEqual([0, 1, 2, 3, 4, 5, 6])
  }))
