/** Share links and files that are typed, pasted or dropped on the front page. */
import { afterAll, expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('on the front page, a share link typed as a list name or pasted opens its list, and a dropped file opens the import preview', () =>
  environment.play(async (scenario) => {
    const list = await scenario.createList('E', 'E1', 'Picnic')
    await list.add('Bread')
    await scenario.agree()
    const typed = await scenario.open('E', 'E2')
    await typed.createList(`Our list: ${list.link}`)
    await typed.page.getByRole('checkbox', { name: 'Bread' }).waitFor()
    const front = await scenario.open('E', 'E3')
    await front.page.getByRole('link', { name: /Picnic/ }).waitFor()
    await dropOrPaste(front.page, 'drop', 'Fair\n\n[ ] Jam\n', 'fair.txt')
    const sheet = front.page.getByRole('dialog', { name: 'Import' })
    await expect
      .poll(() => sheet.getByRole('list', { name: 'Preview' }).textContent())
      .toMatch(/^\s*Fair\s*1 item\s*Jam\s*$/)
    await sheet.getByRole('button', { name: 'Cancel' }).click()
    await dropOrPaste(front.page, 'paste', list.link)
    await front.page.getByRole('checkbox', { name: 'Bread' }).waitFor()
  }))
