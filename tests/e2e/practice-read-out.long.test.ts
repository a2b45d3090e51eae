/** What screen readers depend on in practice. Orca with Firefox showed what goes wrong otherwise. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const next = (page: Page): Promise<void> => page.getByRole('button', { name: 'Next' }).click()

test('while messages move, only sentences and roles change for screen readers', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice`)
    await page.getByText('In the beginning all are followers').waitFor()
    // The focus is on the element that has this text itself. Of a paragraph around it, only "blank" would be read.
    expect(await page.evaluate(() => document.activeElement?.firstChild?.nodeValue)).toMatch(/^Each boat is a tab/)
    // Counts the changes of every text and name that is in the accessibility tree.
    await page.evaluate(() => {
      const changes = new Map<Node, number>()
      Object.assign(window, { changes })
      new MutationObserver((records) => {
        for (const { target } of records) {
          const element = target instanceof Element ? target : target.parentElement
          if (element?.closest('[aria-hidden="true"]') === null) changes.set(target, (changes.get(target) ?? 0) + 1)
        }
      }).observe(document.body, { subtree: true, characterData: true, attributeFilter: ['aria-valuetext', 'aria-label'] })
    })
    await next(page)
    await next(page)
    await page.getByText('Ana’s timer expired first.').waitFor()
    const most = await page.evaluate(() => Math.max(0, ...(window as unknown as { changes: Map<Node, number> }).changes.values()))
    expect(most).toBeLessThan(5)
  }))

test('a sentence with a typed text is a new element, so that it is read as a whole', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice/one-edit`)
    const now = page.getByRole('status', { name: 'Now' })
    await page.getByRole('button', { name: 'Add “Rope”' }).click()
    await now.getByText('“Rope”').waitFor()
    const before = await now.locator(':scope > * > *').elementHandle()
    const text = await now.innerText()
    await next(page)
    await expect.poll(() => now.innerText()).not.toBe(text)
    expect(await before?.evaluate((element) => element.isConnected)).toBe(false)
  }))
