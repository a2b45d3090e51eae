/**
 * The keeper's Keep and Stop buttons in real browsers, when the hand-over is interrupted or the server's data folder is
 * restored.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { isPosix } from '../support/platform.ts'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { enableKeeper, KEEPER_KINDS, KEPT_STATUS, keptLists, type KeeperKind } from '../support/enable-keeper.ts'
import type { Tab } from '../support/tab.ts'

const parent = mkdtempSync(join(tmpdir(), 'keeper-'))
const folder = join(parent, 'lists')
let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveSiteProcess({ KEEP: folder })))
afterAll(async () => {
  await environment.close()
  rmSync(parent, { recursive: true })
})

async function keptList(scenario: Scenario, kind: KeeperKind, name: string): Promise<Tab> {
  scenario.allowErrors(SERVER_DOWN_ERRORS)
  const tab = await scenario.createList('ann', 'Ann', name)
  await tab.add('Tent')
  await enableKeeper(tab, kind)
  return tab
}

async function share({ page }: Tab): Promise<Locator> {
  await page.getByRole('button', { name: 'Share' }).click()
  return page.getByRole('dialog', { name: 'Share' })
}

async function restartAfter(change: () => void): Promise<void> {
  await site.kill()
  change()
  await site.restart()
}

test.skipIf(!isPosix).each(KEEPER_KINDS)(
  'K12: a user who stops the keeper and closes the page before the server replies can edit on the next visit (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const tab = await keptList(scenario, kind, 'Closed at once')
      const { link } = tab
      const sheet = await share(tab)
      await site.whileSuspended(async () => {
        await sheet.getByRole('button', { name: 'Stop keeping it there' }).click()
        await tab.close()
      })
      const again = await scenario.open('ann', 'Ann again', link)
      await again.add('Lamp')
      await untilAgreed(scenario, again, 'Tent', 'Lamp')
      await scenario.until('the server keeps nothing', async () => (await keptLists(scenario)) === 0)
    }),
)

test.each(KEEPER_KINDS)(
  'K12: the browser that stopped the keeper repeats the request after the server is restored from an older backup (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const tab = await keptList(scenario, kind, 'Restored')
      const backup = join(parent, `${kind} backup`)
      await restartAfter(() => cpSync(folder, backup, { recursive: true }))
      const sheet = await share(tab)
      await sheet.getByText(KEPT_STATUS[kind]).waitFor()
      await sheet.getByRole('button', { name: 'Stop keeping it there' }).click()
      await sheet.getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
      const { link } = tab
      await tab.close()
      await restartAfter(() => {
        rmSync(folder, { recursive: true })
        cpSync(backup, folder, { recursive: true })
      })
      const again = await scenario.open('ann', 'Ann again', link)
      await scenario.until('the server keeps nothing', async () => (await keptLists(scenario)) === 0)
      await again.add('Lamp')
      await untilAgreed(scenario, again, 'Tent', 'Lamp')
    }),
)

test('K12c: a user who was away during a Stop reads that the list was stopped, and goes on without undoing it', () =>
  environment.play(async (scenario) => {
    const ann = await keptList(scenario, 'encrypted', 'Stopped meanwhile')
    const before = await scenario.open('ben', 'Ben', ann.link)
    await scenario.settled([ann, before], { voters: 1 })
    await before.close()
    const sheet = await share(ann)
    await sheet.getByRole('button', { name: 'Stop keeping it there' }).click()
    await sheet.getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
    const { link } = ann
    await ann.close()
    const kept = await keptLists(scenario)

    const ben = await scenario.open('ben', 'Ben again', link)
    await ben.add('Lamp')
    const notice = ben.page.locator('.notice', { hasText: /server/i })
    expect(await notice.innerText()).toContain('Somebody stopped keeping this list on the server')
    await notice.getByRole('button', { name: 'Go on without it…' }).click()
    await ben.page
      .getByRole('dialog', { name: 'Go on without the server?' })
      .getByRole('button', { name: 'Go on' })
      .click()
    await untilAgreed(scenario, ben, 'Tent', 'Lamp')
    expect(await keptLists(scenario)).toBe(kept)
  }))
