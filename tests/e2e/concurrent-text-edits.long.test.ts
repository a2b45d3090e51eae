/** Another user changes a text while its editor is open. Their text stays, and the typed one is offered. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const texts = async (tab: Tab) => (await tab.items()).map(({ text }) => text)
const useMine = (tab: Tab) => tab.page.getByRole('button', { name: 'Use my version' })

test('C39a: a text from an open editor is offered only to its author, who can apply it after a reload and undo that', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    await ana.add('Wine')
    await scenario.agree()
    await ben.row('Wine').getByText('Wine', { exact: true }).click()
    await ben.page.getByRole('textbox', { name: 'Edit Wine' }).fill('Wine, two red')
    await ana.edit('Wine', 'Wine, one white')
    await ben.page.getByRole('textbox', { name: 'Edit Wine, one white' }).press('Escape')
    await ben.row('Wine, one white').getByText('changed the same text. Yours: “Wine, two red”').waitFor()
    expect(await scenario.agree()).toEqual(['Wine, one white'])
    expect(await useMine(ana).count()).toBe(0)

    await ben.reload()
    await useMine(ben).click()
    await ana.row('Wine, two red').waitFor()
    await scenario.agree()
    expect([await useMine(ana).count(), await useMine(ben).count()]).toEqual([0, 0])
    await ben.page.keyboard.press('Control+z')
    await ana.row('Wine, one white').waitFor()
  }))

test('C39a: a name whose draft survives a reload is offered, and does not overwrite a rename made meanwhile', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Dinner')) as [Tab, Tab]
    const field = ben.page.getByRole('textbox', { name: 'Name of the list' })
    await ben.page.getByRole('heading', { level: 1 }).getByRole('button').click()
    await field.fill('Supper in Rome')
    await ana.rename('Dinner in Paris')
    await scenario.until('Ben has the name', async () => (await ben.page.title()).includes('Dinner in Paris'))
    await scenario.settled([ana, ben])
    await ben.reload()
    await expect.poll(() => field.inputValue()).toBe('Supper in Rome')
    await field.press('Enter')
    await ben.page.locator('main').getByText('renamed the list. Yours: “Supper in Rome”').waitFor()
    await ben.page.getByRole('heading', { name: 'Dinner in Paris' }).waitFor()
    await useMine(ben).click()
    await ana.page.getByRole('heading', { name: 'Supper in Rome' }).waitFor()
  }))

test('a user can restore an edit to an item that was deleted meanwhile', () =>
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
  }))
