/** The example Four in a row as a game over days: outdated boards, other devices, gone games, and the list of games. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from 'playwright-core'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { qrCode } from '../../client/ui/list/qr-code.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { TestEnvironment } from '../support/environment.ts'
import { button, expectAccessible, listed, reads } from '../support/example-page.ts'
import { bundledProgram } from '../support/server-bundle.ts'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'

const REFUSED = 'The board had already changed, so your tap did not count.'
const BLOCK_LOCAL_STORAGE = `Object.defineProperty(window, 'localStorage', {
  get() { throw new DOMException('Access is denied for this document.', 'SecurityError') },
})`

const errors: string[] = []
let folder: string
let server: SiteProcess
/** New for each test: a server can get an earlier test's port, whose games a shared browser would list. */
let environment: TestEnvironment
beforeEach(async () => {
  environment = new TestEnvironment()
  folder = mkdtempSync(join(tmpdir(), 'four-'))
  server = await serveSiteProcess({ KEEP: join(folder, 'lists') })
})
afterEach(async () => {
  await environment.close()
  await server.close()
  rmSync(folder, { recursive: true })
  expect(errors.splice(0)).toEqual([])
})

/** Opens a link in the browser with this name. */
async function open(browser: string, link: string): Promise<Page> {
  const page = await (await environment.machine(browser)).context.newPage()
  page.on('pageerror', (error) => errors.push(String(error)))
  await page.goto(link)
  return page
}

/** Opens the browser's stored copy of a game. Also returns a function that ends the outage. */
async function openOffline(browser: string, link: string): Promise<readonly [Page, () => Promise<void>]> {
  const page = await open(browser, 'about:blank')
  const reconnect = await blockSignaling(page)
  await page.goto(link)
  await reads(page, 'This board may be out of date.')
  return [page, reconnect]
}

const column = (page: Page, number: number) => button(page, `Column ${number}`)
const pieces = (page: Page) => page.locator('#board .piece').count()
const personalLink = (page: Page) => page.getByLabel('Your personal link').inputValue()
/** The lines of each listed game, without its date. */
const games = async (page: Page) =>
  (await listed(page, 'Your games')).map((text) => text.split(/\n+/).toSpliced(1, 1).join(' | '))

/** Drops a piece, and waits until that is agreed. */
async function move(page: Page, number: number): Promise<void> {
  await column(page, number).click()
  await page
    .getByRole('status')
    .getByText(/^(?:Waiting for|You have won)/)
    .waitFor()
}

async function eraseGame(page: Page): Promise<void> {
  await button(page, 'New game').click()
  await button(page, 'Erase it').click()
}

/** Ada has played column 1 and Ben column 2, so it is Ada's turn. */
async function startGame(nameOfBen = 'Ben'): Promise<{ ada: Page; ben: Page; link: string }> {
  const ada = await open('Ada', `${server.url}examples/four.html`)
  await ada.getByLabel('Your name').fill('Ada')
  await move(ada, 1)
  const ben = await open('Ben', ada.url())
  await ben.getByLabel('Your name').fill(nameOfBen)
  await move(ben, 2)
  await reads(ada, 'Your turn.')
  await expect.poll(() => listed(ada, 'Players')).toEqual(['You', nameOfBen])
  await expect.poll(() => listed(ben, 'Players')).toEqual(['Ada', 'You'])
  return { ada, ben, link: ada.url() }
}

/** Closes Ada's first browser, whose copy then ages, and continues in her second. */
async function changeDevice(ada: Page): Promise<Page> {
  const link = await personalLink(ada)
  await ada.close()
  const laptop = await open('Laptop', link)
  await reads(laptop, 'Your turn.')
  return laptop
}

test("O34: a tap on a stored board that shows the opponent's turn is ignored, although the opponent has moved", async () => {
  const { ada, ben, link } = await startGame()
  await ben.close()
  await move(ada, 3)
  const [phone, reconnect] = await openOffline('Ben', link)
  expect(await pieces(phone)).toBe(2)
  expect(await column(phone, 7).getAttribute('aria-disabled')).toBe('true')
  await column(phone, 7).press('Enter')
  expect(await pieces(phone)).toBe(2)
  await reconnect()
  await reads(phone, 'Your turn.')
  // The column has kept the keyboard's focus.
  await phone.keyboard.press('Enter')
  await button(ada, 'Column 7: yellow').waitFor()
  expect(await pieces(ada)).toBe(4)
})

test('O33: a move without a network is drawn as not sent, also after a reload, and counts when the network returns', async () => {
  const { ada, ben, link } = await startGame()
  await ada.close()
  const [phone, reconnect] = await openOffline('Ada', link)
  await column(phone, 7).click()
  await reads(phone, 'Your move is not sent yet.')
  await phone.reload()
  await reads(phone, 'Your move is not sent yet.')
  expect(await button(phone, 'Column 7: red').locator('.unsent').count()).toBe(1)
  expect(await column(phone, 6).isDisabled()).toBe(true)
  await reconnect()
  await reads(phone, 'Waiting for yellow to move.')
  expect(await phone.locator('.unsent').count()).toBe(0)
  await button(ben, 'Column 7: red').waitFor()
})

test('O33b: a move that was made offline arrives once its player opens the list of games', async () => {
  const { ada, ben, link } = await startGame()
  await ada.close()
  const [phone] = await openOffline('Ada', link)
  await column(phone, 7).click()
  await reads(phone, 'Your move is not sent yet.')
  await phone.goto(`${server.url}examples/index.html`)
  await expect
    .poll(() => games(phone))
    .toEqual(['Four in a row | Your move is not sent yet. Open the game to see why. | Remove'])
  await phone.close()
  const list = await open('Ada', `${server.url}examples/index.html`)
  await button(ben, 'Column 7: red').waitFor()
  await expect.poll(() => games(list)).toEqual(['Against Ben | Waiting for yellow to move.'])
})

test.each([
  ['a later turn', false, 4],
  ['the same turn of a new game', true, 2],
])("a move on an outdated board is refused when it is the player's turn again, at %s", async (_, isNewGame, count) => {
  const { ada, ben, link } = await startGame()
  const laptop = await changeDevice(ada)
  if (isNewGame) await eraseGame(laptop)
  await move(laptop, 3)
  await button(ben, 'Column 3: red').waitFor()
  await move(ben, 4)
  const [phone, reconnect] = await openOffline('Ada', link)
  await column(phone, 7).click()
  await button(phone, 'Column 7: red').waitFor()
  await reconnect()
  await phone.getByRole('alert').getByText(REFUSED).waitFor()
  await reads(phone, 'Your turn.')
  await button(phone, 'Column 7: empty').waitFor()
  expect(await pieces(phone)).toBe(count)
})

test.each(['the game', 'the list of games'])(
  'O39: a move that waited offline and is refused at the next visit is explained in %s',
  async (where) => {
    const { ada, ben, link } = await startGame()
    await move(await changeDevice(ada), 3)
    await button(ben, 'Column 3: red').waitFor()
    const [phone] = await openOffline('Ada', link)
    await column(phone, 7).click()
    await reads(phone, 'Your move is not sent yet.')
    await phone.goto('about:blank')
    const next = await open('Ada', where === 'the game' ? link : `${server.url}examples/index.html`)
    await next.getByRole('alert').getByText(`Your earlier move was refused. ${REFUSED}`).waitFor()
  },
)

test('New game on an outdated board does not erase the game that has begun since', async () => {
  const { ada, ben, link } = await startGame()
  const laptop = await changeDevice(ada)
  await eraseGame(laptop)
  await move(laptop, 3)
  await button(ben, 'Column 3: red').waitFor()
  await move(ben, 4)
  const [phone, reconnect] = await openOffline('Ada', link)
  await eraseGame(phone)
  await reconnect()
  await phone.getByRole('alert').getByText(REFUSED).waitFor()
  await reads(phone, 'Your turn.')
  await button(phone, 'Column 4: yellow').waitFor()
})

test('New game asks before it erases a running game, does not ask after a win, and is not offered to a spectator', async () => {
  const { ada, ben, link } = await startGame()
  const cy = await open('Cy', link)
  await reads(cy, 'Waiting for red to move.')
  expect(await button(cy, 'New game').count()).toBe(0)
  await cy.close()
  for (const key of ['Enter', 'Escape']) {
    await button(ben, 'New game').press('Enter')
    await ben.getByRole('dialog', { name: 'Erase this game?' }).waitFor()
    if (key === 'Escape') await expectAccessible(ben)
    await ben.keyboard.press(key)
    await ben.getByRole('dialog').waitFor({ state: 'hidden' })
  }
  for (const [k, number] of [1, 2, 1, 2, 1].entries()) await move(k % 2 === 0 ? ada : ben, number)
  await reads(ben, 'Four in a row for red.')
  await button(ben, 'New game').click()
  await reads(ada, 'You won game 1. Drop a piece to play red.')
  expect(await pieces(ada)).toBe(0)
})

test('O30: a personal link continues the seat on another device, whose address, link and QR code do not carry it', async () => {
  const { ada, ben, link } = await startGame()
  await ada.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await ada.getByText('Continue on another device').click()
  await ada.getByRole('button', { name: 'Copy', exact: true }).click()
  await expect.poll(() => ada.evaluate(() => navigator.clipboard.readText())).toBe(await personalLink(ada))
  await expectAccessible(ada)
  const laptop = await open('Laptop', 'about:blank')
  await laptop.route('**/addresses', (route) => route.fulfill({ json: { addresses: ['https://laptop.local:3443/'] } }))
  await laptop.goto(await personalLink(ada))
  await move(laptop, 3)
  await button(ada, 'Column 3: red').waitFor()
  expect(await listed(ben, 'Who is here')).toEqual(['Ben (you)', 'Ada'])
  expect([laptop.url(), await laptop.getByLabel('Link', { exact: true }).inputValue()]).toEqual([link, link])
  const { path } = qrCode(`https://laptop.local:3443/examples/four.html${new URL(link).hash}`)
  await expect
    .poll(() => laptop.locator('#qr path').getAttribute('d'))
    .toBe(path.replaceAll(/M(\d+) (\d+)/g, (_, x, y) => `M${x - 4} ${y - 4}`))
  await laptop.close()
  await move(ben, 4)
  await reads(await open('Laptop', link), 'Your turn.')
})

test('O30: a visitor is offered only the seat of an absent player, and can take it and give it up', async () => {
  const { ada, ben, link } = await startGame()
  await move(ada, 3)
  await ben.close()
  await expect.poll(() => listed(ada, 'Players')).toEqual(['You', 'Ben (away)'])
  expect(await button(ada, 'Continue as').count()).toBe(0)
  const browser = await open('Laptop', link)
  await expect.poll(() => button(browser, 'Continue as').allInnerTexts()).toEqual(['Continue as Ben (yellow)'])
  await expectAccessible(browser)
  await button(browser, 'Continue as Ben').click()
  await reads(browser, 'Your turn.')
  await move(browser, 4)
  await expect.poll(() => listed(ada, 'Players')).toEqual(['You', 'Ben'])
  expect(browser.url()).toBe(link)
  await browser.getByText('Continue on another device').click()
  await button(browser, 'This is not my seat').click()
  await button(browser, 'Continue as Ben').waitFor()
})

test('without localStorage, a personal link keeps its seat through a reload, and the index page lists no games', async () => {
  const { ada } = await startGame()
  const laptop = await open('Laptop', 'about:blank')
  await laptop.addInitScript(BLOCK_LOCAL_STORAGE)
  await laptop.goto(await personalLink(ada))
  await reads(laptop, 'Your turn.')
  await laptop.reload()
  await move(laptop, 3)
  await laptop.goto(`${server.url}examples/`)
  await laptop.getByRole('link', { name: 'Four in a row' }).waitFor()
  expect(await laptop.getByText('Your games').isVisible()).toBe(false)
})

const NOT_ON_SERVER =
  'Four in a row | The server no longer has this game. Open it before you remove it: you may have the only copy. | Remove'

test('O32: a deleted game is shown as gone to a newcomer and to its player, who can remove it from the list', async () => {
  const { ada, ben, link } = await startGame()
  await Promise.all([ada.close(), ben.close()])
  await server.kill()
  const { room } = keysOf(new URL(link).hash.slice(1))
  await promisify(execFile)(process.execPath, [await bundledProgram('keeper/commands'), 'delete', room], {
    env: { ...process.env, KEEP: join(folder, 'lists') },
  })
  await server.restart()
  for (const browser of ['Cy', 'Ada']) {
    const page = await open(browser, link)
    await reads(page, 'This game is gone.')
    expect(await page.getByRole('button').count()).toBe(0)
    await expectAccessible(page)
    if (browser === 'Cy') {
      await page.getByRole('link', { name: 'Start a new game' }).click()
      await reads(page, 'Drop a piece to play red.')
    }
    await page.close()
  }
  const index = await open('Ada', `${server.url}examples/`)
  await expect.poll(() => games(index)).toEqual([NOT_ON_SERVER])
  await button(index, 'Remove').click()
  await index.reload()
  expect(await games(index)).toEqual([])
})

test('O32: a game that the server has lost is gone for a newcomer, until a player goes on from their copy', async () => {
  const { ada, ben, link } = await startGame()
  await Promise.all([ada.close(), ben.close()])
  await server.kill()
  rmSync(join(folder, 'lists'), { recursive: true })
  await server.restart()
  const cy = await open('Cy', link)
  await reads(cy, 'This game is gone.')
  const back = await open('Ada', `${server.url}examples/`)
  await expect.poll(() => games(back)).toEqual([NOT_ON_SERVER])
  await back.locator('#games a').click()
  await back.getByRole('alert').getByText('The server no longer has this game.').waitFor()
  await button(back, 'Go on from this copy').click()
  await back.getByText('The server keeps this game').waitFor()
  await move(back, 3)
  await button(cy, 'Column 3: red').waitFor()
})

test('O31: the index page lists games with whose turn it is, shows names as text, and says when the server is away', async () => {
  const name = '<img src=x onerror=ben()>'
  const { ada, ben } = await startGame(name)
  await ada.goto(`${server.url}examples/four.html`)
  await move(ada, 4)
  await ada.getByRole('link', { name: 'Examples' }).click()
  await expect
    .poll(() => games(ada))
    .toEqual([
      'No opponent yet | Waiting for yellow to move. The seat is free, so send the link.',
      `Against ${name} | Your turn.`,
    ])
  await expect.poll(() => listed(ben, 'Players')).toEqual(['Ada (away)', 'You'])
  await expectAccessible(ada)
  await ada.getByRole('link', { name }).click()
  await move(ada, 3)
  await ada.goBack()
  await expect.poll(() => games(ada)).toContain(`Against ${name} | Waiting for yellow to move.`)
  await blockSignaling(ada)
  await ada.reload()
  await expect
    .poll(() => games(ada))
    .toEqual(Array(2).fill('Four in a row | The server does not answer. Try again later.'))
})

test("O38b: removing a finished game from the index page deletes this browser's copy", async () => {
  const { ada, ben } = await startGame()
  for (let round = 0; round < 2; round++) {
    await move(ada, 1)
    await reads(ben, 'Your turn.')
    await move(ben, 2)
    await reads(ada, 'Your turn.')
  }
  await move(ada, 1)
  await ada.getByRole('link', { name: 'Examples' }).click()
  const journals = () => ada.evaluate('navigator.storageBuckets.keys()')
  expect(await journals()).toHaveLength(1)
  await button(ada, 'Remove').click()
  await expect.poll(journals).toEqual([])
})
