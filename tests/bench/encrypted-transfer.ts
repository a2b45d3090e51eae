/** What visits to a kept list of 1,000 items transfer, and how long they take on a slow network. */
import type { BrowserContext } from 'playwright-core'
import { enableKeeper } from '../support/enable-keeper.ts'
import { p50, round, type Figures } from './figures.ts'
import { untilKeeperVotesAlone } from './latency-encrypted.ts'
import { SETTLE_MS, type KeeperKind } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import type { Options } from './options.ts'
import { createList, pause } from './tabs.ts'
import { countNextTab, openRecorded, stepsOf } from './timeline.ts'

const ITEMS = 1_000
const ITEM_LENGTH = 36

interface Visit {
  /** In KiB. */
  readonly up: number
  readonly down: number
  readonly agreedMs: number
}

interface ListVisits {
  readonly kind: KeeperKind
  readonly url: string
  readonly first: Visit
  readonly at64: Visit[]
  readonly at32: Visit[]
}

export function encryptedTransfer(options: Options): Promise<Figures> {
  return Testbed.run(options, takeTurns)
}

/** Alternates between the kinds of keeper, so that a change in the machine's load affects both. */
async function takeTurns(testbed: Testbed): Promise<Figures> {
  const [creator, other] = testbed.browsers
  const lists: ListVisits[] = []
  for (const kind of ['readable', 'encrypted'] as const) {
    const url = await testbed.withRoundTrip(0, () => closedList(testbed, kind))
    lists.push({ kind, url, first: await visit(testbed, other, url, Infinity), at64: [], at32: [] })
  }
  await testbed.sample(async () => {
    for (const { url, at64 } of lists) at64.push(await visit(testbed, creator, url, 64))
    for (const { url, at32 } of lists) at32.push(await visit(testbed, other, url, 32))
  })
  return Object.assign({}, ...lists.map(figuresOf))
}

function figuresOf({ kind, first, at64, at32 }: ListVisits): Figures {
  const median = (visits: readonly Visit[], figure: keyof Visit): number => p50(visits.map((one) => one[figure]))
  return {
    [`transfer_${kind}_first_down_kb`]: round(first.down, 1),
    [`transfer_${kind}_first_up_kb`]: round(first.up, 1),
    [`transfer_${kind}_return_down_kb`]: round(median(at64, 'down'), 1),
    [`transfer_${kind}_return_up_kb`]: round(median(at64, 'up'), 1),
    [`transfer_${kind}_64_agreed_ms`]: round(median(at64, 'agreedMs'), 0),
    [`transfer_${kind}_32_agreed_ms`]: round(median(at32, 'agreedMs'), 0),
  }
}

/** Returns the list's share link. */
async function closedList(testbed: Testbed, kind: KeeperKind): Promise<string> {
  const page = await createList(testbed.browsers[0], testbed.homeOrigin)
  await enableKeeper({ page }, kind)
  await untilKeeperVotesAlone(page)
  const texts = Array.from({ length: ITEMS }, (_, k) => `item ${k} `.padEnd(ITEM_LENGTH, 'x'))
  await page.evaluate((all) => Promise.all(all.map((text) => window.flotilla.add(text))), texts)
  await pause(SETTLE_MS)
  await page.close()
  return page.url()
}

async function visit({ network }: Testbed, browser: BrowserContext, url: string, bandwidth: number): Promise<Visit> {
  const bytes = countNextTab(browser)
  network.bandwidth = bandwidth
  const page = await openRecorded(browser, url, { items: ITEMS })
  await page.waitForFunction(() => 'agreed' in window.steps, null, { polling: 100, timeout: 60_000 })
  const steps = await stepsOf(page)
  await pause(SETTLE_MS)
  network.bandwidth = Infinity
  await page.close()
  return { up: bytes.up / 1_024, down: bytes.down / 1_024, agreedMs: steps['agreed']! }
}
