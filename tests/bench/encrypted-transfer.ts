/** What visits to a kept list of 1,000 items transfer, and how long they take on a slow network. */
import type { BrowserContext } from 'playwright-core'
import { enableKeeper } from '../support/enable-keeper.ts'
import type { Tab } from '../support/tab.ts'
import { p50, round, type Figures } from './figures.ts'
import { untilKeeperVotesAlone } from './latency-encrypted.ts'
import { SETTLE_MS, type KeeperKind } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import type { Options } from './options.ts'
import { createList, pause } from './tabs.ts'
import { openRecorded, stepsOf } from './timeline.ts'

const ITEMS = 1_000
const ITEM_LENGTH = 36

interface Visit {
  /** In KiB. */
  readonly up: number
  readonly down: number
  readonly agreedMs: number
}

export async function encryptedTransfer(options: Options): Promise<Figures> {
  const testbed = new Testbed(options)
  try {
    await testbed.start()
    return { ...(await takeTurns(testbed, 'readable')), ...(await takeTurns(testbed, 'encrypted')) }
  } finally {
    await testbed.close()
  }
}

async function takeTurns(testbed: Testbed, kind: KeeperKind): Promise<Figures> {
  const [creator, other] = testbed.browsers
  const url = await testbed.withRoundTrip(0, () => closedList(testbed, kind))
  const first = await visit(testbed, other, url, Infinity)
  // A browser caches the rest of the page in the background, which must not share the slow network.
  for (const browser of [creator, other]) await visit(testbed, browser, url, Infinity)
  const rounds = await testbed.sample(async () => ({
    at64: await visit(testbed, creator, url, 64),
    at32: await visit(testbed, other, url, 32),
  }))
  const median = (speed: 'at64' | 'at32', figure: keyof Visit): number => p50(rounds.map((one) => one[speed][figure]))
  return {
    [`transfer_${kind}_first_down_kb`]: round(first.down, 1),
    [`transfer_${kind}_first_up_kb`]: round(first.up, 1),
    [`transfer_${kind}_return_down_kb`]: round(median('at64', 'down'), 1),
    [`transfer_${kind}_return_up_kb`]: round(median('at64', 'up'), 1),
    [`transfer_${kind}_64_agreed_ms`]: round(median('at64', 'agreedMs'), 0),
    [`transfer_${kind}_32_agreed_ms`]: round(median('at32', 'agreedMs'), 0),
  }
}

/** Returns the list's share link. */
async function closedList(testbed: Testbed, kind: KeeperKind): Promise<string> {
  const page = await createList(testbed.browsers[0], testbed.homeOrigin)
  await enableKeeper({ page } as Tab, kind)
  await untilKeeperVotesAlone(page)
  const texts = Array.from({ length: ITEMS }, (_, k) => `item ${k} `.padEnd(ITEM_LENGTH, 'x'))
  await page.evaluate((all) => Promise.all(all.map((text) => window.flotilla.add(text))), texts)
  await pause(SETTLE_MS)
  await page.close()
  return page.url()
}

async function visit({ network }: Testbed, browser: BrowserContext, url: string, bandwidth: number): Promise<Visit> {
  const bytes = { up: 0, down: 0 }
  browser.once('page', (opened) =>
    opened.on('websocket', (socket) => {
      socket.on('framesent', ({ payload }) => (bytes.up += Buffer.byteLength(payload)))
      socket.on('framereceived', ({ payload }) => (bytes.down += Buffer.byteLength(payload)))
    }),
  )
  network.bandwidth = bandwidth
  const page = await openRecorded(browser, url, ITEMS)
  await page.waitForFunction(() => 'agreed' in window.steps, null, { polling: 100, timeout: 60_000 })
  const steps = await stepsOf(page)
  await pause(SETTLE_MS)
  network.bandwidth = Infinity
  await page.close()
  await pause(SETTLE_MS)
  return { up: bytes.up / 1_024, down: bytes.down / 1_024, agreedMs: steps['agreed']! }
}
