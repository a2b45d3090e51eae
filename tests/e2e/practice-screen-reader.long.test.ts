/** Screen reader behaviour of practice. The requirements come from testing with Orca in Firefox. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const next = (page: Page): Promise<void> => page.getByRole('button', { name: 'Next' }).click()

test('animating messages in practice changes no accessible text or label more than a few times', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice`)
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.getByText('All start as followers').waitFor()
    // The focus must be on the element that directly contains the text. For an enclosing paragraph, Orca reads only
    // "blank".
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
      }).observe(document.body, {
        subtree: true,
        characterData: true,
        attributeFilter: ['aria-valuetext', 'aria-label'],
      })
    })
    await next(page)
    await next(page)
    await page.getByText('Ana’s timer expired first.').waitFor()
    const most = await page.evaluate(() =>
      Math.max(0, ...(window as unknown as { changes: Map<Node, number> }).changes.values()),
    )
    expect(most).toBeLessThan(5)
  }))

test('a practice sentence that quotes an item is rendered as a new element, so that screen readers read all of it', () =>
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
