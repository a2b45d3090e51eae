/** An item's history in two browsers: who changed what, and when. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const history = ({ page }: Tab) => page.getByRole('dialog', { name: 'History' })

/** Returns the entries of the History dialog with the time replaced by "then", because a test may run past midnight. */
async function historyEntries(tab: Tab): Promise<readonly string[]> {
  const entries = await history(tab).getByRole('listitem').allInnerTexts()
  return entries.map((entry) =>
    entry
      .replaceAll(/\s+/g, ' ')
      .replace(/, (?:today \d\d:\d\d|yesterday)/, ' then')
      .trim(),
  )
}

test("C20: both users see an item's history, also after a reload, and restoring an earlier text changes both tabs", () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['A', 'B'], 'Island weekend')
    await ana!.add('Tent')
    await ben!.row('Tent').waitFor()
    await ben!.edit('Tent', 'Big tent')
    await ben!.check('Big tent')
    await ana!.row('Big tent').and(ana!.page.locator('.done')).waitFor()
    await ana!.choose('Big tent', 'History…')
    const all = [/^.+ finished this then$/, /^Big tent .+ changed this then$/, /^Tent You added this then Restore$/]
    await expect.poll(() => historyEntries(ana!)).toEqual(all.map((one) => expect.stringMatching(one)))

    await history(ana!).getByRole('button', { name: 'Restore: Tent' }).click()
    await ben!.row('Tent').waitFor()
    await ana!.page.getByRole('button', { name: 'Undo' }).click()
    await ben!.row('Big tent').waitFor()
    await ben!.reload()
    await ben!.row('Big tent').waitFor()
    await ben!.choose('Big tent', 'History…')
    // The restore and its undo are two more entries, although they came within a minute (C39e).
    await expect.poll(() => historyEntries(ben!)).toHaveLength(5)
    expect((await historyEntries(ben!)).slice(0, 2)).toEqual(
      [/^Big tent .+ changed this then$/, /^Tent .+ changed this then Restore$/].map((one) =>
        expect.stringMatching(one),
      ),
    )
    expect((await historyEntries(ben!)).at(-1)).toMatch(/^Tent .+ added this then Restore$/)
  }))
