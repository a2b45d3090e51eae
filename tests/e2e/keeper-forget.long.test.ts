/** Forgetting a list that the server keeps, from the list and from the front page. */
import type { Locator } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { TestEnvironment } from '../support/environment.ts'
import { enableKeeper, KEEPER_KINDS, keptLists } from '../support/enable-keeper.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

async function openForget({ page }: Tab, menu: string): Promise<Locator> {
  await page.getByRole('button', { name: menu }).click()
  if (menu === en.general.listMenu) await page.getByRole('menuitem', { name: en.general.more }).click()
  await page.getByRole('menuitem', { name: /^Forget/ }).click()
  return page.getByRole('dialog')
}

async function forgetEverywhere(tab: Tab, menu: string): Promise<void> {
  const sheet = await openForget(tab, menu)
  await sheet.getByRole('checkbox', { name: en.serverCopy.deleteToo }).press('Space')
  await sheet.getByRole('button', { name: 'Forget', exact: true }).press('Enter')
  const progress = tab.page.getByRole('main').getByText(en.server.going)
  await progress.waitFor()
  await progress.waitFor({ state: 'detached' })
}

test.each(KEEPER_KINDS)(
  "Forget keeps the list if the server's copy cannot be deleted, and deletes both copies once the server is back (%s keeper)",
  (kind) =>
    environment.play(async (scenario) => {
      scenario.allowErrors(SERVER_DOWN_ERRORS)
      const tab = await scenario.createList('ann', 'Ann', 'Camping')
      await enableKeeper(tab, kind)
      await (await openForget(tab, en.general.listMenu)).getByText(en.serverCopy.stays).waitFor()
      await tab.page.keyboard.press('Escape')
      await site.kill()
      await forgetEverywhere(tab, en.general.listMenu)
      await tab.page.getByRole('alert').getByText(en.server.notDeleted).waitFor()
      const entry = tab.page.getByRole('link', { name: 'Camping' })
      await entry.getByText(en.front.stale).waitFor()

      await site.restart()
      await entry.getByText(en.serverCopy.isKept).waitFor()
      expect(await keptLists(scenario)).toBe(1)
      await forgetEverywhere(tab, en.items.actions('Camping'))
      expect([await keptLists(scenario), await entry.count()]).toEqual([0, 0])
    }),
)

test.each(KEEPER_KINDS)(
  'after Stop, Forget neither names the server nor offers to delete its copy (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const tab = await scenario.createList('ann', 'Ann', 'Stopped')
      await enableKeeper(tab, kind)
      await tab.page.getByRole('button', { name: 'Share' }).click()
      await tab.page.getByRole('button', { name: en.server.stop }).click()
      await tab.page.getByRole('button', { name: en.server.keep }).waitFor()
      if (kind === 'readable') await tab.page.getByText(en.serverCopy.wasKept).waitFor()
      await tab.page.keyboard.press('Escape')
      const sheet = await openForget(tab, en.general.listMenu)
      await sheet.getByText(`${en.serverCopy.removed} ${en.serverCopy.mayBeLast}`).waitFor()
      expect(await sheet.getByRole('checkbox').count()).toBe(0)
    }),
)
