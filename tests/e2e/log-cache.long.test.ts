/** The cached log of an encrypted list in a real browser's IndexedDB. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveSearchableSite } from '../support/searchable-site.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(() => serveSearchableSite())
afterAll(() => environment.close())

async function cachesOf({ page }: Tab): Promise<readonly string[]> {
  const names = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name ?? ''))
  return names.filter((name) => name.startsWith('flotilla-log-'))
}

function hasParts({ page }: Tab, name: string): Promise<boolean> {
  return page.evaluate(async (database) => {
    const opening = indexedDB.open(database)
    await new Promise((resolve) => opening.addEventListener('success', resolve))
    const count = opening.result.transaction('parts').objectStore('parts').count()
    await new Promise((resolve) => count.addEventListener('success', resolve))
    opening.result.close()
    return count.result > 0
  }, name)
}

/** Waits until the tab has exactly one cache, which is not `old` and has bytes. Returns its name. */
async function untilCached(scenario: Scenario, tab: Tab, old?: string): Promise<string> {
  await scenario.until('the log is cached', async () => {
    const names = await cachesOf(tab)
    return names.length === 1 && names[0] !== old && hasParts(tab, names[0]!)
  })
  await untilServerLeads(scenario, tab)
  return (await cachesOf(tab))[0]!
}

test('K44a: a reloaded page continues from its cached log, which Replace link, Stop and Forget delete', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('ann', 'Ann', 'Cached')
    const { page } = tab
    const untilDeleted = () => scenario.until('the cache is deleted', async () => (await cachesOf(tab)).length === 0)
    await enableKeeper(tab, 'encrypted')
    const first = await untilCached(scenario, tab)
    await scenario.settled([tab], { voters: 1 })

    const GRANT = /"tabs":.*"offset":(\d+)/
    const grant = page
      .waitForEvent('websocket')
      .then((socket) => socket.waitForEvent('framereceived', ({ payload }) => GRANT.test(String(payload))))
    await page.reload()
    expect(Number(GRANT.exec(String((await grant).payload))![1])).toBeGreaterThan(0)
    await untilServerLeads(scenario, tab)

    await replaceLink(tab)
    await untilCached(scenario, tab, first)
    await scenario.settled([tab], { voters: 1 })

    await page.getByRole('button', { name: 'Share' }).click()
    await page.getByRole('button', { name: 'Stop keeping it there' }).click()
    await untilDeleted()
    await page.getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
    await page.keyboard.press('Escape')

    await enableKeeper(tab, 'encrypted')
    await untilCached(scenario, tab)
    await page.getByRole('button', { name: en.general.listMenu }).click()
    await page.getByRole('menuitem', { name: en.general.more }).click()
    await page.getByRole('menuitem', { name: /^Forget/ }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Forget', exact: true }).click()
    await untilDeleted()
  }))
