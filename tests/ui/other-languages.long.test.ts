/** The page in the browser's language, and in a language that the user chooses. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { LANGUAGES } from '../../client/i18n/language.svelte.ts'
import type { ListScreen } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const langAndDir = (page: Page) => page.evaluate(() => [document.documentElement.lang, document.documentElement.dir])
const horizontalOverflow = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)
/** These are the same in every language. */
const NAMES = new Set(['Flotilla', 'Raft', 'Wi', 'Fi', 'VPN', 'WebRTC', 'https'])

/** The Latin-script words in the page's own texts and labels, leaving out key names, links and user-written text. */
const latin = (page: Page) =>
  page.evaluate(() => {
    const texts: (string | null)[] = []
    for (const element of document.querySelectorAll('body *')) {
      if (element.closest('[translate=no], bdi, kbd, code, script') !== null) continue
      for (const node of element.childNodes) if (node instanceof Text) texts.push(node.data)
      for (const name of ['aria-label', 'title', 'placeholder']) texts.push(element.getAttribute(name))
    }
    return texts.flatMap((text) => text?.replaceAll(/\u2068[^\u2069]*\u2069/g, '').match(/[A-Za-z]{2,}/g) ?? [])
  })
const rows = (page: Page) => page.getByRole('listitem').getByRole('checkbox')

describe('UI 6 other languages', { timeout: 60_000 }, () => {
  test('a German browser gets a German page, in which an item can be added, edited, ticked and deleted', async () => {
    const page = await openPage('state=list', false, 'de-AT')
    expect(await langAndDir(page)).toEqual(['de', 'ltr'])
    await page.getByRole('combobox', { name: 'Eintrag hinzufügen' }).fill('Brot')
    await page.keyboard.press('Enter')
    await page.getByRole('checkbox', { name: 'Brot' }).press('Enter')
    await page.getByRole('textbox', { name: 'Brot bearbeiten' }).fill('Schwarzbrot')
    await page.keyboard.press('Escape')
    await page.getByRole('checkbox', { name: 'Schwarzbrot' }).press('Space')
    await page.getByText('13 Einträge').waitFor()
    await page.getByRole('button', { name: 'Menü der Liste' }).click()
    await page.getByRole('menuitem', { name: 'Rückgängig' }).getByText('Strg Z').waitFor()
    await page.keyboard.press('Escape')
    await page.getByText('5 erledigt').first().waitFor()
    await page.getByRole('checkbox', { name: 'Schwarzbrot' }).press('Delete')
    await page.getByText('„Schwarzbrot“ gelöscht').first().waitFor()
    await page.getByRole('button', { name: 'Rückgängig' }).click()
    await page.getByRole('checkbox', { name: 'Schwarzbrot' }).waitFor()
  })

  test('in Arabic the page is mirrored and fits a phone, arrow keys follow the direction, and items can be edited', async () => {
    const page = await openPage('state=list', true, 'ar')
    expect(await langAndDir(page)).toEqual(['ar', 'rtl'])
    expect(await horizontalOverflow(page)).toBe(0)
    const [box, text] = await Promise.all(
      ['.check', '.text'].map((part) => page.locator(`[data-item] ${part}`).first().boundingBox()),
    )
    expect(box!.x).toBeGreaterThan(text!.x)
    // The arrow in reading direction opens the menu, and the opposite arrow closes it.
    await rows(page).first().press('ArrowLeft')
    await page.getByRole('menuitem', { name: 'تعديل' }).press('ArrowRight')
    await expect.poll(() => page.getByRole('menu').count()).toBe(0)
    await rows(page).first().press('Enter')
    await page.keyboard.type('خبز و')
    await page.keyboard.press('Escape')
    await page.getByRole('checkbox', { name: 'خبز و' }).waitFor()
    expect(await horizontalOverflow(page)).toBe(0)
  })

  test('a chosen language applies at once, keeps half-typed text, and persists across a reload', async () => {
    const page = await openPage('state=list')
    await page.getByRole('combobox', { name: 'Add an item' }).fill('half a thou')
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Settings' }).click()
    await page.getByRole('menuitem', { name: 'Language' }).click()
    await expect.poll(() => page.getByRole('radio', { name: 'Browser default' }).isChecked()).toBe(true)
    await page.getByRole('radio', { name: 'Français' }).check()
    await page.getByRole('heading', { name: 'Langue' }).waitFor()
    await page.keyboard.press('Escape')
    await expect.poll(() => page.getByRole('combobox', { name: 'Ajouter un élément' }).inputValue()).toBe('half a thou')
    expect(await langAndDir(page)).toEqual(['fr', 'ltr'])
    await page.reload()
    await page.getByRole('button', { name: 'Partager' }).waitFor()
  })

  test.each(Object.keys(LANGUAGES))(
    "on a phone in language %s, the line under the title fits and the waiting screen's button keeps its margins",
    async (code) => {
      const page = await openPage('state=out-of-step', true, code)
      await page.setViewportSize({ width: 360, height: 740 })
      const two = [
        { id: 'max', name: 'Maximiliane' },
        { id: 'con', name: 'Konstantinos' },
      ]
      await page.evaluate((two) => {
        const screen = window.screens['out-of-step']!() as ListScreen
        const missed = two.map((one) => ({ ...screen.view.missed[0]!, ...one }))
        window.fake.show({
          ...screen,
          view: { ...screen.view, missed, elsewhere: { others: missed, onlyHere: false } },
        })
      }, two)
      const line = page.locator('.since').filter({ hasText: 'Konstantinos' })
      await line.waitFor()
      expect((await line.boundingBox())!.height).toBeLessThanOrEqual(40)
      await page.evaluate(() => window.fake.show(window.screens['waiting']!()))
      const button = page.locator('.wait button')
      await button.waitFor()
      const { x, width } = (await button.boundingBox())!
      expect([x, 360 - x - width].every((gap) => gap >= 16)).toBe(true)
    },
  )

  test('in Arabic, no state of the page shows English words', async () => {
    const page = await openPage('state=list', false, 'ar')
    const found = new Map<string, string>()
    const check = async (where: string): Promise<void> => {
      for (const word of await latin(page)) if (!NAMES.has(word)) found.set(word, where)
    }
    for (const state of await page.evaluate(() => Object.keys(window.screens))) {
      await page.evaluate((state) => {
        window.fake.show(window.screens[state]!())
        return new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))
      }, state)
      await check(state)
    }
    await page.evaluate(() => window.fake.show(window.screens['list']!()))
    for (const key of ['m', 's', '?']) {
      await rows(page).first().press(key)
      const opened = page.getByRole(key === 'm' ? 'menu' : 'dialog')
      await opened.waitFor()
      await check(key)
      await page.keyboard.press('Escape')
      await opened.waitFor({ state: 'detached' })
    }
    expect(Object.fromEntries(found)).toEqual({})
  })
})

test.each(['de-DE@euro', 'de_DE.UTF-8'])(
  'a browser with the malformed language tag %s gets the list in German',
  async (tag) => {
    const page = await openPage('state=list')
    await page.addInitScript((tag) => Object.defineProperty(navigator, 'languages', { value: [tag] }), tag)
    await page.reload()
    await page.getByText('12 Einträge').waitFor()
    expect(await langAndDir(page)).toEqual(['de', 'ltr'])
  },
)
