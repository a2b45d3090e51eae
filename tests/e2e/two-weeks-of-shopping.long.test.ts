/** Ana plans by keyboard alone, and Ben shops by touch alone. Screenshots go to artefacts/shopping. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const box = (tab: Tab) => tab.page.getByRole('combobox', { name: 'Add an item' })
const photograph = (tab: Tab, name: string) =>
  tab.page.screenshot({ path: `artefacts/shopping/${name}.png`, animations: 'disabled' })

/** The rows on the screen. A heading ends in a colon, and a done item starts with a tick. */
function rowsOf({ page }: Tab): Promise<string> {
  return page.locator('[data-item]').evaluateAll((rows) =>
    rows
      .map((row) => {
        const heading = row.querySelector<HTMLElement>('h2, [role=heading]')
        if (heading !== null) return `${heading.innerText}:`
        return `${row.querySelector(':checked') === null ? '' : '✓'}${row.querySelector<HTMLElement>('.text')!.innerText}`
      })
      .join(', '),
  )
}

async function typeLines({ page }: Tab, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) await page.keyboard.type(`${line}\n`)
}

/** Presses the key until the focus is on an element with this name. */
async function reach({ page }: Tab, key: string, name: string): Promise<void> {
  const focusedName = () =>
    page.evaluate(() => document.activeElement!.ariaLabel ?? document.activeElement!.textContent.trim())
  for (let presses = 0; !(await focusedName()).startsWith(name); presses++) {
    expect(presses, `${key} reaches ${name}`).toBeLessThan(30)
    await page.keyboard.press(key)
  }
}

test('in the second week, the list sorts itself by the sections of the first', { timeout: 120_000 }, () =>
  environment.play(async (scenario) => {
    await environment.machine('ben', { isPhone: true })
    const [ana, ben] = (await scenario.cluster(['ana', 'ben'], 'Groceries')) as [Tab, Tab]
    const bothShow = async (rows: string): Promise<void> => {
      for (const tab of [ana, ben]) await expect.poll(() => rowsOf(tab)).toBe(rows)
    }
    const tick = (text: string) => ben.row(text).locator('label').tap()

    await box(ana).focus()
    await typeLines(
      ana,
      'Fruit:',
      'Pears',
      'Äpfel',
      'Bananas',
      '# Bakery',
      '12 rolls',
      '2 baguettes',
      'Dairy:',
      'Milk',
      'Butter',
    )
    await reach(ana, 'Shift+Tab', 'List menu')
    await ana.page.keyboard.press('Enter')
    await reach(ana, 'ArrowDown', 'Sort A to Z')
    await ana.page.keyboard.press('Enter')
    await bothShow('Fruit:, Äpfel, Bananas, Pears, Bakery:, 2 baguettes, 12 rolls, Dairy:, Butter, Milk')
    await photograph(ana, '1-planned')

    // In Ben's shop, dairy comes before the bakery.
    await ben.page.getByRole('heading', { name: 'Dairy' }).tap()
    await photograph(ben, '2-editing-a-heading')
    await ben.page.getByRole('button', { name: 'Move up' }).tap()
    await ben.page.getByRole('button', { name: 'OK', exact: true }).tap()
    for (const text of ['Äpfel', 'Bananas', 'Pears', 'Milk']) await tick(text)
    await ben.page.locator('[data-item] [aria-expanded]').first().tap()
    await expect.poll(() => rowsOf(ben)).toBe('Fruit:, Dairy:, Butter, ✓Milk, Bakery:, 2 baguettes, 12 rolls')
    await expect
      .poll(() => rowsOf(ana))
      .toBe('Fruit:, ✓Äpfel, ✓Bananas, ✓Pears, Dairy:, Butter, ✓Milk, Bakery:, 2 baguettes, 12 rolls')
    await ben.page.getByText('3 of 3 done', { exact: true }).waitFor()
    await photograph(ben, '3-in-the-shop')
    for (const text of ['Butter', '2 baguettes', '12 rolls']) await tick(text)
    await ben.page.getByRole('button', { name: 'Delete 7 done' }).tap()
    await bothShow('Fruit:, Dairy:, Bakery:')

    await Promise.all([ana.reload(), ben.reload()])
    await box(ben).tap()
    await ben.page.keyboard.type('ba')
    await ben.page.getByRole('option', { name: 'Bananas' }).waitFor()
    await photograph(ben, '4-suggestions')
    await ben.page.getByRole('option', { name: 'Bananas' }).tap()
    await box(ana).focus()
    await typeLines(ana, '12 rolls', 'milk', 'Pears')
    await ana.page.keyboard.type('bu')
    await ana.page.getByRole('option', { name: 'Butter' }).waitFor()
    await ana.page.keyboard.press('ArrowDown')
    await photograph(ana, '5-suggestions')
    await ana.page.keyboard.press('Enter')
    await bothShow('Fruit:, Bananas, Pears, Dairy:, milk, Butter, Bakery:, 12 rolls')
    await photograph(ben, '6-second-week')
  }),
)
