/** Presence while two users edit the same item. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test("two users editing one item see each other's flag and caret, and the later edit is offered", () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    for (const text of ['Wine and cheese', 'Bread']) await ana.add(text)
    await scenario.agree()
    const write = async (tab: Tab, text: string, key: 'Home' | 'End', typed: string) => {
      await tab.row(text).getByText(text, { exact: true }).click()
      await tab.page.keyboard.press(key)
      await tab.page.keyboard.type(typed)
    }
    const carets = (tab: Tab, text: string) => tab.row(text).locator('[data-caret]')

    await write(ana, 'Wine and cheese', 'Home', 'Red ')
    await ben
      .row('Wine and cheese')
      .getByText(/ is editing$/)
      .waitFor()
    await expect.poll(() => carets(ben, 'Bread').count()).toBe(0)
    // Ana typed at the start. Ben does not see her text yet, so her caret must be at the start of the old text.
    const [caret, textElement] = [
      carets(ben, 'Wine and cheese'),
      ben.row('Wine and cheese').getByText('Wine and cheese', { exact: true }),
    ]
    await scenario.until('the caret is before the words', async () => {
      const [at, text] = [await caret.boundingBox(), await textElement.boundingBox()]
      return at !== null && text !== null && Math.abs(at.x - text.x) < 3
    })
    await write(ben, 'Wine and cheese', 'End', ' for six')
    const editingToo = (tab: Tab) => tab.row('Wine and cheese').getByText(/ is editing, too$/)
    await scenario.until('each sees that the other is there, too', async () => {
      // Presence expires after ten seconds without a key press.
      for (const key of ['ArrowLeft', 'ArrowRight']) for (const { page } of [ana, ben]) await page.keyboard.press(key)
      return (await editingToo(ana).isVisible()) && (await editingToo(ben).isVisible())
    })

    await ana.page.keyboard.press('Escape')
    await scenario.until('the caret of Ana is gone', async () => (await caret.count()) === 0)
    await ben.page.getByRole('textbox', { name: 'Edit Red Wine and cheese' }).press('Escape')
    await ben.row('Red Wine and cheese').getByText('Yours: “Wine and cheese for six”').waitFor()
    expect(await scenario.agree()).toEqual(['Red Wine and cheese', 'Bread'])

    await write(ben, 'Bread', 'End', ', two')
    await carets(ana, 'Bread').waitFor()
    await ben.close()
    await scenario.until(
      'the caret of Ben went with his tab',
      async () => (await ana.page.locator('[data-caret]').count()) === 0,
    )
  }))
