/** A stored page starts from V8's code cache. Chromium's trace says for each script whether it did. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startChromium, type Machine } from '../support/browser.ts'
import { serveKeeper, type Site } from '../support/site.ts'

/** Chromium writes the cache in the background, and only for scripts that it has run before. */
const OPENINGS_MAX = 10
const SCRIPTS = /\/assets\/(cluster|list|open-mesh|index|svelte)-[\w-]+\.js$/

let site: Site
let machine: Machine

beforeAll(async () => {
  site = await serveKeeper()
  machine = await startChromium({ storesPage: true })
})

afterAll(async () => {
  await machine?.discard()
  await site?.close()
})

interface TraceEvent {
  readonly name: string
  readonly args?: { readonly data?: { url?: string; consumedCacheSize?: number; cacheRejected?: boolean } }
}

const untilOpen = (page: Page) => page.waitForFunction(() => window.flotilla?.status()?.signaling === 'up')

/** Opens the list in a new tab. Returns the scripts that were not compiled from source. */
async function cachedScripts(link: string): Promise<readonly string[]> {
  const page = await machine.context.newPage()
  const session = await machine.context.newCDPSession(page)
  const events: TraceEvent[] = []
  session.on('Tracing.dataCollected', ({ value }) => events.push(...(value as unknown as TraceEvent[])))
  await session.send('Tracing.start', { traceConfig: { includedCategories: ['devtools.timeline', 'v8'] } })
  await page.goto(link)
  await untilOpen(page)
  await Promise.all([
    new Promise((resolve) => session.once('Tracing.tracingComplete', resolve)),
    session.send('Tracing.end'),
  ])
  await page.close()
  const cached = events.flatMap(({ name, args: { data = {} } = {} }) =>
    name === 'v8.compileModule' && (data.consumedCacheSize ?? 0) > 0 && data.cacheRejected !== true
      ? (SCRIPTS.exec(data.url ?? '')?.[1] ?? [])
      : [],
  )
  return [...new Set(cached)].toSorted()
}

test('a first visit preloads its scripts as modules, which Chromium compiles off the main thread', async () => {
  const html = await (await fetch(site.url)).text()
  const kinds = [...html.matchAll(/<link rel="(\w+)"[^>]*\.js">/g)].map(([, rel]) => rel)
  expect(new Set(kinds)).toEqual(new Set(['modulepreload']))
})

test("after a few openings, Chromium reads all large scripts of a stored list's page from its code cache", async () => {
  const page = await machine.context.newPage()
  await page.goto(site.url.replace('//localhost', '//app.localhost'))
  await page.getByRole('textbox', { name: 'Name a new list' }).fill('Camping')
  await page.keyboard.press('Enter')
  await untilOpen(page)
  await page.evaluate(() => void navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' }))
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await page.close()
  const all = ['cluster', 'index', 'list', 'open-mesh', 'svelte']
  let cached: readonly string[] = []
  for (let k = 0; k < OPENINGS_MAX && cached.length < all.length; k++) cached = await cachedScripts(page.url())
  expect(cached).toEqual(all)
})
