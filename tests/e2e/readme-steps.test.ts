/** Follows the README's numbered steps by their own words. A sentence that this test does not understand fails it. */
import { readFileSync } from 'node:fs'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const README = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
const NUMBERS = ['no', 'one', 'two', 'three', 'four']

/** The reader's open tabs, oldest first, and what they have typed. They act in the oldest tab. */
interface Reader {
  readonly scenario: Scenario
  readonly tabs: Tab[]
  readonly typed: string[]
}

type Instruction = (reader: Reader, ...args: string[]) => Promise<unknown>

const INSTRUCTIONS: readonly (readonly [RegExp, Instruction])[] = [
  [
    /^type (?:an? \w+ )?into \*(.+)\*$/i,
    async ({ tabs, typed }, label) => {
      typed.push(`Text ${typed.length + 1}`)
      const field = tabs[0]!.page.getByLabel(label, { exact: true }).and(tabs[0]!.page.locator('input, textarea'))
      await field.click()
      await field.pressSequentially(typed.at(-1)!)
      // The reader looks for the words on the screen, where the accessible name does not appear.
      const shown = await field.evaluate((box: HTMLInputElement) => [
        box.placeholder,
        ...[...(box.labels ?? [])].map((one) => one.innerText),
      ])
      expect(shown).toContain(label)
    },
  ],
  [/^press (Enter)$/i, ({ tabs }, key) => tabs[0]!.page.keyboard.press(key)],
  [/^press \*(.+)\*$/i, ({ tabs }, name) => tabs[0]!.page.getByRole('button', { name, exact: true }).click()],
  [
    /^open the list's link in (\w+) more tabs?$/i,
    async ({ scenario, tabs }, count) => {
      expect(NUMBERS).toContain(count)
      for (let n = 0; n < NUMBERS.indexOf(count); n++) {
        tabs.push(await scenario.open('A', `A${tabs.length + 1}`, tabs[0]!.page.url()))
      }
      await scenario.untilJoined(tabs)
    },
  ],
  [/^close the first tab$/i, ({ tabs }) => tabs.shift()!.close()],
  [/^the others elect a new leader$/i, ({ scenario, tabs }) => scenario.leader(tabs)],
  [
    /^you can go on editing$/i,
    async ({ scenario, tabs, typed }) => {
      typed.push('One more')
      await tabs[0]!.add('One more')
      await scenario.until('the edit is agreed', async () =>
        (await tabs.at(-1)!.items()).some(({ text }) => text === 'One more'),
      )
    },
  ],
]

/** The clauses of the first numbered list. Italic labels are not split. */
function clausesOf(markdown: string): readonly string[] {
  const steps = /^1\. .*(?:\n(?:\d+\.| ) .*)*/m.exec(markdown)?.[0] ?? ''
  const clauses = steps.replaceAll(/^\d+\. /gm, '').split(/(?:\.(?:\s+|$)|,? and )(?=[^*]*(?:\*[^*]*\*[^*]*)*$)/)
  return clauses
    .map((clause) => clause.replaceAll(/\s+/g, ' ').replace(/^then /i, ''))
    .filter((clause) => clause !== '')
}

test("following the README's steps leaves a named list with every typed item in the remaining tabs", () =>
  environment.play(async (scenario) => {
    const reader: Reader = { scenario, tabs: [await scenario.open('A', 'A1')], typed: [] }
    for (const clause of clausesOf(README)) {
      const known = INSTRUCTIONS.find(([pattern]) => pattern.test(clause))
      if (known === undefined) throw new Error(`No instruction matches “${clause}”`)
      await known[1](reader, ...known[0].exec(clause)!.slice(1))
    }
    const [name, ...items] = reader.typed
    expect(items).not.toEqual([])
    expect(await scenario.agree(reader.tabs)).toEqual(items)
    for (const { page } of reader.tabs) await page.getByRole('heading', { level: 1, name: name! }).waitFor()
  }))
