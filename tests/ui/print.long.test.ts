/** A printed list has dark text on white, whatever the theme and whatever menu or panel is open. */
import { expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test.each(['light', 'dark'])(
  'the list name and all items print in dark text with the %s theme',
  { timeout: 60_000 },
  async (theme) => {
    const page = await openPage('state=list')
    await page.evaluate((theme) => (document.documentElement.dataset['theme'] = theme), theme)
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' })
    // A4 is narrower than the width at which the cluster panel fits beside the list.
    await page.setViewportSize({ width: 794, height: 1_123 })
    const wrong: Record<string, unknown> = {}
    for (const state of ['list', 'taken', 'alone', 'cluster', 'who', 'copying', 'front']) {
      const found = await page.evaluate(async (state) => {
        window.fake.show(window.screens[state]!())
        await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
        const texts = [...document.querySelectorAll('h1, [data-item] .text > span, .held, li .name')].filter((text) =>
          text.checkVisibility(),
        )
        const pale = texts.filter((text) => {
          const [red = 0, green = 0, blue = 0] = getComputedStyle(text).color.match(/\d+/g)!.map(Number)
          return red + green + blue > 3 * 128
        })
        return { texts: texts.length, pale: pale.map(({ outerHTML }) => outerHTML.slice(0, 80)) }
      }, state)
      if (found.texts < 3 || found.pale.length > 0) wrong[state] = found
    }
    expect(wrong).toEqual({})
  },
)

test("an item's text is printed beside its checkbox, even on narrow paper", { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  await page.emulateMedia({ media: 'print' })
  for (const width of [794, 559, 390]) {
    await page.setViewportSize({ width, height: 794 })
    const [box, textBox] = [
      await page.locator('.check i').first().boundingBox(),
      await page.locator('.text > span').first().boundingBox(),
    ]
    expect(box!.x + box!.width, `${width} px`).toBeLessThan(textBox!.x)
  }
})

test('an open menu or sheet is not printed', { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  const isPrinted = async (role: 'menu' | 'dialog'): Promise<boolean> => {
    const open = await page.getByRole(role).elementHandle()
    await page.emulateMedia({ media: 'print' })
    const isVisible = await open.isVisible()
    await page.emulateMedia({ media: 'screen' })
    return isVisible
  }
  await page.keyboard.press('?')
  expect(await isPrinted('dialog')).toBe(false)
  await page.getByRole('button', { name: 'Close' }).click()
  await dropOrPaste(page, 'drop', 'Kite', 'Trip.txt')
  await page.getByRole('list', { name: 'Preview' }).waitFor()
  expect(await isPrinted('dialog')).toBe(false)
  await page.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('button', { name: 'List menu' }).click()
  expect(await isPrinted('menu')).toBe(false)
})

test('with the Share sheet open, the QR code is printed instead of the list', { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  await page.route('**/addresses', (route) =>
    route.fulfill({ json: { addresses: ['https://anas-laptop.local:3443/'] } }),
  )
  await page.getByRole('button', { name: 'Share' }).click()
  const code = page.getByRole('img', { name: 'QR code of the link' })
  await code.waitFor()
  await page.emulateMedia({ media: 'print' })
  expect([await code.isVisible(), await page.locator('[data-item]').first().isVisible()]).toEqual([true, false])
})
