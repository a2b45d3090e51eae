/** What a user prints, saves or copies must not give access to the list. */
import { readFile } from 'node:fs/promises'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import { replaceLink } from '../support/replace-link.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const secretIn = (link: string) => /#([\w-]{22})/.exec(link)![1]!
const addressOf = ({ page }: Tab) => page.evaluate(() => location.href)

/** A headless browser has no print dialog. These events stand for its opening, and for both Print and Cancel. */
const send = ({ page }: Tab, type: 'beforeprint' | 'afterprint') =>
  page.evaluate((type) => dispatchEvent(new Event(type)), type)

/** Prints to PDF. Returns the address that a footer gets, and the targets of the file's links. */
async function print({ page }: Tab) {
  const seen = await page.evaluateHandle(() => {
    const seen: { address?: string } = {}
    addEventListener('beforeprint', () => (seen.address = location.href), { once: true })
    return seen
  })
  const pdf = (await page.pdf()).toString('latin1')
  const links = [...pdf.matchAll(/\/URI \((.*)\)/g)].map(([, link]) => link)
  return { address: (await seen.jsonValue()).address, links }
}

test("K68a: a printed list has no secret in its address, and keeps its items' web links", () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { link } = tab
    await tab.add('https://example.com/#logging-and-monitoring')
    expect(await print(tab)).toEqual({
      address: `${scenario.url}#`,
      links: ['https://example.com/#logging-and-monitoring'],
    })
    await expect.poll(() => addressOf(tab)).toBe(link)
  }))

test("K68a: a PDF of the front page links to no list, and the page's links work again afterwards", () =>
  environment.play(async (scenario) => {
    const { link } = await scenario.createList('A', 'A1', 'Camping')
    // Chromium leaves out links that differ from the page's address only in their fragment.
    const front = await scenario.open('A', 'A2', `${scenario.url}?from=mail`)
    const entry = front.page.getByRole('link', { name: 'Camping' }).first()
    await entry.waitFor()
    const { links } = await print(front)
    expect(links.join()).not.toContain(secretIn(link))
    expect(links).toContain(scenario.url)
    await expect.poll(() => entry.getAttribute('href')).toBe(link)
  }))

test('K68a: printing hides a truncated share link, and leaves the address of practice alone', () =>
  environment.play(async (scenario) => {
    const truncated = await scenario.open('A', 'A1', `${scenario.url}#${'A'.repeat(21)}`)
    expect((await print(truncated)).address).toBe(`${scenario.url}#`)
    const practice = await scenario.open('A', 'A2', `${scenario.url}#practice`)
    expect((await print(practice)).address).toContain('#practice')
  }))

test('K68b: a tab keeps its panel, its node and its history while the print dialog is open', () =>
  environment.play(async (scenario) => {
    const [tab, other] = (await scenario.cluster(['A', 'A'], 'Picnic')) as [Tab, Tab]
    await tab.cluster.click()
    const panel = await tab.page.getByRole('complementary').elementHandle()
    const state = () =>
      tab.page.evaluate(() => {
        const { id, tab } = window.flotilla.status()!
        return [id, tab, location.href, history.length]
      })
    const before = await state()
    await send(tab, 'beforeprint')
    await send(tab, 'beforeprint')
    await other.add('Butter')
    await tab.row('Butter').waitFor()
    expect(await addressOf(tab)).toBe(`${scenario.url}#`)
    await send(tab, 'afterprint')
    expect(await state()).toEqual(before)
    expect(await panel.isVisible()).toBe(true)
  }))

test('K68b: a tab that follows a replaced link behind the print dialog shows the new secret only afterwards', () =>
  environment.play(async (scenario) => {
    const [other, tab] = (await scenario.cluster(['A', 'A'], 'Picnic')) as [Tab, Tab]
    await scenario.settled([other, tab])
    await send(tab, 'beforeprint')
    await replaceLink(other)
    await other.addAll(['Butter'])
    await tab.row('Butter').waitFor()
    expect(await addressOf(tab)).toBe(`${scenario.url}#`)
    await send(tab, 'afterprint')
    expect(await addressOf(tab)).toBe(other.link)
  }))

test('K68b: without `afterprint`, the address returns on a key press, a pointer press, a reload, or Back and Forward', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { link, page } = tab
    const backAndForward = async () => {
      await page.goBack()
      await page.getByRole('button', { name: 'I have a link' }).waitFor()
      await page.goForward()
    }
    const actions = [() => page.keyboard.press('Shift'), () => page.mouse.down(), backAndForward, () => tab.reload()]
    for (const act of actions) {
      await send(tab, 'beforeprint')
      await page.dispatchEvent('body', 'keydown', { key: 'p', ctrlKey: true, repeat: true })
      expect(await addressOf(tab)).toBe(`${scenario.url}#`)
      await act()
      await tab.cluster.waitFor()
      expect(await addressOf(tab)).toBe(link)
    }
  }))

test("K68c: saved copies, copied text and a recording lack the list's secret", () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { page } = tab
    const secret = secretIn(tab.link)
    const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
    const choose = async (...entries: string[]) => {
      await press('List menu')
      for (const name of entries) await page.getByRole('menuitem', { name }).click()
    }
    const save = async (button: string | RegExp) => {
      const [file] = await Promise.all([page.waitForEvent('download'), press(button)])
      return file.suggestedFilename() + (await readFile(await file.path(), 'utf8'))
    }
    const expectNoSecret = (output: string, content = 'Bread') => {
      expect(output).toContain(content)
      expect(output).not.toContain(secret)
    }
    await tab.add('Bread')
    await scenario.agree()

    for (const format of [/^Text/, /^Markdown/, /^Everything/]) {
      await choose('More…', 'Save a copy')
      expectNoSecret(await save(format))
    }

    await tab.context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await choose('Copy as text')
    await page.getByText('Copied 1 item').first().waitFor()
    expectNoSecret(await page.evaluate(() => navigator.clipboard.readText()))

    await tab.cluster.click()
    await press('Full window')
    expectNoSecret(await save('Save recording'), 'leader')

    await page.goto(scenario.url)
    await press('Save a copy of everything')
    expectNoSecret(await save(/^Save$/))
  }))
