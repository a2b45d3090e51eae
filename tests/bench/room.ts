/**
 * A page with a hundred seats, made with `openRoom`, with Yjs and with trystero: in the same three browsers, in turns.
 * Two of them take seats, and the third one comes later.
 */
import type { Page } from 'playwright-core'
import { p50, round, spread } from './figures.ts'
import type { Figures } from './figures.ts'
import { startNostrRelay } from './nostr-relay.ts'
import { countFrames, sentBy } from './idle.ts'
import { startSeatsSite, takeSeats, timeUntilSeen, untilSeen } from './seats-site.ts'
import { librarySize } from './size.ts'
import { closeTabs, pause, startMachine } from './tabs.ts'
import { startYSignaling } from './y-site.ts'

const ROUNDS = 5
const SEATS = 100
/** A pause, because a browser that opens a page uses all cores for a while. */
const CALM_MS = 1_000

const KINDS = ['flotilla', 'yjs', 'trystero'] as const
type Kind = (typeof KINDS)[number]

interface Measures {
  /** From a newcomer's navigation until it has all seats. */
  readonly join: number[]
  /** From the command until the other browser has the seat. */
  readonly seen: number[]
  /** The bytes that both browsers sent for one seat, including WebRTC's overhead. */
  readonly bytes: number[]
}

export async function room(base: string): Promise<Figures> {
  const [signaling, relay] = [await startYSignaling(), startNostrRelay()]
  const servers = { flotilla: `${base}flotilla/room.js`, yjs: signaling.url, trystero: (await relay).url }
  const site = await startSeatsSite(KINDS)
  const machines = await Promise.all([1, 2, 3].map(() => startMachine()))
  const open = async (kind: Kind, k: number, name: string): Promise<Page> => {
    const page = await machines[k]!.context.newPage()
    await page.goto(
      `http://localhost:${site.port}/${kind}?${new URLSearchParams({ room: name, server: servers[kind] })}`,
    )
    await page.waitForFunction(() => 'seats' in window)
    return page
  }
  const measured = Object.fromEntries(
    KINDS.map((kind): [string, Measures] => [kind, { join: [], seen: [], bytes: [] }]),
  )
  try {
    for (const { context } of machines) await context.addInitScript(countFrames)
    for (let nth = 0; nth < ROUNDS; nth++) {
      for (const kind of KINDS) {
        await play((k, name) => open(kind, k, name), kind === 'flotilla' ? '' : `hall ${nth}`, measured[kind]!)
      }
    }
  } finally {
    for (const machine of machines) await machine.discard()
    site.close()
    await signaling.close()
    ;(await relay).close()
  }
  const sizes = {
    room_gzip_yjs_kb: librarySize(site.scripts.get('yjs')!),
    room_gzip_trystero_kb: librarySize(site.scripts.get('trystero')!),
  }
  return Object.assign({}, ...KINDS.map((kind) => figuresOf(kind, measured[kind]!)), sizes, beside(measured)) as Figures
}

/** One round: two browsers take all seats in turn, and then a third one joins. */
async function play(
  open: (k: number, name: string) => Promise<Page>,
  name: string,
  { join, seen, bytes }: Measures,
): Promise<void> {
  const first = await open(0, name)
  const link = await first.evaluate(() => window.seats.link)
  const pages = [first, await open(1, link)]
  // Wait until each has seen a seat of the other, and all connections are established.
  for (const [k, page] of pages.entries()) await page.evaluate((seat) => window.seats.take(seat), k + 1)
  for (const page of pages) await untilSeen(page, 2)
  await pause(CALM_MS)
  const before = await sentBy(pages)
  const count = (SEATS - 2) / 2
  for (const [k, page] of pages.entries()) {
    seen.push(...(await takeSeats(page, pages[1 - k]!, { first: 3 + k * count, count })))
  }
  bytes.push(((await sentBy(pages)).wire - before.wire) / (SEATS - 2))
  await pause(CALM_MS)
  const newcomer = await open(2, link)
  join.push(await timeUntilSeen(newcomer, SEATS))
  await closeTabs([...pages, newcomer])
}

function figuresOf(kind: Kind, { join, seen, bytes }: Measures): Figures {
  const end = kind === 'flotilla' ? '' : `_${kind}`
  return {
    [`room_join${end}_ms`]: round(p50(join), 0),
    ...spread(`room_seen${end}_ms`, seen),
    [`room_bytes${end}`]: round(p50(bytes), 0),
  }
}

function beside({ flotilla, ...others }: Readonly<Record<string, Measures>>): Figures {
  const ratios = Object.entries(others).flatMap(([kind, theirs]) =>
    (['join', 'seen', 'bytes'] as const).map((what) => [
      `room_${what}_over_${kind}`,
      round(p50(flotilla![what]) / p50(theirs[what])),
    ]),
  )
  return Object.fromEntries(ratios) as Figures
}
