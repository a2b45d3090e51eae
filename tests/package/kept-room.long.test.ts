/** The turn-based game of docs/rooms.md on a static host, with the packed package's server and two real browsers. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { keysOf } from '../../shared/wire/keys.ts'
import { startChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { secretsOf, serveSearchableSite } from '../support/searchable-site.ts'
import { startStaticHost } from './app-server.ts'
import { block, OTHER_ORIGIN } from './manual.ts'
import { Packed } from './packed.ts'

/** Long enough not to occur in ciphertext by chance. */
const WORDS = ['thunderstorm', 'marshmallows', 'strawberries', 'screwdrivers', 'spreadsheets', 'storytelling']

const packed = new Packed()
beforeAll(() => packed.install(), 300_000)
afterAll(() => packed.remove())

/** Opens the game in a player's browser, runs `work`, and quits the browser. Returns the page's address. */
type Visit = (link: string, work: (page: Page) => Promise<void>) => Promise<string>

function newPlayer(name: string): Visit {
  return async (link, work) => {
    const browser = await startChromium({ profile: join(packed.folder, name) })
    try {
      const page = await browser.context.newPage()
      const problems: string[] = []
      page.on('pageerror', (error) => problems.push(String(error)))
      page.on('dialog', (dialog) => void dialog.dismiss().then(() => problems.push(dialog.message())))
      await page.goto(link)
      await work(page)
      expect(problems).toEqual([])
      return page.url()
    } finally {
      await browser.close()
    }
  }
}

async function expectChain(page: Page, length: number, status: string): Promise<void> {
  await expect
    .poll(() => page.locator('#chain, output').allTextContents())
    .toEqual([WORDS.slice(0, length).join(' '), status])
}

async function submit(page: Page, word: string): Promise<void> {
  await page.getByLabel('Word').fill(word)
  await page.getByRole('button').click()
}

/** Finds the earlier words, and adds the next. */
const turn = (nth: number) => async (page: Page) => {
  await expectChain(page, nth, 'Your turn')
  await submit(page, WORDS[nth]!)
  await expectChain(page, nth + 1, nth + 1 === WORDS.length ? 'Complete' : 'Their turn')
}

test.skipIf(!isPosix)(
  'two browsers that never run together finish a game through a killed server and a restored backup, and the server can read none of it',
  async () => {
    const files = join(packed.folder, 'site')
    mkdirSync(files)
    const host = await startStaticHost(files)
    const settings = { KEEP_ROOMS: new URL(host).origin, STUN_PORT: 'off' }
    const server = await serveSearchableSite(settings, join(packed.modules, '.bin/flotilla'))
    onTestFinished(() => server.close())
    const game = block('words.html')
    expect(game).not.toContain('goOn')
    writeFileSync(join(files, 'words.html'), game.replace(OTHER_ORIGIN, server.url))
    const [ada, ben] = [newPlayer('ada'), newPlayer('ben')]

    const link = await ada(`${host}words.html`, turn(0))
    await ben(link, async (page) => {
      await expectChain(page, 1, 'Your turn')
      await server.kill()
      await submit(page, WORDS[1]!)
      await expectChain(page, 1, 'Waiting for server')
      await server.restart()
      await expectChain(page, 2, 'Their turn')
    })
    await server.run('backup')
    await ada(link, turn(2))

    await server.kill()
    await server.run('restore')
    await server.restart()
    // Only Ada's browser has the third word now, and it returns with her next visit.
    await ben(link, (page) => expectChain(page, 2, 'Their turn'))
    await ada(link, (page) => expectChain(page, 3, 'Their turn'))
    await ben(link, turn(3))
    await ada(link, turn(4))
    await ben(link, turn(5))

    const searchAll = async (): Promise<void> => {
      expect(await server.search(...secretsOf(link), ...WORDS, 'lastPlayer')).toEqual([])
      // What the server may know is found, so the search does read each place.
      const { room } = keysOf(new URL(link).hash.slice(1))
      expect(await server.search(room, 'Flotilla is at')).toEqual(['files', 'records', 'backup', 'log', 'received'])
    }
    await searchAll()
    await server.run('backup')
    await searchAll()
  },
)
