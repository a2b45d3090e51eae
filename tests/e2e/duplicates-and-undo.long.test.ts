/** Every way of adding lines treats duplicates alike, and the toasts tell what happened. */
import { afterAll, expect, test } from 'vitest'
import { withoutIsolates } from '../../client/ui/messages/user-text.ts'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const box = (tab: Tab) => tab.page.getByRole('combobox', { name: 'Add an item', exact: true })
const button = (tab: Tab, name: string) => tab.page.locator('.toast').getByRole('button', { name, exact: true })
const expectToast = (tab: Tab, text: string) =>
  expect.poll(async () => withoutIsolates(await tab.page.locator('.toast > span').innerText())).toBe(text)
const expectItems = (tab: Tab, items: string) =>
  expect
    .poll(async () => (await tab.items()).map(({ text, done }) => `${done ? '✓' : ''}${text}`).join(', '))
    .toBe(items)

/** Pastes into the field that has the focus. */
const paste = (tab: Tab, text: string) =>
  tab.page.locator('textarea:focus').evaluate((field, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)

async function editLastRow(tab: Tab): Promise<void> {
  await tab.row('Tea').getByText('Tea', { exact: true }).click()
  await tab.page.getByRole('textbox', { name: 'Edit Tea' }).press('End')
}

async function openNewRow(tab: Tab): Promise<void> {
  await editLastRow(tab)
  await tab.page.keyboard.press('Enter')
  await tab.page.getByRole('textbox', { name: 'Add an item here' }).focus()
}

async function confirmImport(tab: Tab): Promise<void> {
  await tab.page.getByRole('listitem').filter({ hasText: 'will be unticked' }).getByText('butter').waitFor()
  await tab.page.getByRole('button', { name: 'Add 2 items' }).click()
}

const BEFORE = '✓Butter, Milk, Tea'
const LINES = 'butter\nMILK\nJam\n[x] Tea'
const WAYS: readonly ((tab: Tab) => Promise<void>)[] = [
  (tab) =>
    box(tab)
      .focus()
      .then(() => paste(tab, LINES)),
  (tab) => openNewRow(tab).then(() => paste(tab, LINES)),
  (tab) => dropOrPaste(tab.page, 'paste', LINES).then(() => confirmImport(tab)),
  (tab) => dropOrPaste(tab.page, 'drop', LINES, 'shop.txt').then(() => confirmImport(tab)),
  (tab) => editLastRow(tab).then(() => paste(tab, `\n${LINES}`)),
]

test('typing, pasting, dropping and importing untick a done item and point out other duplicates, in one undo step', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Shop')
    await box(tab).focus()
    await paste(tab, '[x] Butter\nMilk\nTea')
    const undo = async (): Promise<void> => {
      await button(tab, 'Undo').click()
      await expectToast(tab, 'Undone')
      await expectItems(tab, BEFORE)
      await scenario.agree()
    }
    await scenario.agree()
    for (const addLines of WAYS) {
      await addLines(tab)
      await expectToast(tab, 'Added 1 item. Unticked “Butter”. Skipped “MILK” and “Tea”: already on the list.')
      await expectItems(tab, 'Butter, Milk, Tea, Jam')
      await undo()
    }

    await tab.add(' BUTTER')
    await expectToast(tab, 'Unticked “Butter”')
    await expectItems(tab, 'Butter, Milk, Tea')
    await undo()

    await openNewRow(tab)
    await tab.page.keyboard.type('butter')
    await tab.page.getByText('will be unticked').waitFor()
    await tab.page.keyboard.press('Enter')
    await expectItems(tab, 'Butter, Milk, Tea')
    await tab.page.keyboard.type('milk')
    await tab.page.getByText('already on the list', { exact: true }).waitFor()
    await tab.page.keyboard.press('Enter')
    await expectToast(tab, 'Added 1 item. Now on the list more than once: “milk”.')
    await expectItems(tab, 'Butter, Milk, Tea, milk')

    await box(tab).focus()
    await paste(tab, 'Tea\nButter')
    await button(tab, 'Add anyway').press('Enter')
    await expectItems(tab, 'Butter, Milk, Tea, milk, Tea, Butter')
  }))

test('undoing a paste names the item that another person has ticked, and that person', () =>
  environment.play(async (scenario) => {
    const [ada, ben] = (await scenario.cluster(['A', 'B'], 'Picnic')) as [Tab, Tab]
    await ben.setUserName('Ben')
    await box(ada).focus()
    await paste(ada, 'Plates\nCups\nForks\nNapkins')
    await ben.check('Cups')
    await scenario.agree()
    await box(ada).press('Control+z')
    await expectToast(ada, 'Undone. “Cups” stays, because Ben ticked it.')
    await expectItems(ben, '✓Cups')
    await box(ada).press('Control+Shift+z')
    await expectToast(ada, 'Redone')
    await expectItems(ben, 'Plates, ✓Cups, Forks, Napkins')
  }))
