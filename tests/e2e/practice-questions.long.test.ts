/** Questions and links to steps in practice. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('a link opens a step of practice, its question is answered by keyboard, and the address follows without new history entries', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice/leader-gone/4`)
    // With animation, an answer plays on to its outcome instead of jumping there.
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    const guide = page.getByRole('region', { name: 'Scenario' })
    const historyLength = (): Promise<number> => page.evaluate(() => history.length)
    await guide.getByText('4 of 5').waitFor()
    await page.getByRole('button', { name: 'Ana, Gone' }).waitFor()
    const entries = await historyLength()
    const answers = guide.getByRole('group', { name: 'What will Ana do then?' })
    await expect.poll(() => answers.getByRole('button').allInnerTexts()).toEqual(['Lead again', 'Campaign', 'Follow'])
    // The first Tab reaches the step's own button.
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
    await guide.getByRole('status').getByText('Not quite. The answer: Follow.').waitFor()
    await expect.poll(() => page.locator(':focus').innerText()).toMatch(/^Ana is now a follower/)
    await page.waitForURL(/#practice\/leader-gone\/5$/)
    await page.keyboard.press('Home')
    await page.waitForURL(/#practice\/leader-gone$/)
    expect(await historyLength()).toBe(entries)

    await page.evaluate(() => (location.hash = 'practice/leader-gone/4'))
    await guide.getByText('4 of 5').waitFor()
    await page.evaluate(() => (location.hash = 'practice/one-edit/99'))
    await guide.getByText('Now it is on every list.').waitFor()
    await page.waitForURL(/#practice\/one-edit\/5$/)
    await page.goBack()
    await answers.waitFor()
  }))
