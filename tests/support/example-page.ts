/** Finds and checks the parts of a page in `examples`. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

export const button = (page: Page, name: string) => page.getByRole('button', { name })
export const reads = (page: Page, text: string) => page.getByRole('status').getByText(text).waitFor()
export const listed = (page: Page, name: string) =>
  page.getByRole('list', { name }).getByRole('listitem').allInnerTexts()

/** Checks the page with axe in both themes, at a phone's width, where nothing may stick out. */
export async function expectAccessible(page: Page): Promise<void> {
  await page.setViewportSize({ width: 320, height: 700 })
  await page.evaluate(AXE)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    const found =
      'axe.run({ preload: false }).then(({ violations }) => violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`))'
    expect(await page.evaluate(found)).toEqual([])
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320)
}
