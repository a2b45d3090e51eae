/** The front page while it imports many lists: its progress, leaving the page, and a storage failure. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { asLinkList } from '../../client/text/link-list.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const copyOf = (names: readonly string[]): string => names.map((name) => `${name}\n\n[ ] Bread\n`).join('\n')
const announced = ({ page }: Tab): Promise<string> => page.locator('main > [aria-live]').innerText()
const listNames = async ({ page }: Tab): Promise<string[]> =>
  (await page.getByRole('listitem').getByRole('link').allInnerTexts()).map((text) => text.split('\n')[0]!)
const asksBeforeLeaving = ({ page }: Tab): Promise<boolean> =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

async function importText({ page }: Tab, text: string): Promise<void> {
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByRole('menuitem', { name: 'Import…' }).click()
  const sheet = page.getByRole('dialog', { name: 'Import' })
  const file = { name: 'Flotilla.txt', mimeType: 'text/plain', buffer: Buffer.from(text) }
  await sheet.locator('input[type=file]').setInputFiles(file)
  await sheet.getByRole('button', { name: /^(Create|Add) \d lists/ }).press('Enter')
}

/** Holds up the creation of one list, after `count` others. Returns the function that lets it continue. */
async function pauseAfter({ page }: Tab, count: number): Promise<() => Promise<void>> {
  const gate = await page.evaluateHandle((count) => {
    let open = (): void => {}
    const opened = new Promise<void>((resolve) => (open = resolve))
    const request = navigator.locks.request.bind(navigator.locks) as (...args: unknown[]) => Promise<unknown>
    Reflect.set(navigator.locks, 'request', (name: string, ...rest: unknown[]) =>
      name.startsWith('node:') && count-- === 0 ? opened.then(() => request(name, ...rest)) : request(name, ...rest),
    )
    return { open }
  }, count)
  return () => gate.evaluate(({ open }) => open())
}

/** Lets the browser run out of space when it stores the record of the list with this name. */
function failAt({ page }: Tab, name: string): Promise<void> {
  return page.evaluate((name) => {
    const put = Reflect.get(IDBObjectStore.prototype, 'put')
    IDBObjectStore.prototype.put = function (value: { name?: string }, key) {
      if (this.name === 'lists' && value.name === name) throw new DOMException('', 'QuotaExceededError')
      return put.call(this, value, key)
    }
  }, name)
}

test('K16c: an import shows its progress and guards the page until it ends, and a second import joins it', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('progress', 'front')
    const resume = await pauseAfter(tab, 2)
    await importText(tab, copyOf(['Cc', 'Dd', 'Ee']))
    await tab.page.getByRole('progressbar', { name: en.front.imported(2, 3) }).waitFor()
    expect([await announced(tab), await asksBeforeLeaving(tab)]).toEqual([en.front.importing, true])
    // The front page is not read again after each list.
    expect(await listNames(tab)).toEqual([])
    await importText(tab, copyOf(['Aa', 'Bb']))
    await tab.page.getByRole('progressbar', { name: en.front.imported(2, 5) }).waitFor()
    await resume()
    await expect.poll(() => listNames(tab)).toEqual(['Aa', 'Bb', 'Cc', 'Dd', 'Ee'])
    expect([await announced(tab), await asksBeforeLeaving(tab)]).toEqual([en.front.imported(5, 5), false])
  }))

test('K16c: a page that is reloaded during an import names the lists that are missing', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('reload', 'front')
    await pauseAfter(tab, 2)
    await importText(tab, copyOf(['Aa', 'Bb', 'Cc']))
    await tab.page.getByRole('progressbar', { name: en.front.imported(2, 3) }).waitFor()
    const asked = tab.page.waitForEvent('dialog').then((dialog) => dialog.accept())
    await Promise.all([asked, tab.reload()])
    await expect.poll(() => listNames(tab)).toEqual(['Bb', 'Cc'])
    expect(await announced(tab)).toMatch(/2 of 3\. .*Still missing: “\W?Aa\W?”\.$/)
  }))

test('K16c: an import continues behind an open list, and the front page then reports its storage failure', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/stored nothing/)
    const tab = await scenario.open('failure', 'front')
    const resume = await pauseAfter(tab, 1)
    await failAt(tab, 'Aa')
    await importText(tab, copyOf(['Aa', 'Bb', 'Cc']))
    await tab.page.getByRole('progressbar', { name: en.front.imported(1, 3) }).waitFor()
    await tab.createList('Picnic')
    await tab.add('Jam')
    await Promise.all([tab.page.waitForEvent('pageerror'), resume()])
    expect(await asksBeforeLeaving(tab)).toBe(true)
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    await expect.poll(async () => (await listNames(tab)).toSorted()).toEqual(['Bb', 'Cc', 'Picnic'])
    expect(await announced(tab)).toMatch(/no storage space.*2 of 3\. .*Still missing: “\W?Aa\W?”\.$/s)
    expect(await asksBeforeLeaving(tab)).toBe(false)
  }))

test('K16c: if storage fails while links are added, the front page shows those that arrived and names the others', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/stored nothing/)
    const tab = await scenario.open('links', 'front')
    await failAt(tab, 'Cc')
    const secrets = [1, 2, 3].map((n) => createSecret(new Uint8Array(16).fill(n)))
    await importText(
      tab,
      asLinkList(['Aa', 'Bb', 'Cc'].map((name, at) => ({ name, link: `${scenario.url}#${secrets[at]}` }))),
    )
    await expect.poll(() => listNames(tab)).toEqual(['Aa', 'Bb'])
    expect(await announced(tab)).toMatch(/no storage space.*2 of 3\. .*Still missing: “\W?Cc\W?”\.$/s)
  }))
