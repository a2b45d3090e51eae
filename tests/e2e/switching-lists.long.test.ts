/** Text that is being typed when a tab navigates away is submitted once to its own list, never to the next one. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Sets up two lists: Ann's tab has visited Work and now shows Home, which Ben also has open. */
async function twoLists(scenario: Scenario): Promise<{ ann: Tab; ben: Tab; work: string; home: string }> {
  const ann = await scenario.createList('ann', 'Ann', 'Work')
  const work = ann.link
  await ann.add('Report')
  await scenario.agree()
  const ben = await scenario.createList('ben', 'Ben', 'Home')
  await ben.add('Milk')
  await visit(ann, ben.link, 'Home')
  await scenario.agree()
  return { ann, ben, work, home: ben.link }
}

async function visit({ page }: Tab, link: string, name: string): Promise<void> {
  await page.evaluate((to) => location.assign(to), link)
  await page.getByRole('heading', { level: 1 }).getByRole('button', { name }).waitFor()
}

async function typeInto(tab: Tab, item: string, keys: readonly string[], text: string): Promise<void> {
  await tab.row(item).getByText(item, { exact: true }).click()
  for (const key of keys) await tab.page.keyboard.press(key)
  await tab.page.keyboard.type(text)
}

test('V7: an unfinished new row, edit or list name is submitted to its own list when the tab opens another list', () =>
  environment.play(async (scenario) => {
    const { ann, ben, work, home } = await twoLists(scenario)
    await typeInto(ann, 'Milk', ['Home', 'Enter'], 'Present for Eve')
    await ann.page.goBack()
    await ann.row('Report').waitFor()
    expect(await scenario.agree([ann])).toEqual(['Report'])

    await typeInto(ann, 'Report', ['End'], ' by Friday')
    await visit(ann, home, 'Home')
    expect(await scenario.agree([ann, ben])).toEqual(['Present for Eve', 'Milk'])

    await ann.page.getByRole('heading', { level: 1 }).getByRole('button').click()
    await ann.page.keyboard.type('Family')
    await visit(ann, work, 'Work')
    expect(await scenario.agree([ann])).toEqual(['Report by Friday'])

    await typeInto(ann, 'Report by Friday', ['ControlOrMeta+a', 'Delete'], '')
    await visit(ann, home, 'Family')
    await visit(ann, work, 'Work')
    expect(await scenario.agree([ann])).toEqual(['Report by Friday'])
  }))

test('V7: an unfinished edit is submitted when the tab goes to the front page, and the add field keeps its draft', () =>
  environment.play(async (scenario) => {
    const { ann, ben, work, home } = await twoLists(scenario)
    const box = ann.page.getByRole('combobox', { name: 'Add an item' })
    await box.fill('Eggs')
    await typeInto(ann, 'Milk', ['End'], ' and tea')
    await ann.page.evaluate(() => location.assign('#'))
    await ann.page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
    await ben.row('Milk and tea').waitFor()

    await visit(ann, work, 'Work')
    expect(await box.inputValue()).toBe('')
    await visit(ann, home, 'Home')
    expect(await scenario.agree([ann, ben])).toEqual(['Milk and tea'])
    await expect.poll(() => box.inputValue()).toBe('Eggs')
  }))
