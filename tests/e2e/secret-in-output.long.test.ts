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

/** Sets the `timeStamp` of all events. Playwright's clock would outlast the test, because browser contexts are reused. */
const setEventTime = ({ page }: Tab, ms: number) =>
  page.evaluate((value) => void Object.defineProperty(Event.prototype, 'timeStamp', { value }), ms)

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

/** Presses Ctrl+C, and returns the clipboard's text and HTML. */
async function copy({ page, context }: Tab) {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.keyboard.press('ControlOrMeta+c')
  return page.evaluate(async () => {
    const [item] = await navigator.clipboard.read()
    const read = async (type: string) => (item!.types.includes(type) ? (await item!.getType(type)).text() : '')
    return { text: await read('text/plain'), html: await read('text/html') }
  })
}

async function selectAllAndCopy(tab: Tab) {
  await tab.page.evaluate(() => (document.activeElement as HTMLElement).blur())
  await tab.page.keyboard.press('ControlOrMeta+a')
  return copy(tab)
}

test("K68a: a printed list has no secret in its address, and keeps its items' web links", () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { link } = tab
    await tab.add('https://example.com/#logging-and-monitoring')
    await tab.page.getByRole('link', { name: 'example.com' }).waitFor()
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

test('K68b: a key or a click just after `beforeprint` does not put the secret back into the address', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { link, page } = tab
    // This button opens the panel, whose address has the secret.
    await tab.cluster.focus()
    const { x, y, width, height } = (await tab.cluster.boundingBox())!
    await setEventTime(tab, 10_000)
    await send(tab, 'beforeprint')
    await setEventTime(tab, 12_900)
    const presses = [
      () => page.keyboard.press('Enter'),
      () => page.keyboard.press('Space'),
      () => page.keyboard.press('Control+p'),
      () => page.mouse.click(x + width / 2, y + height / 2),
    ]
    for (const press of presses) {
      await press()
      expect(await addressOf(tab)).toBe(`${scenario.url}#`)
    }
    await send(tab, 'afterprint')
    expect(await addressOf(tab)).toBe(link)
    await page.keyboard.press('Enter')
    expect(await addressOf(tab)).toBe(`${link}/cluster`)
  }))

test('K68b: without `afterprint`, the address returns on a later key or pointer press, a reload, or Back and Forward', () =>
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
      await setEventTime(tab, 10_000)
      await send(tab, 'beforeprint')
      await setEventTime(tab, 13_100)
      await page.dispatchEvent('body', 'keydown', { key: 'p', ctrlKey: true, repeat: true })
      expect(await addressOf(tab)).toBe(`${scenario.url}#`)
      await act()
      await tab.cluster.waitFor()
      expect(await addressOf(tab)).toBe(link)
    }
  }))

/** Opens the room that the page's address names, or a new one. Resolves to its secret. */
const openRoomOfAddress = ({ page }: Tab): Promise<string> =>
  page.evaluate(`import('/flotilla/room.js')
    .then(({ openRoom }) => openRoom({ start: {}, commands: {} }))
    .then(({ secret }) => secret)`)

test("K68g: a printed room has no secret in its address or its links, and its router's state survives", () =>
  environment.play(async (scenario) => {
    const url = `${scenario.url}examples/index.html`
    const tab = await scenario.open('A', 'A1', url)
    const secret = await openRoomOfAddress(tab)
    const state = () => tab.page.evaluate(() => [location.href, history.state, document.links[0]!.getAttribute('href')])
    await tab.page.evaluate((secret) => {
      history.replaceState(['route'], '')
      document.body.innerHTML = `<a href="board#${secret}">Board</a><svg><a href="#top"/></svg>`
    }, secret)
    const { address, links } = await print(tab)
    expect([address, links]).toEqual([`${url}#`, [`${scenario.url}examples/board`]])
    await expect.poll(state).toEqual([`${url}#${secret}`, ['route'], `board#${secret}`])
  }))

test('K68g: behind the print dialog, a page stays in its room when it opens it again, routes or reloads', () =>
  environment.play(async (scenario) => {
    const url = `${scenario.url}examples/index.html`
    const tab = await scenario.open('A', 'A1', url)
    const secret = await openRoomOfAddress(tab)
    await send(tab, 'beforeprint')
    expect(await openRoomOfAddress(tab)).toBe(secret)
    expect(await addressOf(tab)).toBe(`${url}#`)
    await tab.page.evaluate(() => history.pushState({ page: 2 }, '', '?page=2'))
    await expect.poll(() => addressOf(tab)).toBe(`${url}?page=2#`)
    await tab.page.reload()
    expect(await openRoomOfAddress(tab)).toBe(secret)
    expect(await tab.page.evaluate(() => [location.href, history.state])).toEqual([
      `${url}?page=2#${secret}`,
      { page: 2 },
    ])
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

test("K68e: the copied front page has the lists' names and no secret, and its field is copied as usual", () =>
  environment.play(async (scenario) => {
    const { link } = await scenario.createList('A', 'A1', 'Camping')
    const front = await scenario.open('A', 'A2', scenario.url)
    await front.page.getByRole('link', { name: 'Camping' }).first().waitFor()
    const { text, html } = await selectAllAndCopy(front)
    expect(text).toContain('Camping')
    expect(text + html).not.toContain(secretIn(link))

    const field = front.page.getByRole('textbox')
    await field.fill('Hiking trip')
    await field.evaluate((input: HTMLInputElement) => input.setSelectionRange(0, 6))
    expect((await copy(front)).text).toBe('Hiking')
  }))

test('K68e: the copied Share sheet has no secret, and its button still copies the link', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Picnic')
    const { page } = tab
    const secret = secretIn(tab.link)
    await page.getByRole('button', { name: 'Share' }).first().click()
    // The shortened link has the whole one as its tooltip.
    await page.locator('dialog code[title]').waitFor()
    const { text, html } = await selectAllAndCopy(tab)
    expect(text).toContain('Copy link')
    expect(text + html).not.toContain(secret)

    await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click()
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(secret)
  }))

test("K68e: the examples' copied list of games has no secret", () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A1', `${scenario.url}examples/index.html`)
    const secret = 'A'.repeat(22)
    await tab.page.evaluate(
      `import('./my-games.js').then((games) => games.rememberGame({ secret: '${secret}', me: { id: 'ada' } }))`,
    )
    await tab.page.reload()
    await tab.page.locator(`a[href$="${secret}"]`).waitFor()
    const { text, html } = await selectAllAndCopy(tab)
    expect(text).toContain('Four in a row')
    expect(text + html).not.toContain(secret)
  }))

test('K68e: the copied buzzer example has no link to its room', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A1', `${scenario.url}examples/buzzer.html`)
    const secret = secretIn((await tab.page.locator('#to-screen[href*="#"]').getAttribute('href'))!)
    const { text, html } = await selectAllAndCopy(tab)
    expect(text).toContain('Who is here')
    expect(html).not.toContain(secret)
  }))
