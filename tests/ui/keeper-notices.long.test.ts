/** The page's notice explains each problem of the keeper that Share explains. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import type { ServerCopy } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

/** Resolves once the view is rendered. Of two views in one frame, the page would get only the second. */
const show = (page: Page, state: string, onServer: ServerCopy) =>
  page.evaluate(
    ({ state, onServer }) => {
      const screen = window.screens[state]!()
      if (screen.at === 'list') window.fake.show({ ...screen, view: { ...screen.view, onServer } })
      return new Promise((resolve) => requestAnimationFrame(resolve))
    },
    { state, onServer },
  )
const notice = (page: Page) => expect.poll(async () => (await page.locator('.notice').allInnerTexts()).join())

test.each(['alone', 'no-majority', 'go-on'])(
  'K12: the notice says that the server lacks the list, and offers to keep it (%s)',
  async (state) => {
    const page = await openPage(`state=${state}`, true)
    await show(page, state, { is: 'lost', problem: null })
    await notice(page).toMatch(/does not have the list[^]*can read it/)
    await show(page, state, { is: 'lost', problem: 'full' })
    await notice(page).toContain(en.server.full)
    await page.getByRole('button', { name: 'Keep it here' }).click()
    await notice(page).not.toContain('does not have the list')
  },
)

test('the notice says when the keeper is stuck or away, but not when this device is merely offline', async () => {
  const page = await openPage('state=list', true)
  await show(page, 'no-majority', { is: 'stuck', problem: null })
  await notice(page).toContain(en.server.stuck)
  await show(page, 'alone', { is: 'away', problem: null })
  await notice(page).toContain(en.server.away)
  await show(page, 'alone', { is: 'away', problem: null, isReadOnly: true })
  await notice(page).toBe('')
})

test('each failed Keep or Stop shows in a notice until it is dismissed', async () => {
  const page = await openPage('state=list', true)
  for (const problem of ['full', 'full', 'tooManyNew', 'failed', 'notDeleted', 'cannotStore', 'refused'] as const) {
    await show(page, 'list', { is: 'coming', problem: null })
    await show(page, 'list', { is: 'off', problem })
    await notice(page).toContain(en.server[problem])
    await page.getByRole('button', { name: 'Got it' }).click()
    await show(page, 'list', { is: 'off', problem })
    await notice(page).toBe('')
  }
})
