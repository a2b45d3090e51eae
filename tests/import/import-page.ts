/** Imports files in a real browser. */
import { join } from 'node:path'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import type { Page } from 'playwright-core'
import { beforeAll } from 'vitest'
import { serveBarePage } from '../support/bare-page.ts'
import { launchChromium } from '../support/browser.ts'
import type { ImportOutcome } from './page/page.ts'

/** Opens one page for all tests of a file. */
export function importPage(): (name: string, content: string | Uint8Array) => Promise<ImportOutcome> {
  let page: Page
  beforeAll(async () => {
    const site = await serveBarePage(join(import.meta.dirname, 'page'), [svelte({ configFile: false })])
    const browser = await launchChromium()
    page = await browser.newPage()
    await page.goto(site.url)
    await page.waitForFunction(() => 'importFile' in window)
    return () => Promise.all([browser.close(), site.close()])
  })
  return (name, content) =>
    page.evaluate((file) => window.importFile(file.name, file.bytes), { name, bytes: [...Buffer.from(content)] })
}
