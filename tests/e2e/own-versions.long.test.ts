/** A user's changes that the list has refused are offered to that user, also in a later page. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { releasedPage } from '../support/released-page.ts'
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

test('C39a: an edit, a rename and a delete that the front page sends too late are offered when the list is opened', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket/)
    const ben = await scenario.createList('A', 'Ben', 'Groceries')
    const { link } = ben
    for (const text of ['eggs', 'milk']) await ben.add(text)
    await enableKeeper(ben, 'encrypted')
    await toFront(ben)
    const offline = await scenario.open('A', 'offline', 'about:blank')
    await blockSignaling(offline.page)
    await offline.page.goto(link)
    await offline.edit('eggs', '12 eggs')
    await offline.rename('Market')
    await offline.press('milk', 'Delete')
    await toFront(offline)
    await offline.close()
    const ana = await scenario.open('B', 'Ana', link)
    await ana.edit('eggs', '6 eggs')
    await ana.rename('Saturday')
    await ana.edit('milk', 'oat milk')
    await scenario.agree([ana])

    await ben.reload()
    await ben.page.getByRole('link', { name: 'Saturday' }).waitFor()
    await synced(ben)
    await button(ben, 'Settings').click()
    await ben.page.getByRole('menuitem', { name: 'Move to another device…' }).click()
    await ben.page
      .getByRole('dialog')
      .getByText(/^Only this device.*Saturday/)
      .waitFor()

    await ben.page.goto(link)
    await ben.row('6 eggs').getByText('Yours: “12 eggs”').waitFor()
    await ben.page.locator('main').getByText('renamed the list. Yours: “Market”').waitFor()
    await ben.row('oat milk').getByText('Not deleted, because').waitFor()
    expect(await scenario.agree([ana, ben])).toEqual(['6 eggs', 'oat milk'])
    expect(await button(ana, 'Keep this version').count()).toBe(0)
    await ben.row('oat milk').getByRole('button', { name: 'Delete', exact: true }).click()
    await ben.row('6 eggs').getByRole('button', { name: 'Use my version' }).click()
    await ana.row('12 eggs').waitFor()
    expect(await scenario.agree([ana, ben])).toEqual(['12 eggs'])
  }))

test('C39c: this build shows an offer that a page of 1.2.0 has stored, and the other way round after a rollback', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
    const { context } = await environment.machine('old')
    await releasedPage(context, '1.2.0')
    const [ben, ana] = (await scenario.cluster(['old', 'B'], 'Camping')) as [Tab, Tab]
    for (const text of ['Tent', 'Stove']) await ben.add(text)
    await scenario.agree()
    const editAfterAna = async (was: string, hers: string, his: string): Promise<void> => {
      await ben.row(was).getByText(was, { exact: true }).click()
      await ben.page.getByRole('textbox', { name: `Edit ${was}` }).fill(his)
      await ana.edit(was, hers)
      await ben.page.getByRole('textbox', { name: `Edit ${hers}` }).press('Escape')
      await ben.page.getByText(`Yours: “${his}”`).waitFor()
      await scenario.agree()
    }
    await editAfterAna('Tent', 'Big Tent', 'Tent for six')

    await context.unrouteAll()
    await ben.reload()
    await ben.page.locator('main').getByText('One of your changes was not applied').waitFor()
    await ben.row('Big Tent for six').getByText('Yours: “Tent for six”').waitFor()
    await editAfterAna('Stove', 'Gas stove', 'Two stoves')

    await releasedPage(context, '1.2.0')
    await ben.reload()
    await ben.row('Big Tent for six').getByText('Yours: “Tent for six”').waitFor()
    expect(await button(ben, 'Dismiss all').count()).toBe(0)
    await ben.row('Gas stove').getByRole('button', { name: 'Use my version' }).click()
    await ana.row('Two stoves').waitFor()
  }))

test('80 offline edits of deleted items are all offered, and the page says so while localStorage has no room for them', () =>
  environment.play(async (scenario) => {
    const [ana, ben, cem] = (await scenario.cluster(['A', 'B', 'C'], 'Inventory')) as [Tab, Tab, Tab]
    await ana.addAll(Array.from({ length: 80 }, (_, at) => `Item ${at}`))
    await scenario.agree()
    await ben.cut([ana, cem])
    await ben.page.evaluate(() => {
      for (const { id, text } of window.flotilla.items()) void window.flotilla.edit(id, `${text}, counted`)
      // The frames of earlier lists would make room for the texts.
      for (const key of Object.keys(localStorage)) if (key.startsWith('flotilla-frame:')) localStorage.removeItem(key)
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
    // The rows are shown before their results, and a result that a reload repeats would bring its row back.
    await ana.row('Item 0, counted').waitFor()
    await ben.page.waitForFunction(() => window.flotilla.status()!.pending === 0)
    await ben.reload()
    await expect.poll(() => button(ben, 'Add again').count(), { timeout: 20_000 }).toBe(79)
  }))
