/** A double click on a button that the first click removes. */
import type { Locator, Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

const actionsOf = (page: Page) => page.evaluate(() => window.fake.actions.map((action) => action.do))

/** The page is drawn between the clicks, as it is for a user. */
async function doubleClick(button: Locator): Promise<void> {
  const { mouse } = button.page()
  const element = await button.elementHandle()
  await button.click()
  await element.waitForElementState('hidden')
  await mouse.down({ clickCount: 2 })
  await mouse.up({ clickCount: 2 })
}

async function offerToAddAnyway(page: Page): Promise<Locator> {
  await page.evaluate(() => {
    const screen = window.screens['list']!()
    if (screen.at !== 'list') throw new Error('This is no list page.')
    // Enough lines for their addition to get a toast of its own.
    const skipped = Array.from({ length: 21 }, (_, at) => ({ text: `Kite ${at}`, done: false }))
    const toast = { is: 'added', id: -1, count: 0, skipped } as const
    window.fake.show({ ...screen, view: { ...screen.view, toasts: [toast] } })
  })
  return page.getByRole('button', { name: 'Add anyway' })
}

test('a double click on Add anyway does not press the Undo that takes its place, but a later click does', async () => {
  const page = await openPage('state=list')
  await doubleClick(await offerToAddAnyway(page))
  expect(await actionsOf(page)).not.toContain('undo')
  await page.getByRole('button', { name: 'Undo' }).click()
  expect(await actionsOf(page)).toContain('undo')
})

test('a double click that confirms an import creates its list once, and clicks nothing behind the dialog', async () => {
  const page = await openPage('state=front')
  await dropOrPaste(page, 'paste', 'Kite\nSail')
  const clicks = await page.evaluateHandle(() => {
    const seen: number[] = []
    document.addEventListener('click', ({ detail }) => seen.push(detail))
    return seen
  })
  await doubleClick(page.getByRole('button', { name: 'Create 1 list' }))
  expect([await clicks.jsonValue(), await actionsOf(page)]).toEqual([[1], ['create-all']])
})

test('two clicks on Add anyway before the next frame add the skipped lines once', async () => {
  const page = await openPage('state=list')
  const addAnyway = await offerToAddAnyway(page)
  await addAnyway.evaluate((button: HTMLElement) => {
    button.click()
    button.click()
  })
  expect((await actionsOf(page)).filter((name) => name === 'add')).toHaveLength(1)
})
