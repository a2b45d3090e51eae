/** The Arabic page in Firefox. */
import { expect, onTestFinished, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

test.skipIf(findFirefox() === null)('Firefox paints the Arabic placeholder of the add box', async () => {
  const site = await serveSite()
  onTestFinished(() => site.close())
  const firefox = await startFirefox({ 'intl.accept_languages': 'ar', 'ui.prefersReducedMotion': 1 })
  onTestFinished(() => firefox.close())
  const page = await firefox.newPage()
  await page.goto(site.url)
  await page.locator('input').fill('رحلة')
  await page.keyboard.press('Enter')
  const box = (await page.waitForSelector('.add textarea[placeholder="إضافة عنصر"]'))!

  // Only the placeholder can differ between the two pictures.
  await box.evaluate((field) => (field.style.cssText = 'caret-color: transparent; background: white'))
  const withPlaceholder = await box.screenshot({ encoding: 'base64' })
  await box.evaluate((field) => field.style.setProperty('--ink-3', 'transparent'))
  expect(await box.screenshot({ encoding: 'base64' })).not.toBe(withPlaceholder)
})
