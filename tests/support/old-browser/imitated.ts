/** Imitates the oldest supported browsers: a current Chromium without the newer features. */
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startChromium } from '../browser.ts'
import { WIDE_WINDOW, type Driver, type DriverOptions } from './driver.ts'
import { PAGE_PRELUDE, WORKER_PRELUDE } from './newer-features.ts'

export async function startImitatedBrowser({ downloads, onError }: DriverOptions): Promise<Driver> {
  const machine = await startChromium({ storesPage: true })
  await machine.context.addInitScript(PAGE_PRELUDE)
  const page = await machine.context.newPage()
  await page.setViewportSize(WIDE_WINDOW)
  page.on('pageerror', (error) => onError(error.stack ?? String(error)))
  page.on('download', (download) => void download.saveAs(join(downloads, download.suggestedFilename())))
  const find = (xpath: string) => page.locator(`xpath=${xpath}`).first()
  return {
    evaluate: (work, argument) => page.evaluate(work as never, argument),
    screenshot: (options) => page.screenshot(options),
    async open(url) {
      await page.goto(url)
    },
    click: (xpath) => find(xpath).click(),
    clickAt: ({ x, y }) => page.mouse.click(x, y),
    type: (text) => page.keyboard.insertText(text),
    press: (key) => page.keyboard.press(key),
    upload: (xpath, file) => find(xpath).setInputFiles(file),
    resize: (size) => page.setViewportSize(size),
    close: () => machine.discard(),
  }
}

/** Copies a build, and makes its workers remove the newer features too. Playwright's init scripts reach only pages. */
export function copyWithOldWorkers(dist: string, copy: string): void {
  cpSync(dist, copy, { recursive: true })
  const files = readdirSync(copy, { recursive: true, encoding: 'utf8' })
  for (const worker of files.filter((file) => /\bworker(?:-[\w-]+)?\.js$/.test(file))) {
    const path = join(copy, worker)
    writeFileSync(path, WORKER_PRELUDE + readFileSync(path, 'utf8'))
    rmSync(`${path}.br`, { force: true })
  }
}
