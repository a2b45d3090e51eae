/** What the page says of the others: true, and where one sees it. */
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Whoever has just opened a link is asked. */
async function callMe({ page }: Tab, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Use my name…' }).click()
  await page.getByRole('textbox', { name: 'Your name' }).fill(name)
  await page.getByRole('button', { name: 'Call me this' }).click()
}

const codesOf = ({ page }: Tab) => page.getByRole('complementary', { name: 'Cluster' }).locator('code').allInnerTexts()

/** What the front page says before it forgets a list. */
async function forgetting({ page }: Tab, list: string): Promise<string> {
  await page.getByRole('button', { name: `Actions for ${list}` }).click()
  await page.getByRole('menuitem', { name: 'Forget…' }).click()
  return page.getByRole('dialog', { name: `Forget “${list}”?` }).innerText()
}

describe('people', () => {
  test('news name who did it', () =>
    environment.play(async (scenario) => {
      const [ana, ben] = await scenario.cluster(['A', 'B'], 'Garden work')
      const told = ben!.slip(/You are on the list.*To the others you are \w+\./s)
      await told.waitFor()
      await callMe(ben!, 'Ben')
      await told.waitFor({ state: 'detached' })
      await ben!.add('Rope')
      await ana!.page.getByRole('status').getByText('Ben added Rope.').waitFor({ state: 'attached' })

      // Every tab calls a tab by the same code, and goes on to when it is lost.
      for (const tab of [ana!, ben!]) await tab.cluster.click()
      let codes: readonly string[] = []
      await scenario.until('both panels have the same two codes', async () => {
        codes = (await codesOf(ana!)).toSorted()
        return codes.length === 2 && (await codesOf(ben!)).toSorted().join() === codes.join()
      })
      // A leader of two would go on alone; whoever follows waits.
      await ana!.reload()
      await scenario.until('Ben leads', async () => (await ben!.status())?.role === 'leader' && (await ana!.status())?.majority === true)
      await ben!.crash()
      await ana!.page.getByText('Ben may have newer changes').first().waitFor()
      await ana!.reload()
      await ana!.page.getByText('Ben may have newer changes').first().waitFor()
      await ana!.page.getByRole('row', { name: /Ben’s computer Last here today/ }).waitFor()
      expect((await codesOf(ana!)).toSorted()).toEqual(codes)

      // What was done last counts, though the tab goes at once.
      await ana!.page.getByRole('button', { name: 'Close cluster' }).click()
      await ana!.add('Kite')
      await ana!.page.getByRole('checkbox', { name: 'Kite' }).waitFor({ state: 'attached' })
      await ana!.close()
      const front = await scenario.open('A', 'A3')
      await front.page.getByRole('link', { name: /Garden work 2 items, 1 not yet agreed with Ben/ }).waitFor()
      expect(await forgetting(front, 'Garden work')).toContain('It goes from this browser. Ben keeps theirs.')
    }))

  test('that nobody else has a list is said where it is known', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.found('A', 'A1', 'Own things')
      await tab.add('Socks')
      await tab.page.getByRole('link', { name: 'All lists' }).click()
      await tab.page.getByRole('link', { name: /Own things 1 item, .*only this browser/ }).waitFor()
      expect(await forgetting(tab, 'Own things')).toContain('Nobody else has it: it will be gone.')
    }))

  test('who was away for an hour reads what others did since', () =>
    environment.play(async (scenario) => {
      const [ana, ben] = await scenario.cluster(['C', 'D'], 'Picnic')
      const { link } = ben!
      await ana!.add('Blanket')
      await scenario.agree()
      await ben!.close()
      const front = await scenario.open('D', 'D3')
      await front.page.evaluate(() => {
        for (const key of Object.keys(localStorage).filter((key) => key.startsWith('flotilla-seen:')))
          localStorage.setItem(key, String(Date.now() - 60 * 60_000))
      })
      for (const text of ['Cups', 'Bread']) await ana!.add(text)
      await ana!.check('Blanket')
      await scenario.agree([ana!])
      const again = await scenario.open('D', 'D4', link)
      await again.page.getByRole('button', { name: /^Since .*: \S+ added 2 and finished 1$/ }).waitFor()
      await again
        .row('Cups')
        .getByText(/ added this$/)
        .waitFor({ state: 'attached' })
    }))
})
