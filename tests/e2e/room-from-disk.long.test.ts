/** The turn-based game of docs/rooms.md, opened from disk in Chromium beside a server on the same computer. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { block, OTHER_ORIGIN } from '../package/manual.ts'
import { startChromium } from '../support/browser.ts'
import { serveKeeper } from '../support/site.ts'

async function openFromDisk(settings: Record<string, string>, args: string[] = []) {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-from-disk-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const server = await serveKeeper(settings)
  onTestFinished(() => server.close())
  const file = join(folder, 'words.html')
  writeFileSync(file, block('words.html').replace(OTHER_ORIGIN, server.url))
  const browser = await startChromium({ args })
  onTestFinished(() => browser.discard())
  const page = await browser.context.newPage()
  const warnings: string[] = []
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()))
  await page.goto(pathToFileURL(file).href)
  return { status: () => page.locator('output').textContent(), warnings }
}

// With this switch, Chromium sends `file://` in place of `null`.
const FILE_ORIGIN = ['--allow-file-access-from-files']

test('K51b: by default a server keeps the room of a page on its own disk whose browser sends file://', async () => {
  const { status } = await openFromDisk({}, FILE_ORIGIN)
  await expect.poll(status).toBe('Your turn')
})

test('K51b: by default Chromium sends null for a page on disk, so its room is not kept, and the warning names the origin', async () => {
  const { status, warnings } = await openFromDisk({})
  await expect.poll(status).toMatch(/^Not kept/)
  await expect.poll(() => warnings.join()).toContain("KEEP_ROOMS does not name this page's origin, file://")
})

test('K51a: with KEEP_ROOMS=file:// a server keeps the room of a page that Chromium has opened from disk', async () => {
  const { status } = await openFromDisk({ KEEP_ROOMS: 'file://' })
  await expect.poll(status).toBe('Your turn')
})
