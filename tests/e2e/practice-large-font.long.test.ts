/** Practice on a phone at twice the font size (WCAG 1.4.4): each text fits on one screen with the Next button. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const PHONE = { width: 360, height: 740 }
/** Upper limit on presses of Next. */
const PRESSES = 30

test('on a phone at twice the font size, each practice text is readable without scrolling', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice/cut-in-two`)
    await page.setViewportSize(PHONE)
    const next = page.getByRole('button', { name: 'Next' })
    await next.waitFor()
    await page.evaluate(() => (document.documentElement.style.fontSize = '200%'))
    const [choice, masthead] = [
      await page.getByRole('group').first().boundingBox(),
      await page.getByRole('banner').boundingBox(),
    ]
    expect(choice!.y).toBeGreaterThanOrEqual(0)
    expect(choice!.y + choice!.height).toBeLessThanOrEqual(masthead!.height)
    const text = page.getByRole('region', { name: 'Scenario' }).getByRole('paragraph').first()
    for (let presses = 0; presses < PRESSES && (await next.isEnabled()); presses++) {
      const [read, button] = [await text.boundingBox(), await next.boundingBox()]
      expect(read!.y).toBeGreaterThan(0)
      expect(read!.y + read!.height, await text.innerText()).toBeLessThanOrEqual(button!.y)
      expect(button!.y + button!.height).toBeLessThanOrEqual(PHONE.height)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
      await next.click()
      await page.locator('[data-runs=no]').waitFor()
    }
  }))
