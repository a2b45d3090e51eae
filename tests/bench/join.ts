/**
 * A full list with a long log: the time until a new tab votes while another one edits, and until a single tab has
 * reopened the list.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { LIMITS } from '../../shared/limits.ts'
import { p50, p99, round, suffixed } from './figures.ts'
import type { Figures } from './figures.ts'
import { untilShown, untilRowsSettled } from './reopen.ts'
import { withRoomFor } from './large-list-build.ts'
import {
  LATEST_MS,
  addItems,
  closeTabs,
  createList,
  inOneBrowser,
  leaderFirst,
  openTab,
  pause,
  untilVoters,
} from './tabs.ts'

/** The time between two edits while the new tab joins. */
const EDIT_EVERY_MS = 100
/** Longer than storing the commit index takes, so that a lone tab knows what was agreed. */
const REST_MS = 3_000
const REOPENINGS = 10
/** The browser has finished closing the last tab by then. */
const GONE_MS = 2_000

/** Twice as many as a list may have. */
const MANY_ITEMS = 2 * LIMITS.items

export interface Size {
  readonly items: number
  readonly entries: number
}

/** Four tabs of one browser with a full list. */
export async function joinOneMachine(base: string, entries: number): Promise<Figures> {
  return suffixed(await joinInOneBrowser(base, { items: LIMITS.items, entries }), '_full')
}

/** Four tabs of one browser with a list that is larger than the limit. */
export function joinOversized(entries: number): Promise<Figures> {
  return withRoomFor(MANY_ITEMS, (base) => joinInOneBrowser(base, { items: MANY_ITEMS, entries }))
}

function joinInOneBrowser(base: string, size: Size): Promise<Figures> {
  return inOneBrowser((context) => joinAndReopen([context, context, context], context, base, size))
}

/**
 * `newcomer`: the browser of the tab that joins. Where each machine has one voter (A14), it must be a machine of its
 * own.
 */
export async function joinAndReopen(
  contexts: readonly BrowserContext[],
  newcomer: BrowserContext,
  base: string,
  size: Size,
): Promise<Figures> {
  const [first, ...rest] = contexts as [BrowserContext, ...BrowserContext[]]
  const pages = [await createList(first, base)]
  const url = pages[0]!.url()
  await fillList(pages[0]!, size)
  for (const context of rest) {
    pages.push(await openTab(context, url))
    await untilVoters(pages, pages.length)
  }
  const joined = await join(pages, newcomer, url)
  await pause(REST_MS)
  const lastIndex = await pages[0]!.evaluate(() => window.flotilla.status()!.lastApplied)
  await closeTabs([...pages, joined.page])
  const reopened: number[] = []
  const whole: number[] = []
  for (let k = 0; k < REOPENINGS; k++) {
    await pause(GONE_MS)
    const alone = await first.newPage()
    await alone.goto(url, { waitUntil: 'commit' })
    reopened.push(await untilShown(alone, lastIndex))
    whole.push(await untilRowsSettled(alone))
    await alone.close()
  }
  const { seconds, elections, slowest } = joined
  return {
    join_s: round(seconds),
    join_elections: elections,
    join_edit_ms_max: Math.round(slowest),
    reopen_ms: Math.round(p50(reopened)),
    reopen_ms_p99: Math.round(p99(reopened)),
    reopen_whole_ms: Math.round(p50(whole)),
  }
}

/** Adds the items, then edits the first one until the log has the given length. */
async function fillList(page: Page, size: Size): Promise<void> {
  await addItems(page, size.items)
  await page.evaluate(async (entries) => {
    const { id } = window.flotilla.items()[0]!
    while (window.flotilla.status()!.lastApplied < entries) {
      await Promise.all(Array.from({ length: 1_000 }, (_, k) => window.flotilla.edit(id, `text ${k}`)))
    }
  }, size.entries)
}

interface Joined {
  readonly page: Page
  /** From the new tab's navigation until it knows that it is a voter. */
  readonly seconds: number
  /** How many terms began in that time. */
  readonly elections: number
  /** In ms, for the edits that a follower made in that time. */
  readonly slowest: number
}

async function join(pages: readonly Page[], context: BrowserContext, url: string): Promise<Joined> {
  const follower = (await leaderFirst(pages)).at(-1)!
  const termBefore = await follower.evaluate(() => window.flotilla.status()!.term)
  await startEditing(follower)
  const page = await openTab(context, url)
  const took = await page.waitForFunction(
    () => {
      const status = window.flotilla.status()
      return status !== null && status.id !== null && status.voters.includes(status.id) ? performance.now() : false
    },
    null,
    { polling: 10, timeout: LATEST_MS },
  )
  const slowest = await stopEditing(follower)
  const elections = (await follower.evaluate(() => window.flotilla.status()!.term)) - termBefore
  return { page, seconds: Number(await took.jsonValue()) / 1_000, elections, slowest }
}

async function startEditing(page: Page): Promise<void> {
  await page.evaluate((every) => {
    const { id } = window.flotilla.items()[0]!
    window.bench.edits = []
    window.bench.timer = window.setInterval(() => {
      const edit = { at: performance.now(), agreed: Infinity }
      window.bench.edits.push(edit)
      void window.flotilla.edit(id, `edit ${edit.at}`).then(() => (edit.agreed = performance.now()))
    }, every)
  }, EDIT_EVERY_MS)
}

/** Stops editing. Returns how long the slowest edit took, once all are agreed. */
async function stopEditing(page: Page): Promise<number> {
  await page.evaluate(() => clearInterval(window.bench.timer))
  await page.waitForFunction(() => window.bench.edits.every(({ agreed }) => agreed < Infinity), null, {
    timeout: LATEST_MS,
  })
  return page.evaluate(() => Math.max(...window.bench.edits.map(({ at, agreed }) => agreed - at)))
}
