/** A page that lists twenty kept games: with `readRoom`, and with `openRoom` of release 0.6.0, which had no other way. */
import type { BrowserContext, Page } from 'playwright-core'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { p50, round, type Figures } from './figures.ts'
import { SETTLE_MS } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import type { Options } from './options.ts'
import type { Listing } from './seats-page/games.ts'
import { pause } from './tabs.ts'
import { countNextTab, openRecorded } from './timeline.ts'

const GAMES = 20
const VISITS = 6
const MOVES_PER_VISIT = 5

interface Player {
  readonly browser: BrowserContext
  readonly url: string
}

interface Sample extends Pick<Listing, 'ms'> {
  /** In KiB. */
  readonly down: number
}

export async function gameList(options: Options): Promise<Figures> {
  const release = unpackReleasedPrograms('0.6.0')
  return Testbed.run(options, async (testbed) => {
    const url = await testbed.seatsUrl('games', '')
    const released = { browser: testbed.browsers[0], url }
    const current = { browser: testbed.browsers[1], url }
    await released.browser.route('**/room.js', (route) => route.fulfill({ path: release.roomLibrary }))
    const links = await testbed.withRoundTrip(0, () => playGames([released, current]))
    const samples = await testbed.sample(async () => ({
      read: await listGames(current, links, 'readRoom'),
      open: await listGames(released, links, 'openRoom'),
    }))
    const median = (method: 'read' | 'open', figure: keyof Sample): number =>
      round(p50(samples.map((sample) => sample[method][figure])), 0)
    return {
      game_list_read_ms: median('read', 'ms'),
      game_list_read_down_kb: median('read', 'down'),
      game_list_open_released_ms: median('open', 'ms'),
      game_list_open_released_down_kb: median('open', 'down'),
    }
  }).finally(() => release.remove())
}

/** The players visit every game in turns. Returns the links. */
async function playGames(players: readonly Player[]): Promise<readonly string[]> {
  const links = Array.from({ length: GAMES }, () => '')
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await openGames(players[visit % players.length]!)
    for (const [k, link] of links.entries()) {
      links[k] = await page.evaluate((args) => window.games.play(...args), [link, MOVES_PER_VISIT] as const)
    }
    await page.close()
  }
  return links
}

async function listGames(player: Player, links: readonly string[], method: 'readRoom' | 'openRoom'): Promise<Sample> {
  await pause(SETTLE_MS)
  const bytes = countNextTab(player.browser)
  const page = await openGames(player)
  const { ms, moves } = await page.evaluate((args) => window.games.list(...args), [links, method] as const)
  if (moves.some((count) => count !== VISITS * MOVES_PER_VISIT)) {
    throw new Error(`${method} missed moves: ${moves.join()}`)
  }
  await page.close()
  return { ms, down: bytes.down / 1_024 }
}

async function openGames({ browser, url }: Player): Promise<Page> {
  const page = await openRecorded(browser, url)
  await page.waitForFunction(() => 'games' in window)
  return page
}
