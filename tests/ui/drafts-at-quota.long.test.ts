/** Unsubmitted text while localStorage is full. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { addBox } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000

const openPage = galleryPages()

/** A list whose add box has "milk and honey", of which only "milk" was typed before localStorage became full. */
async function typeBeyondQuota(): Promise<Page> {
  const page = await openPage('state=list')
  await addBox(page).focus()
  await page.keyboard.type('milk')
  await page.evaluate(() => {
    let filler = ''
    for (let step = 2 ** 23; step >= 1; step /= 2) {
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(step))
        filler += 'x'.repeat(step)
      } catch {
        // The next step is smaller.
      }
    }
  })
  await page.keyboard.type(' and honey')
  return page
}

/** Reloads the page, and returns the types of the dialogs that the browser showed first. */
async function reload(page: Page): Promise<readonly string[]> {
  const types: string[] = []
  page.on('dialog', (dialog) => {
    types.push(dialog.type())
    void dialog.accept()
  })
  await page.reload()
  await addBox(page).waitFor()
  page.removeAllListeners('dialog')
  return types
}

test('text typed while localStorage is full is whole after a reload', { timeout: TEST_MS }, async () => {
  const page = await typeBeyondQuota()
  await reload(page)
  expect(await addBox(page).inputValue()).toBe('milk and honey')
})

test('the browser asks before leaving a page only while its draft cannot be stored', { timeout: TEST_MS }, async () => {
  const page = await typeBeyondQuota()
  expect(await reload(page)).toEqual(['beforeunload'])
  await page.evaluate(() => localStorage.removeItem('filler'))
  await addBox(page).press('End')
  await page.keyboard.type('!')
  expect(await reload(page)).toEqual([])
  expect(await addBox(page).inputValue()).toBe('milk and honey!')
})
