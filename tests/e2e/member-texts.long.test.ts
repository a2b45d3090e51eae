/** Page texts about other members: who made a change, who is missing, and who else has the list. */
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Answers the name prompt that appears after opening a share link. */
async function setName({ page }: Tab, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Set my name…' }).click()
  await page.getByRole('textbox', { name: 'Your name' }).fill(name)
  await page.getByRole('button', { name: 'Save name' }).click()
}

const codesOf = ({ page }: Tab) => page.getByRole('complementary', { name: 'Cluster' }).locator('code').allInnerTexts()

/** Opens the front page's Forget dialog for a list and returns its text. */
async function forgetDialogText({ page }: Tab, list: string): Promise<string> {
  await page.getByRole('button', { name: `Actions for ${list}` }).click()
  await page.getByRole('menuitem', { name: 'Forget…' }).click()
  return page.getByRole('dialog', { name: `Forget “${list}”?` }).innerText()
}

describe('texts about other members', () => {
  test('activity messages, the cluster panel and the front page name the other member, also after that member crashes', () =>
    environment.play(async (scenario) => {
      const [ana, ben] = await scenario.cluster(['A', 'B'], 'Garden work')
      const notice = ben!.notice(/You have joined the list.*Others see you as \w+\./s)
      await notice.waitFor()
      await setName(ben!, 'Ben')
      await notice.waitFor({ state: 'detached' })
      await ben!.add('Rope')
      await ana!.page.getByRole('status').getByText('Ben added Rope.').waitFor({ state: 'attached' })

      // All tabs show the same code for a given tab, also after that tab is lost.
      for (const tab of [ana!, ben!]) await tab.cluster.click()
      let codes: readonly string[] = []
      await scenario.until('both panels have the same two codes', async () => {
        codes = (await codesOf(ana!)).toSorted()
        return codes.length === 2 && (await codesOf(ben!)).toSorted().join() === codes.join()
      })
      // Make Ben the leader: the leader of two would continue alone, whereas the follower waits.
      await ana!.reload()
      await scenario.until(
        'Ben leads',
        async () => (await ben!.status())?.role === 'leader' && (await ana!.status())?.majority === true,
      )
      await scenario.settled([ana!, ben!])
      await ben!.crash()
      await ana!.page.getByText('Ben may have newer changes').first().waitFor()
      await ana!.reload()
      await ana!.page.getByText('Ben may have newer changes').first().waitFor()
      await ana!.page.getByRole('row', { name: /Ben Computer Last seen today/ }).waitFor()
      expect((await codesOf(ana!)).toSorted()).toEqual(codes)

      // The front page must count the last edit even though the tab closes right after it.
      await ana!.page.getByRole('button', { name: 'Close cluster' }).click()
      await ana!.add('Kite')
      await ana!.page.getByRole('checkbox', { name: 'Kite' }).waitFor({ state: 'attached' })
      await ana!.close()
      const front = await scenario.open('A', 'A3')
      await front.page.getByRole('link', { name: /Garden work 2 open, 1 not yet agreed with Ben/ }).waitFor()
      expect(await forgetDialogText(front, 'Garden work')).toContain(
        'It will be removed from this browser. Ben keeps their copy.',
      )
    }))

  test('the front page and the Forget dialog say when only this browser has a list', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.createList('A', 'A1', 'Own things')
      await tab.add('Socks')
      await tab.page.getByRole('link', { name: 'All lists' }).click()
      await tab.page.getByRole('link', { name: /Own things 1 open only this browser/ }).waitFor()
      expect(await forgetDialogText(tab, 'Own things')).toContain('Nobody else has it: it will be deleted for good.')
    }))

  test("an item's menu says how many tabs store it, and a user who was away for an hour sees a summary of the changes since then", () =>
    environment.play(async (scenario) => {
      const [ana, ben] = await scenario.cluster(['A', 'B'], 'Picnic')
      const { link } = ben!
      await ana!.add('Blanket')
      await scenario.agree()
      await ana!.row('Blanket').hover()
      await ana!.page.getByRole('button', { name: 'Actions for Blanket' }).click()
      await ana!.page.getByText(/^Agreed\. Stored in (\d) of \1 tabs?\.$/).waitFor()
      await ana!.page.keyboard.press('Escape')
      await ben!.close()
      const front = await scenario.open('B', 'B3')
      await front.page.evaluate(() => {
        for (const key of Object.keys(localStorage).filter((key) => key.startsWith('flotilla-seen:'))) {
          localStorage.setItem(key, String(Date.now() - 60 * 60_000))
        }
      })
      for (const text of ['Cups', 'Bread']) await ana!.add(text)
      await ana!.check('Blanket')
      await scenario.agree([ana!])
      const again = await scenario.open('B', 'B4', link)
      await again.page.getByRole('button', { name: /^Since .*: \S+ added 2 and finished 1$/ }).waitFor()
      await again
        .row('Cups')
        .getByText(/ added this$/)
        .waitFor({ state: 'attached' })
    }))
})
