/**
 * Two users edit the same item. Edits to different words merge. An author whose text is not the result can restore it
 * with one click.
 */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const texts = async (tab: Tab) => (await tab.items()).map(({ text }) => text)
const useMine = (tab: Tab) => tab.page.getByRole('button', { name: 'Use my version' })

/** Ana writes `mine` instead of `was`, but finishes only after Ben's edit is agreed. */
async function bothEdit(
  scenario: Scenario,
  [ana, ben]: readonly [Tab, Tab],
  was: string,
  mine: string,
  his: string,
): Promise<readonly string[]> {
  await ana.row(was).getByText(was, { exact: true }).click()
  await ana.page.getByRole('textbox', { name: `Edit ${was}` }).fill(mine)
  await ben.edit(was, his)
  await scenario.until('what Ben wrote is agreed', async () => (await texts(ana))[0] === his)
  await ana.page.keyboard.press('Escape')
  return scenario.agree()
}

test("concurrent edits to different words of an item merge, both authors see their versions, and undo removes only the user's own words", () =>
  environment.play(async (scenario) => {
    const both = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    const [ana, ben] = both
    await ana.add('Wine')
    await scenario.agree()
    expect(await bothEdit(scenario, both, 'Wine', 'Wine, two red', 'Wine, one white')).toEqual([
      'Wine, one white, two red',
    ])
    await ana.page.getByText('Yours: “Wine, two red”').waitFor()
    await ben.page.getByText('Yours: “Wine, one white”').waitFor()
    await ben.page.keyboard.press('Control+z')
    await scenario.until('only what Ben wrote is gone', async () => (await texts(ana))[0] === 'Wine, two red')
    for (const tab of both) await expect.poll(() => useMine(tab).count()).toBe(0)
  }))

test('when two users change the same words the later edit wins, and "Use my version" restores the other after a reload without a new conflict', () =>
  environment.play(async (scenario) => {
    const both = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    const [ana, ben] = both
    await ana.add('Wine for four')
    await scenario.agree()
    expect(await bothEdit(scenario, both, 'Wine for four', 'Wine for six', 'Wine for two')).toEqual(['Wine for six'])

    await ben.page.getByText('changed the same text. Yours: “Wine for two”').waitFor()
    await ben.reload()
    await useMine(ben).click()
    await scenario.until('both have what Ben wrote', async () => (await texts(ana))[0] === 'Wine for two')
    await scenario.agree()
    expect([await useMine(ana).count(), await useMine(ben).count()]).toEqual([0, 0])
    await ben.page.keyboard.press('Control+z')
    await scenario.until('the edit is undone', async () => (await texts(ana))[0] === 'Wine for six')
  }))

test('a user can restore an edit to an item that was deleted meanwhile, and a list name that was overwritten', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    await ana.add('Cheese')
    await scenario.agree()
    await ben.row('Cheese').getByText('Cheese', { exact: true }).click()
    await ben.page.getByRole('textbox', { name: 'Edit Cheese' }).fill('Cheese from the market')
    await ana.press('Cheese', 'Delete')
    await scenario.until('the item is deleted in both tabs', async () => (await texts(ben)).length === 0)
    await ben.page.keyboard.press('Escape')
    const name = await ben.page.locator('.refused bdi').innerText()
    await ben.page.getByText(`${name} deleted this`).waitFor()
    await ben.page.getByRole('button', { name: 'Add again' }).click()
    await scenario.until('both have what Ben wrote', async () => (await texts(ana))[0] === 'Cheese from the market')

    await ana.page.getByRole('heading', { level: 1 }).getByRole('button').click()
    await ana.page.getByRole('textbox', { name: 'Name of the list' }).fill('Supper in Rome')
    await ben.rename('Dinner in Paris')
    await scenario.until('Ana has the name', async () => (await ana.page.title()).includes('Dinner in Paris'))
    await ana.page.keyboard.press('Enter')
    await ben.page.locator('.toast').getByText(`${name} renamed the list. Yours was “Dinner in Paris”`).waitFor()
    await useMine(ben).click()
    await ana.page.getByRole('heading', { name: 'Dinner in Paris' }).waitFor()
  }))
