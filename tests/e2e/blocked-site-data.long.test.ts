/** A browser that blocks site data: Web Locks and IndexedDB exist, but reject every request. */
import { mkdir, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

test('with site data blocked, a share link opens as a guest, and creating a list explains that nothing can be stored', async () => {
  const profile = await mkdtemp(join(tmpdir(), 'flotilla-blocked-'))
  await mkdir(join(profile, 'Default'))
  const blocked = { profile: { default_content_setting_values: { cookies: 2 } } }
  await writeFile(join(profile, 'Default', 'Preferences'), JSON.stringify(blocked))
  const site = await serveSite()
  const machine = await startChromium({ profile, whole: true })
  try {
    const page = await machine.context.newPage()
    await page.goto(`${site.url}#AAECAwQFBgcICQoLDA0ODw`)
    expect(await page.evaluate(() => navigator.locks.request('any', () => 'granted').catch(() => 'refused'))).toBe(
      'refused',
    )
    await page.getByRole('heading', { name: 'Nobody with this list is here right now' }).waitFor()
    await page.goto(site.url)
    await page.getByRole('textbox', { name: 'Name a new list' }).fill('Trip')
    await page.keyboard.press('Enter')
    await page.getByText('This browser does not let the page store anything').waitFor()
  } finally {
    await machine.discard()
    await site.close()
  }
})
