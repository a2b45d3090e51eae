/** The gallery with a long list, in which idle callbacks run only when the test allows them. */
import type { Page } from 'playwright-core'
import type { OpenPage } from './gallery-pages.ts'

export const TEST_MS = 60_000
/** Long enough to be rendered incrementally, and short enough that every row is rendered eventually. */
export const COUNT = 700

declare global {
  interface Window {
    /** Lets the held and future idle callbacks run. */
    idle: () => void
  }
}

/** Opens a long list with idle callbacks held back. Every tenth item wraps over several lines. */
export async function openLong(open: OpenPage, count = COUNT, phone = false): Promise<Page> {
  const page = await open('state=list', phone)
  await holdIdleCallbacks(page)
  await page.evaluate((count) => {
    const status = { is: 'agreed' } as const
    const long = ' that goes on and on'.repeat(12)
    window.fake.remote(() =>
      Array.from({ length: count }, (_, k) => {
        const text = `Item ${k + 1}${k % 10 === 0 ? long : ''}`
        return { id: `m.${k}`, text, revision: 1, done: false, status }
      }),
    )
  }, count)
  await page.locator('[data-item="m.0"]').waitFor()
  return page
}

export const holdIdleCallbacks = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const real = window.requestIdleCallback.bind(window)
    const waiting: Parameters<typeof real>[] = []
    window.requestIdleCallback = (...request) => waiting.push(request)
    window.idle = () => {
      window.requestIdleCallback = real
      // The timeout matters: a page that draws no frames may never get an idle period.
      for (const request of waiting) real(...request)
    }
  })

/** Stops `Date.now()` and all timers that have a delay. Unlike `stopTime`, this leaves animation frames running. */
export const stopTimers = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const [real, now] = [window.setTimeout.bind(window), Date.now()]
    Date.now = () => now
    Object.assign(window, { setTimeout: (work: () => void, ms = 0) => (ms > 0 ? 0 : real(work)) })
  })

export const frame = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))

/** Releases the idle callbacks and waits until all rows are rendered. */
export async function renderAllRows(page: Page): Promise<void> {
  await page.evaluate(() => window.idle())
  await page.waitForFunction((count) => document.querySelectorAll('[data-item]').length === count, COUNT, {
    polling: 100,
  })
}
