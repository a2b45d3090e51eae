/** Text that is being typed survives a reload or a closed tab, and is submitted exactly once. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('a reload in the middle of typing loses nothing and sends nothing twice', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A1')
    const { keyboard } = tab.page
    const texts = async () => (await tab.items()).map(({ text }) => text)
    const box = tab.page.getByRole('combobox', { name: 'Add an item', exact: true })
    await tab.createList('Island weekend')
    await tab.add('Tent')
    await tab.add('Stove')
    await tab.row('Tent').getByText('Tent').click()
    await keyboard.press('End')
    await keyboard.type(' and pegs')
    await tab.reload()
    const field = tab.page.getByRole('textbox', { name: /^Edit Tent/ })
    await field.waitFor()
    await expect.poll(() => field.inputValue()).toBe('Tent and pegs')
    await keyboard.type(', four')
    await keyboard.press('Enter')
    await keyboard.type('Rope')
    await tab.reload()
    await tab.page.getByRole('textbox', { name: 'Add an item here' }).press('Escape')
    await scenario.until('the open line is an item', async () => (await texts()).includes('Rope'))
    await box.fill('Kite')
    await box.press('Enter')
    await tab.reload()
    await scenario.until('what was entered is there', async () => (await texts()).includes('Kite'))
    await expect.poll(() => box.inputValue()).toBe('')
    expect(await texts()).toEqual(['Tent and pegs, four', 'Rope', 'Stove', 'Kite'])
  }))

test('text that was being typed when a tab closed is restored in the next tab only, and applied once', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A1')
    await tab.createList('Island weekend')
    await tab.add('Tent')
    await tab.add('Stove')
    await scenario.until('both are agreed', async () => (await tab.status())?.pending === 0)
    await tab.page.getByRole('combobox', { name: 'Add an item', exact: true }).fill('Kite')
    await tab.row('Tent').getByText('Tent').click()
    await tab.page.keyboard.press('End')
    await tab.page.keyboard.type(' for six')
    await tab.close()

    const next = await scenario.open('A', 'A2', tab.link)
    await next.row('Stove').waitFor()
    const box = next.page.getByRole('combobox', { name: 'Add an item', exact: true })
    await expect.poll(() => box.inputValue()).toBe('Kite')
    await scenario.until(
      'the restored edit is on the list',
      async () => (await next.items())[0]?.text === 'Tent for six',
    )

    const third = await scenario.open('A', 'A3', tab.link)
    await third.row('Stove').waitFor()
    expect(await third.page.getByRole('combobox', { name: 'Add an item', exact: true }).inputValue()).toBe('')
    await next.close()
    await third.add('Rope')
    await third.close()
    const last = await scenario.open('A', 'A4', tab.link)
    await last.row('Rope').waitFor()
    await scenario.until('no edit is pending', async () => (await last.status())?.pending === 0)
    expect((await last.items()).map(({ text }) => text)).toEqual(['Tent for six', 'Stove', 'Rope'])
  }))
