/** Reopens a stored list on the network of `latency`, and a document that y-indexeddb has stored. */
import { startDelayedBrowser } from './delayed-browser.ts'
import { p50, round, type Figures } from './figures.ts'
import { ITEMS, SETTLE_MS, reopeningFigures, visit, type Reopenings } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import { openSeats, PHONE_SLOWDOWN } from './latency.ts'
import type { Options } from './options.ts'
import { timeUntilSeen } from './seats-site.ts'
import { addItems, createList, pause } from './tabs.ts'
import { openRecorded } from './timeline.ts'

export function storedList(options: Options): Promise<Figures> {
  return Testbed.run(options, async (testbed) => ({
    ...reopeningFigures(testbed, 'reopen', await reopenings(testbed)),
    ...reopeningFigures(testbed, 'slow_reopen', await reopenings(testbed, PHONE_SLOWDOWN)),
    latency_slow_reopen_yjs_ms: round(p50(await yjsReopenings(testbed)), 0),
  }))
}

/** Chromium writes its code cache in the background, over the first few openings of a build. */
const CACHE_FILLING_OPENINGS = 4

/** The only tab of a list is closed and opened again, in a browser whose service worker has the page. */
async function reopenings(testbed: Testbed, slowdown = 1): Promise<Reopenings> {
  const machine = await startDelayedBrowser(testbed.network, { storesPage: true })
  const { context } = machine
  try {
    const url = await testbed.withRoundTrip(0, async () => {
      // The service worker treats a bare loopback address as a special case.
      const page = await createList(context, await testbed.newOrigin('app.localhost'))
      await addItems(page, ITEMS)
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 })
      // A page loads the code that stores its frame half a second after its list.
      await pause(SETTLE_MS)
      await page.close()
      return page.url()
    })
    const reopen = (): Promise<Figures> => visit(context, url, ITEMS, slowdown, SETTLE_MS)
    const first = await reopen()
    for (let k = 1; k < CACHE_FILLING_OPENINGS; k++) await reopen()
    return { first, later: await testbed.sample(reopen) }
  } finally {
    await machine.discard()
  }
}

/** The Yjs page has no service worker, so it loads without network delay instead. */
function yjsReopenings(testbed: Testbed): Promise<readonly number[]> {
  return testbed.withRoundTrip(0, async () => {
    const { page } = await openSeats(testbed, 'yjs', 'stored hall', ITEMS)
    const url = page.url()
    await pause(SETTLE_MS)
    await page.close()
    return testbed.sample(async () => {
      const again = await openRecorded(testbed.browsers[0], url, { slowdown: PHONE_SLOWDOWN })
      return timeUntilSeen(again, ITEMS).finally(() => again.close())
    })
  })
}
