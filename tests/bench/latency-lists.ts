/** Creates lists for the latency benchmark, and times visits and edits. */
import type { BrowserContext, Page } from 'playwright-core'
import { enableKeeper } from '../support/enable-keeper.ts'
import { oneByOne, type EditTimes } from './edits.ts'
import { p50, round, type Figures } from './figures.ts'
import type { Testbed } from './latency-testbed.ts'
import { addItems, createList, pause } from './tabs.ts'
import { openRecorded, stepsOf } from './timeline.ts'

export const ITEMS = 100
export const EDITS = 25
/** Not a multiple of the heartbeat interval, so that edits fall on all its phases. */
const EDIT_GAP_MS = 87
/** Lets the tabs finish connecting, saving and rendering before a measurement. */
export const SETTLE_MS = 1_000
/** Round trips in sequence are the slope of the waiting time between the given round trip and this multiple of it. */
const SLOW_FACTOR = 3

export type KeeperKind = 'readable' | 'encrypted'

/** The steps of each sample of an opening. */
type Openings = readonly Figures[]

export function filledList(testbed: Testbed, items: number): Promise<Page> {
  return testbed.withRoundTrip(0, async () => {
    const page = await createList(testbed.browsers[0], testbed.homeOrigin)
    await addItems(page, items)
    return page
  })
}

/** See `enableKeeper` for a null `kind`. */
export async function keptList(testbed: Testbed, kind: KeeperKind | null): Promise<Page> {
  const page = await filledList(testbed, ITEMS)
  await testbed.withRoundTrip(0, async () => {
    await enableKeeper({ page }, kind)
    const isFollowing = (): boolean =>
      window.flotilla.status()!.role !== 'leader' && window.flotilla.status()!.leader !== null
    await page.waitForFunction(isFollowing, null, { polling: 50 })
  })
  return page
}

/** Opens a list, waits until this tab's first edit is agreed and shown, and closes it `stayMs` later. */
export async function visit(
  context: BrowserContext,
  url: string,
  items: number,
  slowdown = 1,
  stayMs = 0,
): Promise<Figures> {
  const page = await openRecorded(context, url, { items, slowdown })
  // A long list does not render its last row.
  const steps = items > ITEMS ? ['agreed'] : ['agreed', 'shown']
  await page.waitForFunction((all) => all.every((step) => step in window.steps), steps, {
    polling: 100,
    timeout: 60_000,
  })
  await pause(stayMs)
  return stepsOf(page).finally(() => page.close())
}

export async function firstVisitFigures(
  testbed: Testbed,
  name: string,
  visitAt: (roundTrip: number) => Promise<Figures>,
): Promise<Figures> {
  const { roundTrip } = testbed.options
  const openings = await testbed.sample(() => visitAt(roundTrip))
  const figures = openingFigures(testbed, name, openings)
  if (roundTrip === 0) return figures
  const slow = await testbed.sample(() => visitAt(SLOW_FACTOR * roundTrip))
  const trips = (medianOf(slow, 'editable') - medianOf(openings, 'editable')) / ((SLOW_FACTOR - 1) * roundTrip)
  return { ...figures, [`latency_${name}_trips`]: round(trips, 1) }
}

export function openingFigures(testbed: Testbed, name: string, openings: Openings): Figures {
  return {
    [`latency_${name}_ms`]: medianOf(openings, 'editable'),
    [`latency_${name}_agreed_ms`]: medianOf(openings, 'agreed'),
    ...timelineFigures(testbed, name, openings),
  }
}

/** `first` fills V8's code cache, and `later` read it. */
export interface Reopenings {
  readonly first: Figures
  readonly later: Openings
}

export function reopeningFigures(testbed: Testbed, name: string, { first, later: openings }: Reopenings): Figures {
  return {
    [`latency_${name}_first_ms`]: medianOf([first], 'drawn'),
    ...openingFigures(testbed, name, openings),
    [`latency_${name}_ms`]: medianOf(openings, 'painted'),
    [`latency_${name}_editable_ms`]: medianOf(openings, 'drawn'),
    [`latency_${name}_shown_ms`]: medianOf(openings, 'shown'),
  }
}

export function timelineFigures({ options }: Testbed, name: string, openings: Openings): Figures {
  const steps = options.timeline ? Object.keys(openings[0]!) : []
  return Object.fromEntries(steps.map((step) => [`latency_${name}_step_${step}_ms`, medianOf(openings, step)]))
}

function medianOf(openings: Openings, step: string): number {
  return round(p50(openings.flatMap((steps) => steps[step] ?? [])), 0)
}

export async function editFigures({ options }: Testbed, name: string, from: Page, to: Page): Promise<Figures> {
  const times: EditTimes = { agreed: [], seen: [] }
  const rows = await to.evaluateHandle(recordRows)
  const starts = await oneByOne(from, to, { count: EDITS, gap: EDIT_GAP_MS }, times)
  await to.waitForFunction(([shown, ids]) => ids.every((id) => shown.has(id)), [rows, [...starts.keys()]] as const, {
    polling: 50,
  })
  const shownAt = new Map(await rows.evaluate((shown) => [...shown]))
  return {
    [`latency_${name}_ms`]: round(p50(times.seen), 1),
    [`latency_${name}_shown_ms`]: round(p50([...starts].map(([id, start]) => shownAt.get(id)! - start)), 1),
    [`latency_${name}_own_ms`]: round(p50(times.agreed), 1),
    ...(options.roundTrip > 0 && { [`latency_${name}_trips`]: round(p50(times.seen) / options.roundTrip) }),
  }
}

/** Runs in a page. Returns a map that receives the time at which each item's row is first in the DOM. */
function recordRows(): Map<string, number> {
  const shownAt = new Map<string, number>()
  new MutationObserver(() => {
    const now = performance.timeOrigin + performance.now()
    for (const { dataset } of document.querySelectorAll<HTMLElement>('[data-item]')) {
      if (!shownAt.has(dataset['item']!)) shownAt.set(dataset['item']!, now)
    }
  }).observe(document.body, { subtree: true, childList: true })
  return shownAt
}
