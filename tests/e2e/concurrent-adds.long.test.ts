/**
 * Two devices that cannot reach each other add the same heading and the same item. Screenshots go to
 * artefacts/concurrent-adds.
 */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const rowsOf = async ({ page }: Tab): Promise<string> =>
  (await page.locator('[data-item] .text').allInnerTexts()).join(' ')
const marks = ({ page }: Tab) => page.locator('[data-item]').getByText('already on the list')

test('C37: when the devices meet again, both show one section and point out the duplicate item', () =>
  environment.play(async (scenario) => {
    await environment.machine('ben', { isPhone: true })
    const [ana, ben] = (await scenario.cluster(['ana', 'ben'], 'Groceries')) as [Tab, Tab]
    await scenario.settled([ana, ben])
    await ben.cut([ana])
    for (const [tab, item] of [
      [ana, 'Bread'],
      [ben, 'Rolls'],
    ] as const) {
      await tab.page.getByRole('combobox', { name: 'Add an item' }).pressSequentially(`Ginger\nBakery:\n${item}\n`)
      await expect.poll(() => rowsOf(tab)).toBe(`Ginger Bakery ${item}`)
    }
    await ben.heal()
    for (const tab of [ana, ben]) {
      await expect.poll(() => rowsOf(tab)).toMatch(/^Ginger Ginger Bakery (Bread Rolls|Rolls Bread)$/)
      await expect.poll(() => marks(tab).count()).toBe(1)
      await tab.page.screenshot({
        path: `artefacts/concurrent-adds/${tab === ben ? 'phone' : 'computer'}.png`,
        animations: 'disabled',
      })
    }
    await ben.page.getByRole('checkbox', { name: 'Ginger' }).first().tap()
    await expect.poll(() => marks(ana).count()).toBe(0)

    // Ana is still typing below her heading when Ben starts another section.
    await ben.page.getByRole('combobox', { name: 'Add an item' }).pressSequentially('Dairy:\n')
    await ana.page.getByRole('heading', { name: 'Dairy' }).waitFor()
    await ana.page.keyboard.type('Pie\n')
    await expect.poll(() => rowsOf(ben)).toMatch(/ Pie Dairy$/)
  }))
