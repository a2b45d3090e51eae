/** The question before a Stop that might erase an agreed edit. All by keyboard. */
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test.each([
  ['list', ['Enter'], false],
  ['list', ['Escape'], false],
  ['list', ['Tab', 'Enter'], true],
  ['waiting', ['Tab', 'Enter'], true],
])('the %s page warns of lost changes, and %j answers whether to stop anyway: %s', async (state, keys, isConfirmed) => {
  const page = await openPage(`state=${state}`, true)
  await page.evaluate(() => {
    const { screen } = window.fake
    const onServer = { is: 'on', problem: null, needsConfirmation: true } as const
    if (screen.at === 'list') window.fake.show({ ...screen, view: { ...screen.view, onServer } })
  })
  const warning = page.getByRole('dialog', { name: en.server.stopQuestion }).getByText(en.server.stopWarning)
  await warning.waitFor()
  for (const key of keys) await page.keyboard.press(key)
  await warning.waitFor({ state: 'detached' })
  expect(await page.evaluate(() => window.fake.actions)).toEqual([{ do: 'answer-stop', isConfirmed }])
})
