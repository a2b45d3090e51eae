import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const box = (tab: Tab) => tab.page.getByRole('combobox', { name: 'Add an item' })
const expectSections = (tab: Tab, expected: string) =>
  expect
    .poll(() =>
      tab.page.evaluate(() =>
        window.flotilla
          .sections()
          .map(({ text, items }) => [`${text}:`, ...items.map((item) => item.text)].join(' '))
          .join(' '),
      ),
    )
    .toBe(expected)

test(
  'members share the suggestions and the sections of earlier items, until one of them clears them',
  { timeout: 90_000 },
  () =>
    environment.play(async (scenario) => {
      const [ana, ben] = (await scenario.cluster(['ana', 'ben'], 'Shopping')) as [Tab, Tab]
      for (const line of ['Dairy:', 'Milk', '# Herbs', 'Mint', 'Bakery:']) await ana.add(line)
      for (const text of ['Milk', 'Mint']) await ana.check(text)
      await ana.page.getByRole('button', { name: 'Delete 2 done' }).click()
      await expectSections(ana, 'Dairy: Herbs: Bakery:')
      await scenario.agree()

      await box(ben).focus()
      await ben.page.keyboard.insertText('mint\nRolls\nMilk')
      await expectSections(ana, 'Dairy: Milk Herbs: mint Bakery: Rolls')
      await ben.page.keyboard.press('Control+z')
      await expectSections(ana, 'Dairy: Herbs: Bakery:')

      await box(ben).fill('mi')
      await ben.page.getByRole('option', { name: 'Milk' }).click()
      await expectSections(ana, 'Dairy: Milk Herbs: Bakery:')

      await box(ben).fill('mi')
      await ben.page.getByRole('option', { name: 'mint' }).waitFor()
      await ana.page.locator('header [aria-haspopup=menu]').click()
      for (const name of ['More…', 'Clear suggestions…']) await ana.page.getByRole('menuitem', { name }).click()
      await ana.page.getByRole('button', { name: 'Clear', exact: true }).click()
      await ben.page.getByRole('listbox').waitFor({ state: 'detached' })
      await ben.add('Mint')
      await expectSections(ana, 'Dairy: Milk Herbs: Bakery: Mint')
    }),
)
