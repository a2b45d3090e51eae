/** The example apps that `npm start` serves, driven through their user interfaces. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, expect, onTestFinished, test } from 'vitest'
import { qrCode } from '../../client/ui/list/qr-code.ts'
import { startServer } from '../../server/server.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { TestEnvironment } from '../support/environment.ts'
import { button, expectAccessible, listed, reads } from '../support/example-page.ts'
import { builtPage, serveKeeper, type Site } from '../support/site.ts'

const environment = new TestEnvironment(serve)
const pages: Page[] = []
const problems: string[] = []
afterAll(() => environment.close())
afterEach(async () => {
  await Promise.all(pages.splice(0).map((page) => page.close()))
  expect(problems.splice(0)).toEqual([])
})

/** Creates a room with the state that version 1 of the buzzer stored. */
const OLD_BUZZER = `<link rel="icon" href="data:,"><script type="module">
  import { openRoom } from '../flotilla/room.js'
  await openRoom({ start: { question: 'What floats?', askedBy: 'ada', ends: 0, first: null, points: { Ben: 2 } }, commands: { ask() {} } })
  document.title = 'Stored'
</script>`

/** Creates a room of version 2 of the buzzer, in which Ben has a point and waits for this user's verdict. */
const SECOND_BUZZER = `<link rel="icon" href="data:,"><script type="module">
  import { openRoom } from '../flotilla/room.js'
  const scores = { ben: { name: 'Ben', points: 1 } }
  const start = { question: 'What floats?', ends: null, first: { by: 'ben', name: 'Ben' }, isSolved: false, scores }
  const room = await openRoom({ version: 2, start, commands: { ask: (state, _, { by }) => void (state.askedBy = by) } })
  await room.do.ask()
  document.title = 'Stored'
</script>`

/** Replaces the import. After `window.held = []`, the page's next command is delayed until `deliver()`. */
const DELAYING_ROOM = `import { openRoom as open } from '../flotilla/room.js'
  async function openRoom(options) {
    const room = (window.room = await open(options))
    const submit = (name) => (argument) => {
      if (window.held?.length !== 0) return room.do[name](argument)
      return new Promise((resolve) => {
        held.push(name)
        window.deliver = () => {
          const result = room.do[name](argument)
          resolve(result)
          return result.catch(() => {})
        }
      })
    }
    return Object.create(room, { do: { value: new Proxy({}, { get: (_, name) => submit(name) }) } })
  }`

/**
 * Serves the built site with more buzzers: two old ones, one with a short countdown, one whose countdown outlasts any
 * test, and one that can also delay a command.
 */
async function serve(): Promise<Site> {
  const dist = mkdtempSync(join(tmpdir(), 'flotilla-examples-'))
  cpSync(await builtPage(), dist, { recursive: true })
  const buzzer = readFileSync(join(dist, 'examples/buzzer.html'), 'utf8')
  writeFileSync(join(dist, 'examples/slow-buzzer.html'), buzzer.replace('20_000', '600_000'))
  writeFileSync(join(dist, 'examples/quick-buzzer.html'), buzzer.replace('20_000', '4_000'))
  writeFileSync(join(dist, 'examples/old-buzzer.html'), OLD_BUZZER)
  writeFileSync(join(dist, 'examples/second-buzzer.html'), SECOND_BUZZER)
  writeFileSync(
    join(dist, 'examples/late-buzzer.html'),
    buzzer.replace('20_000', '600_000').replace("import { openRoom } from '../flotilla/room.js'", DELAYING_ROOM),
  )
  const server = await startServer({ port: 0, stun: 0, dist })
  return {
    url: `http://localhost:${server.port}/`,
    close: () => server.close().finally(() => rmSync(dist, { recursive: true })),
  }
}

/** Opens a link in the browser of the user with this name. */
async function open(name: string, link: string): Promise<Page> {
  const page = await (await environment.machine(name)).context.newPage()
  pages.push(page)
  page.on('pageerror', (error) => problems.push(String(error)))
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
  await page.goto(link)
  return page
}

/** Opens an example in Ada's browser, and its link in Ben's. */
async function openInTwoBrowsers(file: string): Promise<readonly [Page, Page]> {
  const ada = await open('Ada', `${(await environment.site()).url}examples/${file}`)
  await ada.getByLabel('Your name').fill('Ada')
  const ben = await open('Ben', ada.url())
  await ben.getByLabel('Your name').fill('Ben')
  await expect.poll(() => listed(ada, 'Who is here')).toEqual(['Ada (you)', 'Ben'])
  return [ada, ben]
}

const goOnButton = (page: Page) => button(page, 'Go on without those who left')

async function ask(page: Page, question: string): Promise<void> {
  await page.getByLabel('Question').fill(question)
  await button(page, 'Ask').click()
  await page.getByRole('heading', { name: question }).waitFor()
}

async function crash(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  const crashed = page.waitForEvent('crash')
  void devtools.send('Page.crash').catch(() => {})
  await crashed
}

test('seats example: a user who picks a taken seat is told who took it first, and sees whose seat is whose', async () => {
  const [ada, ben] = await openInTwoBrowsers('seats.html')
  await button(ada, 'Seat 7, free').click()
  await button(ben, 'Seat 8, free').click()
  await reads(ben, 'Seat 8 is yours.')
  await button(ben, 'Seat 7, Ada').click()
  await reads(ben, 'Ada was first.')
  const seats = ['Seat 7, Ada', 'Seat 8, yours', 'Seat 9, free']
  const colors = await Promise.all(
    seats.map((seat) => button(ben, seat).evaluate((node) => getComputedStyle(node).backgroundColor)),
  )
  expect(new Set(colors).size).toBe(3)
  await expectAccessible(ben)
  await button(ada, 'Seat 7, yours').click()
  await reads(ada, 'Seat 7 is free again.')
})

test('seats example: a double click takes a seat, although its second click comes after the answer', async () => {
  const page = await open('Ada', `${(await environment.site()).url}examples/seats.html`)
  await button(page, 'Seat 7, free').click()
  await reads(page, 'Seat 7 is yours.')
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  // Commands run in order, so this one shows that the second click has had its effect.
  await button(page, 'Seat 8, free').press('Enter')
  await button(page, 'Seat 8, yours').waitFor()
  expect(await button(page, 'Seat 7,').getAttribute('aria-label')).toBe('Seat 7, yours')
})

test('an example copies its link, and its QR code has the address that a phone can reach', async () => {
  const page = await open('Ada', 'about:blank')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.route('**/addresses', (route) => route.fulfill({ json: { addresses: ['https://laptop.local:3443/'] } }))
  await page.goto(`${(await environment.site()).url}examples/seats.html`)
  await button(page, 'Copy link').click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(page.url())
  const { path } = qrCode(`https://laptop.local:3443/examples/seats.html${new URL(page.url()).hash}`)
  const withoutQuietZone = path.replaceAll(/M(\d+) (\d+)/g, (_, x, y) => `M${x - 4} ${y - 4}`)
  await expect
    .poll(() => page.getByRole('img', { name: 'QR code' }).locator('path').getAttribute('d'))
    .toBe(withoutQuietZone)
})

test('buzzer example: a right answer gives one point, and players with the same name have their own points', async () => {
  const [ada, ben] = await openInTwoBrowsers('slow-buzzer.html')
  for (const page of [ada, ben]) await page.getByLabel('Your name').fill('constructor')
  for (const [asker, player] of [[ada, ben] as const, [ben, ada] as const]) {
    await ask(asker, asker === ada ? 'What floats?' : 'What sinks?')
    await player
      .getByRole('timer')
      .getByText(/^\d+ s$/)
      .waitFor()
    await button(player, 'Buzz').click()
    await reads(player, 'You were first')
    await button(asker, 'The answer is right').waitFor()
    await button(asker, 'The answer is right').evaluate((node: HTMLElement) => [node.click(), node.click()])
    await reads(player, 'You get a point.')
  }
  await expect.poll(() => listed(ben, 'Points')).toEqual(['constructor: 1', 'constructor: 1'])
  await expectAccessible(ben)
})

test('buzzer example: the countdown ends and the quiz continues after the user who asked closes their tab', async () => {
  const [ada, ben] = await openInTwoBrowsers('quick-buzzer.html')
  await ask(ada, 'What floats?')
  await ben.getByRole('heading', { name: 'What floats?' }).waitFor()
  await ada.close()
  await reads(ben, 'Time is up.')
  await ask(ben, 'What sinks?')
})

test('buzzer example: a player is first only after deciding to go on, and one player is first after the sides meet', async () => {
  const [ada, ben] = await openInTwoBrowsers('slow-buzzer.html')
  const cy = await open('Cy', ada.url())
  await cy.getByLabel('Your name').fill('Cy')
  await ask(ada, 'What floats?')
  for (const page of [ben, cy]) await reads(page, 'Buzz if you know it.')
  await Promise.all([ada, cy].map(crash))
  await button(ben, 'Buzz').click()
  await goOnButton(ben).waitFor()
  expect(await ben.getByRole('status').textContent()).toBe('Buzz if you know it.')
  await goOnButton(ben).click()
  await reads(ben, 'You were first')
  // Ben's page is paused, so Cy returns to a room without him.
  const debuggerOfBen = await ben.context().newCDPSession(ben)
  await debuggerOfBen.send('Debugger.enable')
  await debuggerOfBen.send('Debugger.pause')
  const cyAgain = await open('Cy', ben.url())
  await goOnButton(cyAgain).click()
  await button(cyAgain, 'Buzz').click()
  await reads(cyAgain, 'You were first')
  await debuggerOfBen.send('Debugger.disable')
  const statuses = async () =>
    (await Promise.all([ben, cyAgain].map((page) => page.getByRole('status').textContent()))).join(' | ')
  const agreed = /^(?:You were first: answer! \| Ben was first\.|Cy was first\. \| You were first: answer!)$/
  await expect.poll(statuses, { timeout: 60_000 }).toMatch(agreed)
})

test('buzzer example: a room stored by version 1 keeps its points', async () => {
  const page = await open('Ada', `${(await environment.site()).url}examples/old-buzzer.html`)
  await expect.poll(() => page.title()).toBe('Stored')
  await page.goto(page.url().replace('old-buzzer', 'buzzer'))
  await ask(page, 'What sinks?')
  await expect.poll(() => listed(page, 'Points')).toEqual(['Ben: 2'])
})

test('buzzer example: a question that is typed and entered before the room has opened stays in its field', async () => {
  const page = await open('Ada', 'about:blank')
  let release = () => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route('**/room.js', (route) => released.then(() => route.continue()))
  await page.goto(`${(await environment.site()).url}examples/slow-buzzer.html`, { waitUntil: 'commit' })
  await page.getByLabel('Question').fill('What floats?')
  await page.keyboard.press('Enter')
  release()
  await reads(page, 'Ask a question to start.')
  expect(await page.getByLabel('Question').inputValue()).toBe('What floats?')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: 'What floats?' }).waitFor()
})

/** Presses a button in late-buzzer.html. The returned function delivers its command, and awaits the result. */
async function pressLate(page: Page, name: string): Promise<() => Promise<unknown>> {
  await page.evaluate('window.held = []')
  await button(page, name).press('Enter')
  expect(await page.evaluate('held.length')).toBe(1)
  return () => page.evaluate('deliver()')
}

async function buzz(page: Page): Promise<void> {
  await reads(page, 'Buzz if you know it.')
  await button(page, 'Buzz').click()
  await reads(page, 'You were first')
}

const statusOf = (page: Page) => page.getByRole('status').textContent()

test('buzzer example: a late buzz counts neither for the next question nor after a wrong answer', async () => {
  const [ada, ben] = await openInTwoBrowsers('late-buzzer.html')
  await ask(ada, 'What floats?')
  await reads(ben, 'Buzz if you know it.')
  const deliverFirst = await pressLate(ben, 'Buzz')
  await ask(ada, 'What sinks?')
  await ben.getByRole('heading', { name: 'What sinks?' }).waitFor()
  await deliverFirst()
  expect(await statusOf(ben)).toBe('Buzz if you know it.')
  const deliverSecond = await pressLate(ben, 'Buzz')
  await buzz(ben)
  await button(ada, 'Wrong').click()
  await reads(ben, 'Buzz if you know it.')
  await deliverSecond()
  expect(await statusOf(ben)).toBe('Buzz if you know it.')
})

test('buzzer example: a late verdict does not decide the next answer', async () => {
  const [ada, ben] = await openInTwoBrowsers('late-buzzer.html')
  await ask(ada, 'What floats?')
  await buzz(ben)
  await reads(ada, 'Ben was first.')
  const deliver = await pressLate(ada, 'The answer is right')
  await button(ada, 'Wrong').click()
  await reads(ada, 'Waiting for somebody to buzz.')
  await buzz(ben)
  await reads(ada, 'Ben was first.')
  await deliver()
  expect(await statusOf(ada)).toBe('Ben was first.')
})

test('buzzer example: a late question does not replace a newer one, and returns to its field', async () => {
  const [ada, ben] = await openInTwoBrowsers('late-buzzer.html')
  await ben.getByLabel('Question').fill('What sinks?')
  const deliver = await pressLate(ben, 'Ask')
  await ask(ada, 'What floats?')
  await deliver()
  expect(await ben.locator('#asked').textContent()).toBe('What floats?')
  await ben.getByRole('alert').getByText('“What sinks?” was not asked').waitFor()
  await expectAccessible(ben)
  await button(ben, 'Ask').click()
  await ada.getByRole('heading', { name: 'What sinks?' }).waitFor()
})

test('buzzer example: a room stored by version 2 continues, and accepts the commands of that version', async () => {
  const ada = await open('Ada', `${(await environment.site()).url}examples/second-buzzer.html`)
  await expect.poll(() => ada.title()).toBe('Stored')
  await ada.goto(ada.url().replace('second-buzzer', 'late-buzzer'))
  await button(ada, 'The answer is right').click()
  await expect.poll(() => listed(ada, 'Points')).toEqual(['Ben: 2'])
  const cy = await open('Cy', ada.url())
  await reads(cy, 'Ben gets a point.')
  await ada.evaluate('room.do.ask("What sinks?")')
  await cy.evaluate('room.do.buzz("Cy")')
  await ada.evaluate('room.do.judge(true)')
  await expect.poll(() => listed(ada, 'Points')).toEqual(['Ben: 2', 'Cy: 1'])
})

test("four in a row example: a move counts although the other player's tab closes at the same moment, and the winning line is marked", async () => {
  const [ada, ben] = await openInTwoBrowsers('four.html')
  await button(ada, 'Column 1').click()
  await reads(ben, 'Drop a piece to play yellow.')
  // The other tab closes before it can acknowledge the move.
  await Promise.all([button(ben, 'Column 2').click(), ada.close()])
  await reads(ben, 'Waiting for red to move.')
  const back = await open('Ada', ben.url())
  for (const [k, column] of [1, 2, 1, 2, 1].entries()) {
    const player = k % 2 === 0 ? back : ben
    await reads(player, 'Your turn.')
    await button(player, `Column ${column}`).press('Enter')
  }
  await reads(back, 'You have won.')
  await reads(ben, 'Four in a row for red.')
  await expect.poll(() => listed(ben, 'Players')).toEqual(['Ada', 'You'])
  await expect.poll(() => button(ben, 'Column 1: red, red, red, red').locator('.winning').count()).toBe(4)
  await expect.poll(() => ben.locator('.winning').count()).toBe(4)
  await ben.getByText('The server is not keeping this game').waitFor()
  await expectAccessible(ben)
  await back.close()
  await expect.poll(() => listed(ben, 'Players')).toEqual(['Ada (away)', 'You'])
})

test('four in a row example: players who are never there together keep their colours, and a move waits for the server', async () => {
  const server = await serveKeeper()
  onTestFinished(() => server.close())
  const ada = await open('Ada', `${server.url}examples/four.html`)
  await ada.getByText('The server keeps this game').waitFor()
  await button(ada, 'Column 1').click()
  await reads(ada, 'Waiting for yellow to move.')
  await ada.close()
  const ben = await failingPage('Ben')
  await ben.goto(ada.url())
  await reads(ben, 'Drop a piece to play yellow.')
  await expect.poll(() => listed(ben, 'Players')).toEqual([expect.stringContaining('(away)'), 'Free'])
  await server.kill()
  await button(ben, 'Column 2').click()
  await ben.getByRole('alert').getByText('Waiting for the server').waitFor()
  expect(await goOnButton(ben).count()).toBe(0)
  await server.restart()
  await reads(ben, 'Waiting for red to move.')
  await ben.close()
  const back = await open('Ada', ada.url())
  await reads(back, 'Your turn.')
  await back.close()
})

test('the list of examples has no axe violations', async () => {
  await expectAccessible(await open('Ada', `${(await environment.site()).url}examples/`))
})

test.each(['seats', 'buzzer', 'four'])(
  '%s example: a link to a room with no members online tells the user what to do',
  async (name) => {
    const page = await open('Ben', `${(await environment.site()).url}examples/${name}.html#AAECAwQFBgcICQoLDA0ODw`)
    await page.getByText('ask whoever sent the link to open it').waitFor()
  },
)

/** A page whose errors are expected. */
async function failingPage(name: string): Promise<Page> {
  const page = await open(name, 'about:blank')
  return page.removeAllListeners('pageerror').removeAllListeners('console')
}

test.each(['seats', 'buzzer', 'four'])(
  '%s example: an incomplete link is explained, and the user can start a new room',
  async (name) => {
    const page = await failingPage('Ben')
    await page.goto(`${(await environment.site()).url}examples/${name}.html#AAECAwQFBgcICQoLDA0OD`)
    await reads(page, 'This link is incomplete.')
    await page.getByRole('link', { name: 'Start a new room' }).click()
    await page.getByLabel('Your name').waitFor()
  },
)

test('an example joins the room when the whole link is pasted over an incomplete link', async () => {
  const ada = await open('Ada', `${(await environment.site()).url}examples/seats.html`)
  await reads(ada, 'Take a seat.')
  const ben = await failingPage('Ben')
  await ben.goto(ada.url().slice(0, -1))
  await reads(ben, 'This link is incomplete.')
  await ben.goto(ada.url())
  await expect.poll(() => listed(ada, 'Who is here')).toHaveLength(2)
})

test('an example tells an invited user that the server does not answer, until it does', async () => {
  const ada = await open('Ada', `${(await environment.site()).url}examples/seats.html`)
  await reads(ada, 'Take a seat.')
  const ben = await failingPage('Ben')
  const unblock = await blockSignaling(ben)
  await ben.goto(ada.url())
  await ben.getByText('The server does not answer').waitFor()
  expect(await ben.getByRole('alert').textContent()).not.toContain('Nobody who has this room')
  await unblock()
  await ben.getByRole('alert').waitFor({ state: 'hidden' })
})

test('an example asks for a name on the first screen of a phone, and draws no QR code of a localhost link', async () => {
  const page = await open('Ada', 'about:blank')
  await page.setViewportSize({ width: 375, height: 667 })
  await page.route('**/addresses', (route) => route.fulfill({ json: { addresses: [] } }))
  await page.goto(`${(await environment.site()).url}examples/seats.html`)
  await page.getByText('This link works only on this computer.').waitFor()
  expect.soft(await page.getByRole('img', { name: 'QR code' }).count()).toBe(0)
  expect(await page.getByLabel('Your name').evaluate((node) => node.getBoundingClientRect().bottom)).toBeLessThan(667)
})

test("four in a row example: a reaction appears in both browsers with its sender's name, and disappears", async () => {
  const [ada, ben] = await openInTwoBrowsers('four.html')
  const bubbles = [ada.getByRole('log').getByText('😢 Ben'), ben.getByRole('log').getByText('😢 You')]
  await Promise.all([...bubbles.map((bubble) => bubble.waitFor()), button(ben, 'Cry').press('Enter')])
  for (const bubble of bubbles) await bubble.waitFor({ state: 'detached' })
})
