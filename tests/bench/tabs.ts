/** Tabs of one list that record what they see and when, by the clock that all browsers of this machine share. */
import type { BrowserContext, Page } from 'playwright-core'
import type { Flotilla } from '../../client/tab/console.ts'
import { LIMITS } from '../../shared/limits.ts'
import { startChromium } from '../support/browser.ts'
import type { ChromiumOptions, Machine } from '../support/browser.ts'

declare global {
  interface Window {
    flotilla: Flotilla
    hiddenAt: number
    bench: {
      /** When this tab had the command in its log, and when it applied it. */
      readonly received: Map<string, number>
      readonly agreed: Map<string, number>
      leaderAt: { readonly leader: string; readonly at: number } | null
      edits: { readonly at: number; agreed: number }[]
      timer: number | undefined
    }
  }
}

/** Long enough for a long log to arrive. */
export const LATEST_MS = 300_000
/** The polling interval for state that a page does not report. */
const POLL_MS = 50

export async function startMachine(profile?: string, options: ChromiumOptions = {}): Promise<Machine> {
  const machine = await startChromium({ ...options, whole: true, ...(profile !== undefined && { profile }) })
  // Registered before the page's own listener, which sends the farewell.
  await machine.context.addInitScript(() =>
    addEventListener('pagehide', () => (window.hiddenAt = performance.timeOrigin + performance.now())),
  )
  return machine
}

/** Runs in a browser that is started only for this. */
export async function inOneBrowser<T>(work: (context: BrowserContext, machine: Machine) => Promise<T>): Promise<T> {
  const machine = await startMachine()
  try {
    return await work(machine.context, machine)
  } finally {
    await machine.discard()
  }
}

export async function openTab(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(url)
  await recordEvents(page)
  await page.waitForFunction(() => window.flotilla.status() !== null)
  return page
}

/** Creates a list and returns its first tab. */
export async function createList(context: BrowserContext, base: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(base)
  const name = page.getByRole('textbox', { name: 'Name a new list' })
  await name.fill('Bench')
  await name.press('Enter')
  await page.waitForFunction(() => window.flotilla.status()?.role === 'leader')
  await recordEvents(page)
  return page
}

/** Adds items a thousand at a time, and waits until they are agreed. */
export async function addItems(page: Page, count: number): Promise<void> {
  await page.evaluate(async (items) => {
    for (let done = 0; done < items; done += 1_000) {
      await Promise.all(
        Array.from({ length: Math.min(1_000, items - done) }, (_, k) => window.flotilla.add(`item ${done + k}`)),
      )
    }
  }, count)
}

/** Creates a list with one tab in each of these browsers. As many of them as can become voters. */
export async function openCluster([first, ...rest]: readonly BrowserContext[], base: string): Promise<readonly Page[]> {
  const pages = [await createList(first!, base)]
  for (const context of rest) pages.push(await openTab(context, pages[0]!.url()))
  await untilVoters(pages, Math.min(pages.length, LIMITS.votersMax))
  return pages
}

export async function untilVoters(pages: readonly Page[], count: number): Promise<void> {
  for (const page of pages) {
    await page.waitForFunction((n) => window.flotilla.status()?.voters.length === n, count, { timeout: LATEST_MS })
  }
}

/**
 * Returns the pages with the leader's first. It polls slowly, because Playwright's default check runs before every
 * frame and forces rendering.
 */
export async function leaderFirst(pages: readonly Page[]): Promise<readonly Page[]> {
  const checkDeadline = deadlineFor('a leader')
  for (;;) {
    checkDeadline()
    const roles = await Promise.all(pages.map((page) => page.evaluate(() => window.flotilla.status()?.role)))
    const leader = pages[roles.indexOf('leader')]
    if (leader !== undefined) return [leader, ...pages.filter((page) => page !== leader)]
    await pause(POLL_MS)
  }
}

export interface Settled {
  readonly leader: Page
  readonly id: string
  readonly others: readonly Page[]
}

/**
 * Waits until every tab hosts a voter, has a link to every other and knows the same leader, and until the machine is
 * quiet again.
 */
export async function settled(pages: readonly Page[]): Promise<Settled> {
  const checkDeadline = deadlineFor('a stable cluster')
  for (;;) {
    checkDeadline()
    const before = await ifSettled(pages)
    await pause(before === null ? POLL_MS : REST_MS)
    const after = before === null ? null : await ifSettled(pages)
    if (after !== null && after.id === before?.id) return after
  }
}

/** Like `settled`, without waiting for the machine to be quiet. */
export async function untilConnected(pages: readonly Page[]): Promise<void> {
  const checkDeadline = deadlineFor('all tabs to connect')
  while ((await ifSettled(pages)) === null) {
    checkDeadline()
    await pause(POLL_MS)
  }
}

const STUCK_MS = 120_000

/**
 * Returns a function that throws once the wait has lasted too long, so that a stuck part does not hold up the whole
 * run.
 */
function deadlineFor(what: string): () => void {
  const deadline = performance.now() + STUCK_MS
  return () => {
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${what}`)
  }
}

/** A browser that starts uses all processors for a while. */
const REST_MS = 2_000

async function ifSettled(pages: readonly Page[]): Promise<Settled | null> {
  const [leader, ...others] = (await leaderFirst(pages)) as [Page, ...Page[]]
  const id = await leader.evaluate(() => window.flotilla.status()!.id!)
  const statuses = await Promise.all(pages.map((page) => page.evaluate(readStatus)))
  const isSettled = statuses.every(({ known, isVoter, peers, voters }, k) => {
    const isLeader = pages[k] === leader
    return (isLeader || known === id) && isVoter && peers === pages.length - 1 && voters === pages.length
  })
  return isSettled ? { leader, id, others } : null
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

function readStatus(): {
  readonly known: string | null
  readonly isVoter: boolean
  readonly peers: number
  readonly voters: number
} {
  const { id, peers, voters } = window.flotilla.status()!
  const isVoter = id !== null && voters.includes(id)
  return { known: window.bench.leaderAt?.leader ?? null, isVoter, peers: peers.length, voters: voters.length }
}

/** Closes tabs as a person does, with `pagehide`. */
export async function closeTabs(pages: readonly Page[]): Promise<void> {
  await Promise.all(pages.map((page) => page.close({ runBeforeUnload: false })))
}

/** When the last tab was closed in the browser of this page. */
export async function closedAt(page: Page): Promise<number> {
  return Number(await page.evaluate(() => localStorage.getItem('bench:closed-at')))
}

async function recordEvents(page: Page): Promise<void> {
  await page.evaluate(() => {
    const now = (): number => performance.timeOrigin + performance.now()
    window.bench = { received: new Map(), agreed: new Map(), leaderAt: null, edits: [], timer: undefined }
    window.flotilla.subscribe((event) => {
      if (event.type === 'agreed') return void window.bench.agreed.set(event.id, now())
      if (event.type === 'received') {
        return void window.bench.received.set(event.id, window.bench.received.get(event.id) ?? now())
      }
      const leader = window.flotilla.status()?.leader ?? null
      if (leader !== null && leader !== window.bench.leaderAt?.leader) window.bench.leaderAt = { leader, at: now() }
    })
    addEventListener('pagehide', () => localStorage.setItem('bench:closed-at', String(window.hiddenAt)))
  })
}
