/** The page's text fields, each with a function that focuses it and puts the caret at its end. */
import type { Page } from 'playwright-core'

type FocusField = (page: Page) => Promise<void>

export const addBox = (page: Page) => page.getByRole('combobox', { name: 'Add an item', exact: true })

const enterItem: FocusField = async (page) => {
  await page.getByText('Playing cards').click()
  await page.keyboard.press('End')
}

export const FIELDS = {
  'the add box': (page) => addBox(page).focus(),
  'an item': enterItem,
  'an open line': async (page) => {
    await enterItem(page)
    await page.keyboard.press('Enter')
  },
  'the name': async (page) => {
    await page.getByRole('button', { name: 'Island weekend' }).click()
    await page.keyboard.press('End')
  },
} satisfies Readonly<Record<string, FocusField>>
