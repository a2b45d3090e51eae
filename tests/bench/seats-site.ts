/** Serves the pages of seats-page, and drives them. */
import { createServer } from 'node:http'
import type { Page } from 'playwright-core'
import { bundle, listen } from './y-site.ts'

const GAP_MS = 40

export interface SeatsSite {
  readonly port: number
  /** The script of each page. */
  readonly scripts: ReadonlyMap<string, string>
  close(): void
}

/** Serves each of the pages `kinds` at `/KIND?room=…&server=…`. */
export async function startSeatsSite(kinds: readonly string[]): Promise<SeatsSite> {
  const scripts = new Map(
    await Promise.all(kinds.map(async (kind) => [kind, await bundle(`seats-page/${kind}.ts`)] as const)),
  )
  const http = createServer((request, response) => {
    const kind = kinds.find((one) => request.url === `/${one}.js`)
    const page = `<!doctype html><title>Seats</title><script type="module" src="${request.url?.split('?')[0]}.js"></script>`
    response
      .writeHead(200, { 'content-type': kind === undefined ? 'text/html' : 'text/javascript' })
      .end(scripts.get(kind!) ?? page)
  })
  return {
    port: await listen(http),
    scripts,
    close() {
      http.closeAllConnections()
      http.close()
    },
  }
}

/**
 * Takes `count` seats in one tab, beginning with `first`; all lower seats must be taken. Returns how long each took to
 * reach `to`.
 */
export async function takeSeats(
  from: Page,
  to: Page,
  seats: { readonly first: number; readonly count: number; readonly gap?: number },
): Promise<number[]> {
  const starts = await from.evaluate(
    async ({ first, count, gap }) => {
      const all: number[] = []
      for (let seat = first; seat < first + count; seat++) {
        all.push(performance.timeOrigin + performance.now())
        window.seats.take(seat)
        await new Promise((resolve) => setTimeout(resolve, gap))
      }
      return all
    },
    { gap: GAP_MS, ...seats },
  )
  await untilSeen(to, seats.first + seats.count - 1)
  const seenAt = new Map(await to.evaluate(() => [...window.seats.seen]))
  return starts.map((at, nth) => seenAt.get(seats.first + nth)! - at)
}

export async function untilSeen(page: Page, count: number): Promise<void> {
  await page.waitForFunction((seats) => 'seats' in window && window.seats.seen.size >= seats, count, { polling: 20 })
}

/** From the tab's navigation until it had this many seats. */
export async function timeUntilSeen(page: Page, count: number): Promise<number> {
  await untilSeen(page, count)
  return page.evaluate(() => Math.max(...window.seats.seen.values()) - performance.timeOrigin)
}
