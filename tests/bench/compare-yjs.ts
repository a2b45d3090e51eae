/** Compares Flotilla with Yjs: in the same browsers, in turns, each on an empty list. */
import type { BrowserContext, Page } from 'playwright-core'
import type { Machine } from '../support/browser.ts'
import { BURST, burst } from './edits.ts'
import { p50, p99, round, spread } from './figures.ts'
import type { Figures } from './figures.ts'
import { processorOnceQuiet } from './machine-cost.ts'
import { closeTabs, leaderFirst, openCluster } from './tabs.ts'
import { startYSite } from './y-site.ts'

const ROUNDS = 2
/** The edits of one round, and the pause between them. */
const EDITS = 100
const GAP_MS = 40
const BURST_ROUNDS = 3

/** Latencies in ms, from an edit in one tab until another tab has it. */
interface Times {
  readonly pending: number[]
  readonly agreed: number[]
  readonly followerPending: number[]
  readonly followerAgreed: number[]
  readonly theirs: number[]
}

export async function compareWithYjs(contexts: readonly BrowserContext[], base: string): Promise<Figures> {
  const site = await startYSite()
  const times: Times = { pending: [], agreed: [], followerPending: [], followerAgreed: [], theirs: [] }
  try {
    for (let round = 0; round < ROUNDS; round++) {
      await measureTheirs(contexts, site.fresh(), times)
      await measureOurs(contexts, base, times)
    }
  } finally {
    await site.close()
  }
  return {
    ...spread('seen_y_ms', times.theirs),
    ...spread('seen_pending_ms', times.pending),
    ...spread('seen_pending_follower_ms', times.followerPending),
    ...over('seen_pending_over_y', times.pending, times.theirs),
    ...over('seen_agreed_over_y', times.agreed, times.theirs),
    ...over('seen_pending_follower_over_y', times.followerPending, times.theirs),
    ...over('seen_agreed_follower_over_y', times.followerAgreed, times.theirs),
  }
}

interface Burst {
  readonly perSecond: number
  /** The processor time of all browsers for one edit, including the rendering and saving that follow the burst. */
  readonly cpuMs: number
}

/** Bursts of edits in three tabs, one in each of `machines`, which may be the same. */
export async function compareThroughput(machines: readonly Machine[], base: string): Promise<Figures> {
  const [contexts, profiles] = [machines.map(({ context }) => context), machines.map(({ profile }) => profile)]
  const measure = async (pages: readonly Page[], run: typeof burst): Promise<Burst> => {
    const before = await processorOnceQuiet(profiles)
    const perSecond = await run(pages[1]!, pages)
    const seconds = (await processorOnceQuiet(profiles)) - before
    await closeTabs(pages)
    return { perSecond, cpuMs: (seconds * 1_000) / BURST }
  }
  const site = await startYSite()
  const [ours, theirs]: [Burst[], Burst[]] = [[], []]
  try {
    for (let round = 0; round < BURST_ROUNDS; round++) {
      theirs.push(await measure(await openYTabs(contexts, site.fresh()), burstOfY))
      ours.push(await measure(await leaderFirst(await openCluster(contexts, base)), burst))
    }
  } finally {
    await site.close()
  }
  const median = (bursts: readonly Burst[], key: keyof Burst): number => p50(bursts.map((one) => one[key]))
  return {
    burst_edits_per_s: Math.round(median(ours, 'perSecond')),
    y_edits_per_s: Math.round(median(theirs, 'perSecond')),
    edits_over_y: round(median(ours, 'perSecond') / median(theirs, 'perSecond')),
    edit_cpu_ms: round(median(ours, 'cpuMs')),
    y_edit_cpu_ms: round(median(theirs, 'cpuMs')),
    edit_cpu_over_y: round(median(ours, 'cpuMs') / median(theirs, 'cpuMs')),
  }
}

function over(name: string, ours: readonly number[], theirs: readonly number[]): Figures {
  return { [`${name}_p50`]: round(p50(ours) / p50(theirs)), [`${name}_p99`]: round(p99(ours) / p99(theirs)) }
}

/** Adds the times of one round. */
async function measureOurs(contexts: readonly BrowserContext[], base: string, times: Times): Promise<void> {
  const pages = await leaderFirst(await openCluster(contexts, base))
  const [leader, follower, third] = pages as [Page, Page, Page]
  for (const [from, pending, agreed] of [
    [leader, times.pending, times.agreed],
    [follower, times.followerPending, times.followerAgreed],
  ] as const) {
    const starts = await from.evaluate(
      async ({ count, gap }) => {
        const all: { id: string; at: number }[] = []
        for (let k = 0; k < count; k++) {
          const at = performance.timeOrigin + performance.now()
          void window.flotilla.add(`edit ${k}`).then((result) => result.ok && all.push({ id: result.id!, at }))
          await new Promise((resolve) => setTimeout(resolve, gap))
        }
        while (all.length < count) await new Promise((resolve) => setTimeout(resolve, gap))
        return all
      },
      { count: EDITS, gap: GAP_MS },
    )
    await third.waitForFunction((edits) => edits.every(({ id }) => window.bench.agreed.has(id)), starts)
    const timesUntil = (event: 'agreed' | 'received'): Promise<number[]> =>
      third.evaluate(({ starts, event }) => starts.map(({ id, at }) => window.bench[event].get(id)! - at), {
        starts,
        event,
      })
    agreed.push(...(await timesUntil('agreed')))
    pending.push(...(await timesUntil('received')))
  }
  await closeTabs(pages)
}

async function measureTheirs(contexts: readonly BrowserContext[], url: string, times: Times): Promise<void> {
  const pages = await openYTabs(contexts, url)
  const [from, to] = pages as [Page, Page]
  const starts = await from.evaluate(
    async ({ count, gap }) => {
      const all: { id: string; at: number }[] = []
      for (let k = 0; k < count; k++) {
        const at = performance.timeOrigin + performance.now()
        all.push({ id: window.y.add(`edit ${k}`), at })
        await new Promise((resolve) => setTimeout(resolve, gap))
      }
      return all
    },
    { count: EDITS, gap: GAP_MS },
  )
  const seen = await seenAt(
    to,
    starts.map(({ id }) => id),
  )
  times.theirs.push(...starts.map(({ at }, k) => seen[k]! - at))
  await closeTabs(pages)
}

/** Edits a second, each a transaction of its own, until every tab has seen them all. */
async function burstOfY(from: Page, pages: readonly Page[]): Promise<number> {
  const { start, ids } = await from.evaluate((count) => {
    const start = performance.timeOrigin + performance.now()
    return { start, ids: Array.from({ length: count }, (_, k) => window.y.add(`burst ${k}`)) }
  }, BURST)
  const ends = (await Promise.all(pages.map((page) => seenAt(page, ids)))).flat()
  return BURST / ((Math.max(...ends) - start) / 1_000)
}

/** Opens the tabs in turn, because y-webrtc may never connect two peers that send their offers at once (glare). */
async function openYTabs(contexts: readonly BrowserContext[], url: string): Promise<readonly Page[]> {
  const pages: Page[] = []
  for (const context of contexts) {
    pages.push(await openY(context, url))
    await untilConnected(pages)
  }
  return pages
}

async function openY(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(url)
  await page.waitForFunction(() => 'y' in window)
  return page
}

/** Waits until every tab has seen an edit from every other, and no connection is still being made. */
async function untilConnected(pages: readonly Page[]): Promise<void> {
  const ids = await Promise.all(pages.map((page) => page.evaluate(() => window.y.add('hello'))))
  for (const page of pages) await seenAt(page, ids)
  await new Promise((resolve) => setTimeout(resolve, 1_000))
}

async function seenAt(page: Page, ids: readonly string[]): Promise<readonly number[]> {
  await page.waitForFunction((ids) => ids.every((id) => window.y.seen.has(id)), ids)
  return page.evaluate((ids) => ids.map((id) => window.y.seen.get(id)!), ids)
}
