/** Two players who are never online together, in a room that the server keeps and with y-websocket. */
import { randomBytes } from 'node:crypto'
import type { BrowserContext } from 'playwright-core'
import { p50, round, type Figures } from './figures.ts'
import { EDITS, SETTLE_MS } from './latency-lists.ts'
import { Testbed, type SeatsKind } from './latency-testbed.ts'
import type { Options } from './options.ts'
import { takeSeats, timeUntilSeen, untilSeen } from './seats-site.ts'
import { closeTabs, pause } from './tabs.ts'
import { countNextTab, openRecorded } from './timeline.ts'

const SEATS = 100
/** As base64, 1,000 characters. */
const SEAT_BYTES = 750
/** Added to the round trip, so that each command is alone, and falls on another phase of the heartbeat. */
const COMMAND_GAP_MS = 87

interface Game {
  readonly prefix: string
  /** Both players use it for every visit, so that they find what they have stored. */
  readonly url: string
  /** How many seats are taken. */
  seats: number
  readonly visits: Visit[]
}

interface Visit {
  /** Until the page had every seat, including the one that the other player has taken since its last visit. */
  readonly ms: number
  /** Until it had any seats, which may be those that its browser has stored. */
  readonly shownMs: number
  /** In KiB. */
  readonly up: number
  readonly down: number
}

export function keptRoom(options: Options): Promise<Figures> {
  return Testbed.run(options, async (testbed) => {
    const [ada, ben] = testbed.browsers
    const ours = await closedGame(testbed, 'kept', 'kept_room')
    const early = await closedGame(testbed, 'kept', 'kept_room_early', { early: '' })
    const theirs = await closedGame(testbed, 'y-websocket', 'kept_room_y_websocket')
    // The games alternate, so that a change in the machine's load affects both.
    const takeTurn = async (player: BrowserContext): Promise<void> => {
      for (const game of [ours, early, theirs]) game.visits.push(await visit(player, game))
    }
    await takeTurn(ben)
    await testbed.sample(() => takeTurn(ada).then(() => takeTurn(ben)))
    const commands = await timeSeats(testbed, ours, [ada])
    return {
      kept_room_command_ms: round(p50(commands), 1),
      kept_room_command_ms_max: round(Math.max(...commands), 1),
      kept_room_y_websocket_edit_ms: round(p50(await timeSeats(testbed, theirs, [ada, ben])), 1),
      ...visitFigures(ours),
      ...visitFigures(early),
      ...visitFigures(theirs),
    }
  })
}

/** The first browser creates the game, and fills it with 100 kB. `query` is added to the address of later visits. */
function closedGame(
  testbed: Testbed,
  kind: SeatsKind,
  prefix: string,
  query: Readonly<Record<string, string>> = {},
): Promise<Game> {
  return testbed.withRoundTrip(0, async () => {
    const url = new URL(await testbed.seatsUrl(kind, kind === 'kept' ? '' : 'game'))
    const page = await openRecorded(testbed.browsers[0], url.href)
    await untilSeen(page, 0)
    const texts = Array.from({ length: SEATS }, () => randomBytes(SEAT_BYTES).toString('base64'))
    await page.evaluate((all) => all.forEach((text, k) => window.seats.take(k + 1, text)), texts)
    await untilSeen(page, SEATS)
    const room = await page.evaluate(() => window.seats.link)
    for (const [name, value] of Object.entries({ ...query, room })) url.searchParams.set(name, value)
    await pause(SETTLE_MS)
    await page.close()
    return { prefix, url: url.href, seats: SEATS, visits: [] }
  })
}

async function visit(player: BrowserContext, game: Game): Promise<Visit> {
  const bytes = countNextTab(player)
  const page = await openRecorded(player, game.url)
  const ms = await timeUntilSeen(page, game.seats)
  const shownMs = await page.evaluate(() => Math.min(...window.seats.seen.values()) - performance.timeOrigin)
  await takeSeats(page, page, { first: ++game.seats, count: 1 })
  await pause(SETTLE_MS)
  await page.close()
  return { ms, shownMs, up: bytes.up / 1_024, down: bytes.down / 1_024 }
}

/** The first player takes seats one by one. Returns how long each took to reach the last player. */
async function timeSeats({ options }: Testbed, game: Game, players: readonly BrowserContext[]): Promise<number[]> {
  const pages = await Promise.all(players.map((player) => openRecorded(player, game.url)))
  for (const page of pages) await untilSeen(page, game.seats)
  await pause(SETTLE_MS)
  const seats = { first: game.seats + 1, count: EDITS, gap: options.roundTrip + COMMAND_GAP_MS }
  return takeSeats(pages[0]!, pages.at(-1)!, seats).finally(() => closeTabs(pages))
}

function visitFigures({ prefix, visits: [first, ...later] }: Game): Figures {
  const all = (figure: keyof Visit): number[] => later.map((one) => one[figure])
  return {
    [`${prefix}_first_ms`]: round(first!.ms, 0),
    [`${prefix}_first_down_kb`]: round(first!.down, 1),
    [`${prefix}_first_up_kb`]: round(first!.up, 1),
    [`${prefix}_return_ms`]: round(p50(all('ms')), 0),
    [`${prefix}_return_ms_max`]: round(Math.max(...all('ms')), 0),
    [`${prefix}_return_shown_ms`]: round(p50(all('shownMs')), 0),
    [`${prefix}_return_down_kb`]: round(p50(all('down')), 2),
    [`${prefix}_return_up_kb`]: round(p50(all('up')), 2),
  }
}
