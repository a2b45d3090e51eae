/** The front page's field for a new list. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { asLinkList } from '../../client/text/link-list.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const fieldOf = (page: Page) => page.getByRole('textbox', { name: 'Name a new list' })
const entriesOf = (page: Page) => page.getByRole('button', { name: /^Actions for/ })

test('submitting a name again and again until its list shows creates one list', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('A', 'A1')
    for (const [at, name] of ['Picnic', 'Camping'].entries()) {
      await fieldOf(page).fill(name)
      await fieldOf(page).evaluate(async (field: HTMLInputElement) => {
        field.form!.requestSubmit()
        while (field.isConnected) {
          field.form!.requestSubmit()
          await new Promise((resolve) => setTimeout(resolve))
        }
      })
      await page.getByRole('heading', { name }).waitFor()
      await page.goBack()
      await expect.poll(() => entriesOf(page).count()).toBe(at + 1)
    }
  }))

test('text that is typed right after the name arrives in the new list', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('C', 'C1')
    await fieldOf(page).focus()
    await page.keyboard.type('Camping\nTent\nsleeping bags\nRope')
    await page.getByRole('heading', { name: 'Camping', exact: true }).waitFor()
    await expect.poll(() => page.locator('[data-item] .text').allInnerTexts()).toEqual(['Tent', 'sleeping bags'])
    expect(await page.getByRole('combobox', { name: 'Add an item' }).inputValue()).toBe('Rope')
  }))

test('K16a: sixty links pasted as the name of a new list all arrive with their names', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('B', 'B1')
    const lists = Array.from({ length: 60 }, (_, at) => ({
      name: `Trip ${at}`,
      link: new URL(`#${createSecret(new Uint8Array(16).fill(at + 1))}`, scenario.url).href,
    }))
    await fieldOf(page).focus()
    await page.keyboard.insertText(asLinkList(lists))
    await page.keyboard.press('Enter')
    await expect.poll(() => entriesOf(page).count()).toBe(60)
    await page.getByRole('button', { name: /^Actions for \W*Trip 59\W*$/ }).waitFor()
    expect(await fieldOf(page).inputValue()).toBe('')
  }))
