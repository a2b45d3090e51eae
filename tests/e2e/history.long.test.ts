/** Two people change an item, and both read who did what and when. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const history = ({ page }: Tab) => page.getByRole('dialog', { name: 'History' })

/** Without the time, which may have become yesterday's. */
async function told(tab: Tab): Promise<readonly string[]> {
  const deeds = await history(tab).getByRole('listitem').allInnerTexts()
  return deeds.map((deed) =>
    deed
      .replaceAll(/\s+/g, ' ')
      .replace(/, (?:today \d\d:\d\d|yesterday)/, ' then')
      .trim(),
  )
}

test('C20: both see the same history, over a reload, and an earlier text comes back in both tabs', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['A', 'B'], 'Island weekend')
    await ana!.add('Tent')
    await ben!.row('Tent').waitFor()
    await ben!.edit('Tent', 'Big tent')
    await ben!.check('Big tent')
    await ana!.row('Big tent').and(ana!.page.locator('.done')).waitFor()
    await ana!.choose('Big tent', 'History…')
    const all = [/^.+ finished this then$/, /^Big tent .+ changed this then$/, /^Tent You added this then Bring back$/]
    await expect.poll(() => told(ana!)).toEqual(all.map((one) => expect.stringMatching(one)))

    await history(ana!).getByRole('button', { name: 'Bring back: Tent' }).click()
    await ben!.row('Tent').waitFor()
    await ana!.page.getByRole('button', { name: 'Undo' }).click()
    await ben!.row('Big tent').waitFor()
    await ben!.reload()
    await ben!.row('Big tent').waitFor()
    await ben!.choose('Big tent', 'History…')
    await expect.poll(() => told(ben!)).toHaveLength(3)
    expect((await told(ben!)).at(-1)).toMatch(/^Tent .+ added this then Bring back$/)
  }))
