/** A device is gone. A person who is left alone goes on, decides to go on without it, and sees what both changed once it is back. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { ShownConflict } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const actions = (page: Page) => page.evaluate(() => window.fake.actions.filter(({ do: what }) => what !== 'panel'))
const question = (page: Page) => page.getByRole('dialog', { name: 'Go on without Ben’s phone?' })
const ask = (page: Page) => page.getByRole('button', { name: 'Go on without it…' })

describe('UI 5 on its own with its copy', { timeout: 60_000 }, () => {
  test('a tab says calmly whose copy this is and which person edits wait for, with no notice', async () => {
    const page = await openPage('state=alone')
    const copy = page.getByRole('main').getByText(/^Your copy of yesterday\. Ben may have newer changes; open the list at/)
    await copy.waitFor()
    expect(await copy.locator('bdi[translate=no]').textContent()).toBe('Ben')
    await page.getByRole('button', { name: 'Cluster: Only you right now' }).waitFor()
    await page.getByText('2 wait for Ben', { exact: true }).waitFor()
    expect(await page.locator('.notice').count()).toBe(0)
    expect(await page.getByRole('alert').textContent()).toBe('')
    expect(await page.getByText('waits for Ben', { exact: true }).count()).toBe(2)
  })

  test('others are in touch, but too few: the notice says so', async () => {
    const page = await openPage('state=no-majority')
    await page.getByRole('status').filter({ hasText: 'Waiting for' }).waitFor()
    expect(await page.getByText('Your copy').count()).toBe(0)
  })
})

describe('UI 6 going on without a device', { timeout: 60_000 }, () => {
  test('the cluster panel offers it at once, by keyboard alone, and waiting is the answer at hand', async () => {
    const page = await openPage('state=alone')
    await page.keyboard.press('c')
    await page.getByText('Ben’s phone was last here yesterday').waitFor()
    await ask(page).press('Enter')
    await question(page).getByText('What only that phone has comes in once it is back').waitFor()
    const wait = question(page).getByRole('button', { name: 'Wait', exact: true }).and(page.locator(':focus'))
    await wait.waitFor()
    await page.keyboard.press('Enter')
    await question(page).waitFor({ state: 'detached' })
    expect(await actions(page)).toEqual([])
    await ask(page).press('Enter')
    await wait.waitFor()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect.poll(() => actions(page)).toEqual([{ do: 'go-on' }])
  })

  test.each(['go-on', 'newcomer'])('state %s: the notice offers it, and a phone has room for it', async (state) => {
    const page = await openPage(`state=${state}`, true)
    await ask(page).tap()
    await question(page).getByRole('button', { name: 'Go on', exact: true }).tap()
    await expect.poll(() => actions(page)).toEqual([{ do: 'go-on' }])
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  })

  test('the question goes when the device is back before it is answered', async () => {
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

describe('UI 6 met again', { timeout: 60_000 }, () => {
  test('the person who went on reads that the device is back', async () => {
    const page = await openPage('state=device-back')
    const notice = page.getByRole('status').filter({ hasText: 'Ben’s phone is back' })
    await notice.getByText('3 changes came in.').waitFor()
    await notice.getByRole('button', { name: 'Got it' }).click()
    await notice.waitFor({ state: 'detached' })
  })

  test('Look leads to what both changed, and one press decides', async () => {
    const page = await openPage('state=met', true)
    await page.getByRole('button', { name: 'Look' }).tap()
    const row = page.locator('[data-item]', { hasText: 'This phone had “Oat milk, barista”' })
    await expect.poll(() => row.getByRole('checkbox').evaluate((box) => box === document.activeElement)).toBe(true)
    await row.getByRole('button', { name: 'Use that' }).tap()
    await page.getByRole('checkbox', { name: 'Oat milk, barista', exact: true }).waitFor()
    expect(await actions(page)).toEqual([{ do: 'seen-back' }, { do: 'use-that', conflict: '1' }])
  })

  test('every kind of conflict has its words, and Fine leaves the list as it is', async () => {
    const page = await openPage('state=conflicts')
    const words = ['had “Market”', 'had it done', 'had it elsewhere', 'You had deleted it', 'Somebody deleted “Lemons, two”']
    for (const said of words) await page.getByText(said).waitFor()
    const before = await page.locator('[data-item] .text').allInnerTexts()
    for (let left = 6; left > 0; left--) {
      await expect.poll(() => page.getByRole('button', { name: 'Fine' }).count()).toBe(left)
      await page.getByRole('button', { name: 'Fine' }).first().click()
    }
    await page.getByText('This phone had').waitFor({ state: 'detached' })
    expect(await page.locator('[data-item] .text').allInnerTexts()).toEqual(before)
  })

  test('people’s words stay text, in their own direction', async () => {
    const page = await openPage('state=met')
    const had = '<b>חלב</b> \u2069“&amp;”'
    await page.evaluate((had) => {
      const screen = window.screens['met']!()
      if (screen.at !== 'list' || screen.view.goingOn === null) throw new Error('no list')
      const conflict: ShownConflict = { id: '1', is: 'text', item: 'm.2', had }
      window.fake.show({ ...screen, view: { ...screen.view, goingOn: { ...screen.view.goingOn, conflicts: [conflict] } } })
    }, had)
    await page.locator('bdi[translate=no]', { hasText: '<b>חלב</b> “&amp;”' }).waitFor()
  })
})

describe('UI 5 while you were away', { timeout: 60_000 }, () => {
  const line = 'Since yesterday: Ben added 3 and finished 2'
  const edges = (page: Page) => page.locator('.edge').count()

  test('a line sums up what others did, their items have an edge, and both go once they were in sight', async () => {
    const page = await openPage('state=back&seen=86400000')
    await page.clock.install()
    await page.getByRole('button', { name: line }).waitFor()
    expect(await edges(page)).toBe(5)
    const lantern = page.getByRole('checkbox', { name: 'Lantern', exact: true })
    expect(await page.locator(`[id="${await lantern.getAttribute('aria-describedby')}"]`).textContent()).toBe('Ben added this')
    await page.reload()
    await page.getByRole('button', { name: line }).waitFor()
    await page.clock.runFor(11_000)
    await expect.poll(() => edges(page)).toBe(0)
    await page.getByRole('button', { name: line }).waitFor({ state: 'detached' })
  })

  test('the line leads to the next edge out of sight', async () => {
    const page = await openPage('state=back&seen=86400000', true)
    await page.setViewportSize({ width: 390, height: 500 })
    await page.getByRole('button', { name: line }).tap()
    await expect.poll(() => page.evaluate(() => window.scrollY)).toBeGreaterThan(0)
  })

  test('a person who looked away only for a moment sees none', async () => {
    const page = await openPage('state=back&seen=30000')
    await page.getByRole('checkbox', { name: 'Lantern', exact: true }).waitFor()
    expect(await edges(page)).toBe(0)
  })
})
