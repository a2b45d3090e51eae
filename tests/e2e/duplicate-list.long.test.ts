/** "Duplicate list" in the list's menu. */
import { afterAll, expect, test } from 'vitest'
import { enableKeeper, keptLists } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { serveKeeper } from '../support/site.ts'

const environment = new TestEnvironment(serveKeeper)
afterAll(() => environment.close())

test('K14: a duplicate of a kept list opens under its own link, is not kept but offers it, and Back returns to the original', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('ann', 'Ann', 'Camping')
    const { page, link } = tab
    for (const text of ['Gear:', 'Tent', 'Rope']) await tab.add(text)
    await tab.check('Tent')
    await enableKeeper(tab, 'encrypted')
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Duplicate list' }).press('Enter')
    await expect.poll(() => page.locator('textarea:focus').inputValue()).toBe('Camping (copy)')
    await page.keyboard.press('Enter')
    expect(page.url()).not.toBe(link)
    expect(await tab.items()).toMatchObject([
      { text: 'Tent', done: true, section: expect.any(String) },
      { text: 'Rope', done: false },
    ])
    await tab.add('Stove')
    await scenario.agree()
    expect([(await tab.status())!.voters.length, await keptLists(scenario)]).toEqual([1, 1])
    await page.getByText('This copy is not kept on the server').waitFor()
    await page.getByRole('button', { name: 'Keep it…' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
    await page.keyboard.press('Escape')
    await page.getByText('This copy is not kept on the server').waitFor({ state: 'detached' })
    expect(await keptLists(scenario)).toBe(1)

    await page.goBack()
    await page.getByRole('heading', { name: 'Camping', exact: true }).waitFor()
    expect([page.url(), await scenario.agree()]).toEqual([link, ['Tent', 'Rope']])
  }))
