/**
 * 20 and 40 tabs in four browsers open one link: how long each waits for the list, and how soon all of them see an
 * edit.
 */
import type { Page } from 'playwright-core'
import { startChromium } from '../support/browser.ts'
import { startPlainChromium } from '../support/plain-chromium.ts'
import { p50 } from './figures.ts'
import type { Figures } from './figures.ts'
import { CLASS_EDIT_LIMIT_MS, CLASS_WAIT_LIMIT_MS } from './options.ts'
import { closeTabs, createList, leaderFirst, pause } from './tabs.ts'
import { countTransfers } from './transfers.ts'

declare global {
  interface Window {
    /** When this tab first had the item, after its navigation began. */
    thereMs: Promise<number>
    /** When this tab applied each command, by the clock that all browsers share. */
    applied: Map<string, number>
  }
}

const SIZES = [20, 40]
const MACHINES = 4
const EDITS = 8
const EDIT_EVERY_MS = 1_500
/** The leader removes a tab five seconds after its farewell. */
const REMOVED_WITHIN_MS = 10_000
/**
 * Each tab stands for a device. Without this flag, the visible tabs would starve the hidden ones of the shared
 * processor.
 */
const EQUAL_PRIORITY = '--disable-renderer-backgrounding'

type Arrival = 'in_turn' | 'at_once'

/** `front`: one tab of each browser is visible, and the others are hidden and throttled. `all`: every tab draws. */
export type Visible = 'front' | 'all'

export async function classes(
  base: string,
  visible: Visible = 'front',
  sizes: readonly number[] = SIZES,
  arrivals: readonly Arrival[] = ['in_turn', 'at_once'],
): Promise<Figures> {
  let all: Figures = {}
  for (const size of sizes) {
    for (const arrival of arrivals) all = { ...all, ...(await classOf(size, arrival, visible, base)) }
  }
  return all
}

async function classOf(size: number, arrival: Arrival, visible: Visible, base: string): Promise<Figures> {
  const start = () => (visible === 'front' ? startPlainChromium([EQUAL_PRIORITY]) : startChromium())
  const machines = await Promise.all(Array.from({ length: MACHINES }, start))
  try {
    for (const { context } of machines) {
      await context.addInitScript(recordTimes, CLASS_WAIT_LIMIT_MS)
    }
    const founder = await createList(machines[0]!.context, base)
    await founder.evaluate(() => window.flotilla.add('Welcome'))
    const firstTerm = await founder.evaluate(() => window.flotilla.status()!.term)
    const transfersSoFar = await countTransfers(founder)
    const blank = Array.from({ length: size - 1 }, (_, k) => machines[(k + 1) % MACHINES]!.context.newPage())
    const newcomers = await Promise.all(blank)
    const waited = await (arrival === 'in_turn' ? inTurn(newcomers, founder.url()) : atOnce(newcomers, founder.url()))
    const pages = [founder, ...newcomers]
    const terms = await founder.evaluate(() => window.flotilla.status()!.term)
    const edits = await measureEdits(pages, await visibleOf(pages, visible === 'front' ? MACHINES : size))
    const termsAfter = await founder.evaluate(() => window.flotilla.status()!.term)
    const transfers = await transfersSoFar()
    const afterLeaving = await leave(pages)
    const name = `class_${size}_${arrival}${visible === 'all' ? '_all_visible' : ''}`
    return {
      [`${name}_there_ms_p50`]: Math.round(p50(waited)),
      [`${name}_there_ms_max`]: Math.round(Math.max(...waited)),
      [`${name}_without`]: waited.filter((ms) => ms === CLASS_WAIT_LIMIT_MS).length,
      [`${name}_agreed_ms_p50`]: Math.round(p50(edits.agreed)),
      [`${name}_agreed_ms_max`]: Math.round(Math.max(...edits.agreed)),
      [`${name}_seen_ms_p50`]: Math.round(p50(edits.seen)),
      [`${name}_seen_ms_max`]: Math.round(Math.max(...edits.seen)),
      [`${name}_elections`]: terms - firstTerm,
      [`${name}_elections_later`]: termsAfter - terms,
      [`${name}_transfers`]: transfers,
      [`${name}_elections_leaving`]: afterLeaving - termsAfter,
    }
  } finally {
    await Promise.all(machines.map((machine) => machine.discard()))
  }
}

/** The page enforces the time limit itself, because its answer may wait a minute behind Playwright's other events. */
function recordTimes(limit: number): void {
  window.applied = new Map()
  let arrived: (ms: number) => void
  window.thereMs = new Promise((resolve) => (arrived = resolve))
  if (location.protocol === 'about:') return
  setTimeout(() => arrived(limit), limit)
  const timer = setInterval(() => {
    if (typeof window.flotilla === 'undefined') return
    if (window.applied.size === 0) {
      window.applied.set('', 0)
      window.flotilla.subscribe((event) => {
        if (event.type === 'agreed') window.applied.set(event.id, performance.timeOrigin + performance.now())
      })
    }
    if (window.flotilla.items().length === 0) return
    arrived(performance.now())
    clearInterval(timer)
  }, 100)
}

/** Each tab comes to the front and opens the link once the previous one has the list. */
async function inTurn(pages: readonly Page[], url: string): Promise<readonly number[]> {
  const waited: number[] = []
  for (const page of pages) {
    await page.bringToFront()
    waited.push(await untilListShown(page, url))
  }
  return waited
}

async function atOnce(pages: readonly Page[], url: string): Promise<readonly number[]> {
  return Promise.all(pages.map((page) => untilListShown(page, url)))
}

/** The time from the start of the navigation until the tab has the list. */
async function untilListShown(page: Page, url: string): Promise<number> {
  const startedAt = performance.now()
  await page.goto(url, { waitUntil: 'commit', timeout: CLASS_WAIT_LIMIT_MS })
  const committed = performance.now() - startedAt
  // Await one promise, because polling forty pages would use much of the processor.
  const there = await page.evaluate(() => window.thereMs)
  return Math.min(Math.max(there, committed), CLASS_WAIT_LIMIT_MS)
}

/**
 * Returns the visible pages. Throws unless there are `count`, because the figures would then measure something else.
 */
async function visibleOf(pages: readonly Page[], count: number): Promise<readonly Page[]> {
  const states = await Promise.all(pages.map((page) => page.evaluate(() => document.visibilityState)))
  const visible = pages.filter((_, k) => states[k] === 'visible')
  if (visible.length !== count) throw new Error(`${visible.length} tabs are visible instead of ${count}`)
  return visible
}

interface Edits {
  readonly agreed: readonly number[]
  readonly seen: readonly number[]
}

/** The `editors` edit one after the other. `seen`: until the last of all `pages` has applied the edit. */
async function measureEdits(pages: readonly Page[], editors: readonly Page[]): Promise<Edits> {
  const made: { id: string; start: number; took: number }[] = []
  for (let k = 0; k < EDITS; k++) {
    const page = editors[(k * 7 + 3) % editors.length]!
    const edit = page.evaluate(
      async ({ text, within }) => {
        const before = performance.now()
        const late = new Promise<null>((resolve) => setTimeout(() => resolve(null), within))
        const result = await Promise.race([window.flotilla.add(text), late])
        const id = result?.ok === true ? result.id! : ''
        return { id, start: performance.timeOrigin + before, took: performance.now() - before }
      },
      { text: `edit ${k}`, within: CLASS_EDIT_LIMIT_MS },
    )
    const [one] = await Promise.all([edit, pause(EDIT_EVERY_MS)])
    made.push(one)
  }
  await pause(EDIT_EVERY_MS)
  const ids = made.map(({ id }) => id)
  // A tab that has an edit but never applied it received it in a snapshot when it joined.
  const applied = await Promise.all(
    pages.map((page) =>
      page.evaluate((ids) => {
        const texts = new Set(window.flotilla.items().map(({ text }) => text))
        return ids.map((id, k) => window.applied.get(id) ?? (texts.has(`edit ${k}`) ? 0 : null))
      }, ids),
    ),
  )
  const seen = made.map(({ start, id }, k) => {
    const all = applied.map((times) => times[k] ?? null)
    return id === '' || all.includes(null) ? CLASS_EDIT_LIMIT_MS : Math.max(...all.map((at) => at! - start))
  })
  return { agreed: made.map(({ took }) => took), seen }
}

/**
 * Every second tab closes at once, but not the leader's. Returns the term once their nodes are removed and the next
 * edit is agreed.
 */
async function leave(pages: readonly Page[]): Promise<number> {
  const [leader, ...others] = await leaderFirst(pages)
  await closeTabs(others.filter((_, k) => k % 2 === 0))
  await pause(REMOVED_WITHIN_MS)
  await Promise.race([leader!.evaluate(() => window.flotilla.add('Goodbye')), pause(CLASS_WAIT_LIMIT_MS)])
  return leader!.evaluate(() => window.flotilla.status()!.term)
}
