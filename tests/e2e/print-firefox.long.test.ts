/**
 * Firefox's print dialog puts the secret into the header, whatever the page does on `beforeprint`. Printing without the
 * dialog does not, so this test requires that there is no header at all.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'puppeteer-core'
import { expect, onTestFinished, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { findProgram } from '../support/programs.ts'
import { serveSite } from '../support/site.ts'

const pdfToText = findProgram('pdftotext')
const PRINTER = 'print.printer_Mozilla_Save_to_PDF'

async function openList(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await page.locator('input').fill('Picnic')
  await page.keyboard.press('Enter')
  await page.waitForSelector('[aria-label="Add an item"]')
  await page.evaluate(() => window.flotilla.add('Bread'))
  await page.waitForSelector('[data-item]')
}

async function openRoom(page: Page, url: string): Promise<void> {
  await page.goto(`${url}examples/index.html`)
  await page.evaluate(`import('/flotilla/room.js')
    .then(({ openRoom }) => openRoom({ start: {}, commands: {} }))
    .then(() => void (document.body.innerHTML = '<main>Bread</main>'))`)
}

test.skipIf(findFirefox() === null || pdfToText === null).each([
  ['list', openList],
  ['room', openRoom],
])('K68d: Firefox prints a %s without the header that has its address', async (_, open) => {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-print-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'list.pdf')
  const site = await serveSite()
  onTestFinished(() => site.close())
  const firefox = await startFirefox({
    'print.always_print_silent': true,
    print_printer: 'Mozilla Save to PDF',
    [`${PRINTER}.print_to_file`]: true,
    [`${PRINTER}.print_to_filename`]: file,
  })
  onTestFinished(() => firefox.close())

  const page = await firefox.newPage()
  await open(page, site.url)
  await page.evaluate(() => void setTimeout(() => print()))

  const printed = () => spawnSync(pdfToText!, [file, '-'], { encoding: 'utf8' }).stdout
  await expect.poll(printed).toContain('Bread')
  // The footer shows that the default header and footer are switched on.
  expect(printed()).toContain('1 of 1')
  expect(printed()).not.toContain(new URL(site.url).host)
})
