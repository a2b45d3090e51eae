/** Texts that a user wrote offline, and that the list did not take as they were, are offered to that user. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { serveSiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
const environment = new TestEnvironment(() => serveSiteProcess({ KEEP: join(folder, 'lists') }))
afterAll(() => environment.close().finally(() => rmSync(folder, { recursive: true })))

const button = ({ page }: Tab, name: string) => page.getByRole('button', { name, exact: true })
const synced = ({ page }: Tab) => page.locator('main.front ul:not([data-syncing=true])').waitFor()

async function toFront(tab: Tab): Promise<void> {
  await tab.page.getByRole('link', { name: 'All lists' }).click()
  await synced(tab)
}

test('C39: an edit that the front page sends and that is merged needs a decision, and both authors see their versions', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket/)
    const ben = await scenario.createList('A', 'Ben', 'Groceries')
    const { link } = ben
    await ben.add('eggs')
    await enableKeeper(ben, 'encrypted')
    await toFront(ben)
    const offline = await scenario.open('A', 'offline', 'about:blank')
    await blockSignaling(offline.page)
    await offline.page.goto(link)
    await offline.edit('eggs', '6 eggs')
    await toFront(offline)
    await offline.close()
    const ana = await scenario.open('B', 'Ana', link)
    await ana.edit('eggs', '12 eggs')
    await scenario.agree([ana])

    await ben.reload()
    await synced(ben)
    await ana.row('12 6 eggs').getByText('Yours: “12 eggs”').waitFor()
    await button(ben, 'Settings').click()
    await ben.page.getByRole('menuitem', { name: 'Move to another device…' }).click()
    await ben.page
      .getByRole('dialog')
      .getByText(/^Only this device.*Groceries/)
      .waitFor()

    await ben.page.goto(link)
    await ben.row('12 6 eggs').getByText('Yours: “6 eggs”').waitFor()
    await button(ana, 'Keep this version').click()
    await ana.reload()
    await button(ben, 'Use my version').click()
    await ana.row('6 eggs').getByText('6 eggs', { exact: true }).waitFor()
    for (const tab of [ana, ben]) expect(await button(tab, 'Use my version').count()).toBe(0)
  }))

test('80 offline edits of deleted items are all offered, and the page says so while localStorage has no room for them', () =>
  environment.play(async (scenario) => {
    const [ana, ben, cem] = (await scenario.cluster(['A', 'B', 'C'], 'Inventory')) as [Tab, Tab, Tab]
    await ana.addAll(Array.from({ length: 80 }, (_, at) => `Item ${at}`))
    await scenario.agree()
    await ben.cut([ana, cem])
    await ben.page.evaluate(() => {
      for (const { id, text } of window.flotilla.items()) void window.flotilla.edit(id, `${text}, counted`)
      for (let size = 2 ** 22; size >= 2 ** 10; size /= 2) {
        try {
          localStorage.setItem(`filler ${size}`, 'x'.repeat(size))
        } catch {
          // A smaller filler may still fit.
        }
      }
    })
    await ana.page.evaluate(() => Promise.all(window.flotilla.items().map(({ id }) => window.flotilla.delete(id))))
    await ben.page.evaluate(() => window.flotilla.heal())
    await expect.poll(() => button(ben, 'Add again').count(), { timeout: 20_000 }).toBe(80)
    const notice = ben.page.getByText('This browser cannot save your versions')
    await notice.waitFor()

    await ben.page.evaluate(() => localStorage.removeItem(`filler ${2 ** 22}`))
    await button(ben, 'Add again').first().click()
    await notice.waitFor({ state: 'detached' })
    await ben.reload()
    await expect.poll(() => button(ben, 'Add again').count(), { timeout: 20_000 }).toBe(79)
  }))
