/**
 * The recovery UI: a tab without a majority, forcing a new cluster, conflicts when the lost device returns, and the
 * summary after an absence.
 */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { ShownConflict } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const actions = (page: Page) => page.evaluate(() => window.fake.actions.filter(({ do: what }) => what !== 'panel'))
const question = (page: Page) => page.getByRole('dialog', { name: 'Go on without Ben’s phone?' })
const ask = (page: Page) => page.getByRole('button', { name: 'Go on without it…' })

describe('UI 5 a tab without a majority', { timeout: 60_000 }, () => {
  test('a lone tab shows the age of its copy and whom its edits wait for, without a notice or alert', async () => {
    const page = await openPage('state=alone')
    const copy = page
      .getByRole('main')
      .getByText(/^Your copy from yesterday\. Ben may have newer changes; open the list at/)
    await copy.waitFor()
    await expect.poll(() => copy.locator('bdi[translate=no]').textContent()).toBe('Ben')
    await page.getByRole('button', { name: 'Cluster: Only you right now' }).waitFor()
    await page.getByText('2 wait for Ben', { exact: true }).waitFor()
    expect(await page.locator('.notice').count()).toBe(0)
    expect(await page.getByRole('alert').textContent()).toBe('')
    await expect.poll(() => page.getByText('waits for Ben', { exact: true }).count()).toBe(2)
  })

  test('a tab with peers but no majority shows the waiting notice instead of the "Your copy" line', async () => {
    const page = await openPage('state=no-majority')
    await page.getByRole('status').filter({ hasText: 'Waiting for' }).waitFor()
    expect(await page.getByText('Your copy').count()).toBe(0)
  })
})

describe('UI 6 forcing a new cluster', { timeout: 60_000 }, () => {
  test('the cluster panel offers to force a new cluster by keyboard, and the confirmation defaults to Wait', async () => {
    const page = await openPage('state=alone')
    await page.keyboard.press('c')
    await page.getByText('Ben’s phone was last seen yesterday').waitFor()
    await ask(page).press('Enter')
    await question(page).getByText('Changes that only that phone has are merged when it is back').waitFor()
    const wait = question(page).getByRole('button', { name: 'Wait', exact: true }).and(page.locator(':focus'))
    await wait.waitFor()
    await page.keyboard.press('Enter')
    await question(page).waitFor({ state: 'detached' })
    expect(await actions(page)).toEqual([])
    await ask(page).press('Enter')
    await wait.waitFor()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect.poll(() => actions(page)).toEqual([{ do: 'force-cluster' }])
  })

  test.each([
    { width: 1280, height: 720 },
    { width: 360, height: 640 },
  ])('the cluster panel shows "Go on without it…" without scrolling at $width × $height', async (size) => {
    const page = await openPage('state=alone', size.width < 400)
    await page.setViewportSize(size)
    await page.keyboard.press('c')
    const { y, height } = (await ask(page).boundingBox())!
    expect(y + height).toBeLessThan(size.height)
  })

  test('the notice offers to force a new cluster and fits a phone', async () => {
    const page = await openPage('state=go-on', true)
    await ask(page).tap()
    await question(page).getByRole('button', { name: 'Go on', exact: true }).tap()
    await expect.poll(() => actions(page)).toEqual([{ do: 'force-cluster' }])
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  })

  test('the confirmation for forcing a new cluster closes when the missing device returns', async () => {
    const page = await openPage('state=go-on')
    await ask(page).click()
    await question(page).waitFor()
    await page.evaluate(() => window.fake.show(window.screens['device-back']!()))
    await question(page).waitFor({ state: 'detached' })
    await page.evaluate(() => window.fake.show(window.screens['go-on']!()))
    await ask(page).waitFor()
    expect(await question(page).count()).toBe(0)
  })
})

describe('UI 6 the lost device returns', { timeout: 60_000 }, () => {
  test('a notice says that the lost device is back and how many changes were merged', async () => {
    const page = await openPage('state=device-back')
    const notice = page.getByRole('status').filter({ hasText: 'Ben’s phone is back' })
    await notice.getByText('3 changes merged.').waitFor()
    await notice.getByRole('button', { name: 'Got it' }).click()
    await notice.waitFor({ state: 'detached' })
  })

  test('Review focuses the conflicting item, and "Use my version" applies the other text', async () => {
    const page = await openPage('state=met', true)
    await page.getByRole('button', { name: 'Review' }).tap()
    const row = page.locator('[data-item]', { hasText: 'This phone had “Oat milk, barista”' })
    await expect.poll(() => row.getByRole('checkbox').evaluate((box) => box === document.activeElement)).toBe(true)
    await row.getByRole('button', { name: 'Use my version' }).tap()
    await page.getByRole('checkbox', { name: 'Oat milk, barista', exact: true }).waitFor()
    await expect
      .poll(() => actions(page))
      .toEqual([{ do: 'dismiss-device-back' }, { do: 'use-conflicting', conflict: '1' }])
  })

  test('every kind of conflict has its own text, and dismissing it leaves the list unchanged', async () => {
    const page = await openPage('state=conflicts')
    const texts = [
      'had “Market”',
      'had it done',
      'had it in another position',
      'You had deleted it',
      'Somebody deleted “Lemons, two”',
    ]
    for (const text of texts) await page.getByText(text).waitFor()
    const before = await page.locator('[data-item] .text').allInnerTexts()
    for (let left = 6; left > 0; left--) {
      await expect.poll(() => page.getByRole('button', { name: /^(Keep this version|OK)$/ }).count()).toBe(left)
      await page
        .getByRole('button', { name: /^(Keep this version|OK)$/ })
        .first()
        .click()
    }
    await page.getByText('This phone had').waitFor({ state: 'detached' })
    expect(await page.locator('[data-item] .text').allInnerTexts()).toEqual(before)
  })

  test('a conflicting text is escaped and bidi-isolated', async () => {
    const page = await openPage('state=met')
    const had = '<b>חלב</b> \u2069“&amp;”'
    await page.evaluate((had) => {
      const screen = window.screens['met']!()
      if (screen.at !== 'list' || screen.view.recovery === null) throw new Error('no list')
      const conflict: ShownConflict = { id: '1', is: 'text', item: 'm.2', had }
      window.fake.show({
        ...screen,
        view: { ...screen.view, recovery: { ...screen.view.recovery, conflicts: [conflict] } },
      })
    }, had)
    await page.locator('bdi[translate=no]', { hasText: '<b>חלב</b> “&amp;”' }).waitFor()
  })
})

describe('UI 5 while you were away', { timeout: 60_000 }, () => {
  const line = 'Since yesterday: Ben added 3 and finished 2'
  const edges = (page: Page) => page.locator('.edge').count()

  test("after an absence, a summary line and row markers show others' changes, and disappear once seen", async () => {
    const page = await openPage('state=back&seen=86400000')
    await page.clock.install()
    await page.getByRole('button', { name: line }).waitFor()
    await expect.poll(() => edges(page)).toBe(5)
    const lantern = page.getByRole('checkbox', { name: 'Lantern', exact: true })
    expect(await page.locator(`[id="${await lantern.getAttribute('aria-describedby')}"]`).textContent()).toBe(
      'Ben added this',
    )
    await page.reload()
    await page.getByRole('button', { name: line }).waitFor()
    await page.clock.runFor(11_000)
    await expect.poll(() => edges(page)).toBe(0)
    await page.getByRole('button', { name: line }).waitFor({ state: 'detached' })
  })

  test('tapping the summary of changes scrolls to the next changed item that is off screen', async () => {
    const page = await openPage('state=back&seen=86400000', true)
    await page.setViewportSize({ width: 390, height: 500 })
    await page.getByRole('button', { name: line }).tap()
    await expect.poll(() => page.evaluate(() => window.scrollY)).toBeGreaterThan(0)
  })

  test('changed items are not marked after an absence of only 30 seconds', async () => {
    const page = await openPage('state=back&seen=30000')
    await page.getByRole('checkbox', { name: 'Lantern', exact: true }).waitFor()
    await frame(page)
    expect(await edges(page)).toBe(0)
  })
})
