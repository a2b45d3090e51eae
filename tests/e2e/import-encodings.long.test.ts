/** The encoding detector is downloaded only for a file that needs it. tests/import has the variants of encodings. */
import { afterAll, expect, test } from 'vitest'
import { dropOrPasteAll } from '../support/drop-or-paste.ts'
import { SERVER_DOWN_ERRORS, offlineEnvironment } from '../support/offline-environment.ts'
import { builtPage } from '../support/site.ts'

const { environment, serve } = offlineEnvironment()
afterAll(() => environment.close())

const UTF8 = Buffer.from('牛乳\nパン')
const SHIFT_JIS = Buffer.from('8b8d93fb0a83708393', 'hex')

test('UTF-8 imports offline without the detector, and a legacy file loads and caches it, names its encoding and can be read in another', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const tab = await scenario.createList('A', 'A1', 'Trip')
    const { page } = tab
    const sheet = page.getByRole('dialog', { name: 'Import' })
    const encoding = sheet.getByRole('combobox', { name: 'Encoding' })
    const lines = () => sheet.locator('[aria-label=Preview] > li > span').allTextContents()
    const drop = async (bytes: Uint8Array): Promise<void> => {
      await page.keyboard.press('Escape')
      await sheet.waitFor({ state: 'detached' })
      await dropOrPasteAll(page, 'drop', '', { 'list.txt': [...bytes] })
    }
    const isCached = () =>
      page.evaluate(async () => {
        const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()))
        return requests.flat().some(({ url }) => url.includes('jschardet'))
      })
    const wasRequested = () =>
      page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('jschardet')))

    // The page would register the worker itself, but only after some seconds.
    await page.evaluate(() => void navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' }))
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
    await serve(null)
    await drop(UTF8)
    await expect.poll(lines).toEqual(['牛乳', 'パン'])
    expect([await wasRequested(), await isCached(), await encoding.count()]).toEqual([false, false, 0])
    await drop(SHIFT_JIS)
    await sheet.getByRole('alert').getByText('encoding cannot be detected').waitFor()

    await serve(await builtPage())
    await page.reload()
    await page.getByRole('button', { name: 'List menu' }).waitFor()
    await drop(SHIFT_JIS)
    await expect.poll(lines).toEqual(['牛乳', 'パン'])
    expect(await encoding.locator('option:checked').textContent()).toBe('Japanese (Shift JIS)')
    expect(await wasRequested()).toBe(true)
    await expect.poll(isCached).toBe(true)
    await encoding.selectOption({ label: 'Cyrillic (Windows-1251)' })
    await expect.poll(lines).toEqual(['‹Ќ“ы', 'ѓpѓ“'])
    await encoding.selectOption({ label: 'Japanese (Shift JIS)' })
    await expect.poll(lines).toEqual(['牛乳', 'パン'])
  }))
