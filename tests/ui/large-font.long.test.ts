/**
 * Twice the font size on a 360 px phone (WCAG 1.4.4 and 1.4.10): every control stays visible and usable, in every state
 * and sheet.
 */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const TEST_MS = 240_000

async function openWithLargeFont(locale?: string): Promise<Page> {
  const page = await openPage('state=list', true, locale)
  await page.setViewportSize({ width: 360, height: 740 })
  await page.evaluate(() => (document.documentElement.style.fontSize = '200%'))
  return page
}

/**
 * Finds elements that overflow the window sideways or are clipped, and fields too narrow for a word. Tables may scroll.
 */
const faults = (page: Page) =>
  page.evaluate(async () => {
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
    const { scrollWidth, clientWidth } = document.documentElement
    const seen = [
      ...document.querySelectorAll('a, button, input, textarea, h1, h2, h3, p, b, span, label, kbd'),
    ].filter(
      (element) =>
        element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
        element.closest('.hide, table, [aria-hidden=true], .join-indicator') === null,
    )
    const wrong = seen.filter((element) => {
      const { left, right, width } = element.getBoundingClientRect()
      const isOut = width > 1 && (left < -1 || right > clientWidth + 1)
      const isCut =
        element.matches('span, p') &&
        getComputedStyle(element).overflowY !== 'visible' &&
        element.scrollHeight > element.clientHeight + 1
      return (
        isOut ||
        isCut ||
        (element.matches('input:not([type=checkbox], [type=radio], [type=file]), textarea') && width < clientWidth / 4)
      )
    })
    const sheet = document.querySelector('dialog[open]')
    const isTitled =
      sheet === null || sheet.querySelector('h2')!.getBoundingClientRect().top >= sheet.getBoundingClientRect().top
    return [
      ...(scrollWidth > clientWidth ? [`the page: ${scrollWidth} px`] : []),
      ...(isTitled ? [] : ['no title']),
      ...wrong.map(({ outerHTML }) => outerHTML.slice(0, 120)),
    ]
  })

test.each(['en-US', 'de-DE', 'ar-EG'])(
  'every state fits a phone at twice the font size, with locale %s',
  { timeout: TEST_MS },
  async (locale) => {
    const page = await openWithLargeFont(locale)
    const wrong: Record<string, readonly string[]> = {}
    for (const state of await page.evaluate(() => Object.keys(window.screens))) {
      await page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
      const found = await faults(page)
      if (found.length > 0) wrong[state] = found
    }
    expect(wrong).toEqual({})
  },
)

test(
  'menus, sheets, the search and the editing bar fit a phone at twice the font size',
  { timeout: TEST_MS },
  async () => {
    const page = await openWithLargeFont()
    const wrong: Record<string, readonly string[]> = {}
    const check = async (at: string) => {
      const found = await faults(page)
      if (found.length > 0) wrong[at] = found
    }
    const sheets = { list: ['List menu', 'More', 'Settings'], front: ['Settings', 'Actions for Island weekend'] }
    let opened = 0
    for (const [state, menus] of Object.entries(sheets)) {
      for (const menu of menus) {
        const show = () => page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
        const open = async () => {
          await show()
          if (state === 'list') await page.getByRole('button', { name: 'List menu' }).click()
          if (menu !== 'List menu') {
            await page.getByRole(state === 'list' ? 'menuitem' : 'button', { name: menu }).click()
          }
          await check(menu)
          return page.locator('[role=menuitem]:not([aria-disabled=true])').allInnerTexts()
        }
        // More and Settings open a submenu, and Rename opens the list page.
        const opensSheet = (label: string): boolean =>
          (label.endsWith('…') || /Keyboard|Save/.test(label)) && !/^(?:More|Settings|Rename)/.test(label)
        for (const entry of (await open()).filter(opensSheet)) {
          await page.keyboard.press('Escape')
          await open()
          await page.getByRole('menuitem', { name: entry }).click()
          await page.getByRole('dialog').waitFor()
          opened++
          await check(entry)
          await page.keyboard.press('Escape')
        }
        await page.keyboard.press('Escape')
      }
    }
    expect(opened).toBeGreaterThan(8)
    await page.evaluate(() => window.fake.show(window.screens['list']!()))
    await page.route('**/addresses', (route) =>
      route.fulfill({ json: { addresses: ['https://anas-laptop.local:3443/'] } }),
    )
    await page.getByRole('button', { name: 'Share' }).click()
    const code = await page.getByRole('img', { name: 'QR code of the link' }).boundingBox()
    expect(code!.x + code!.width).toBeLessThan(360)
    await check('sharing')
    await page.keyboard.press('Escape')
    await page.keyboard.press('/')
    await check('search')
    await page.keyboard.press('Escape')
    await page.locator('[data-item] .text').first().click()
    await check('editing')
    expect(wrong).toEqual({})
  },
)

test('with a large browser font size, a notice does not cover rows and the add field stays at the bottom of the screen', async () => {
  const page = await openPage('state=go-on', true)
  await page.setViewportSize({ width: 360, height: 740 })
  const places = () =>
    page.evaluate(() => {
      const placeOf = (selector: string) => document.querySelector(selector)!.getBoundingClientRect()
      return {
        notice: placeOf('.notice').bottom,
        row: placeOf('[data-item]').top,
        box: placeOf('form:has([data-add])').bottom,
      }
    })
  expect((await places()).notice).toBeGreaterThan((await places()).row)
  const browser = await page.context().newCDPSession(page)
  await browser.send('Page.enable')
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
  await expect.poll(async () => (await places()).notice).toBeLessThan((await places()).row)
  expect((await places()).box).toBeCloseTo(740, 0)
})

test("with a large browser font size, a list's summary on the front page uses the full width", async () => {
  const page = await openPage('state=front', true)
  await page.setViewportSize({ width: 360, height: 740 })
  const browser = await page.context().newCDPSession(page)
  await browser.send('Page.enable')
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
  await expect.poll(() => page.evaluate(() => getComputedStyle(document.documentElement).fontSize)).toBe('32px')
  expect((await page.getByText('12 open, 1 not yet agreed').boundingBox())!.width).toBeGreaterThan(280)
})

test(
  'at twice the font size, the button that leaves out an import line stays beside that line',
  { timeout: TEST_MS },
  async () => {
    const page = await openWithLargeFont()
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Import' }).click()
    const sheet = page.getByRole('dialog', { name: 'Import' })
    await sheet.getByRole('textbox').fill('Bread\nButter')
    const line = sheet.getByRole('listitem').filter({ hasText: 'Bread' })
    await line.scrollIntoViewIfNeeded()
    const [textBox, button] = await line.evaluate((item) =>
      ['span', 'button'].map((part) => item.querySelector(part)!.getBoundingClientRect().toJSON()),
    )
    expect(button.left).toBeGreaterThanOrEqual(textBox.right)
  },
)
