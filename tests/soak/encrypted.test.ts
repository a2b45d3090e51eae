/**
 * `npm run soak`: an encrypted list is used for an hour, or for `MINUTES`, by one browser that stays and by short
 * visits. No resource may keep growing.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import { LIMITS } from '../../shared/limits.ts'
import { newFolder } from '../server/folders.ts'
import { startChromium } from '../support/browser.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { serveSiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'
import { beginCounting, resourcesOf } from './resources.ts'
import { edit, expectNoGrowth, LASTS_MS, peaks, sizeKb, type Sample } from './rounds.ts'

/** Each round has a lone guest, so by default more of them come and go than a cluster has places. */
const ROUNDS = Number(process.env['ROUNDS'] ?? 90)
const ITEMS = 30
const BROWSERS = ['resident', 'phone']
/** A page is a guest on plain http, except on localhost. */
const GUEST_HOST = 'flotilla.test'

const folder = newFolder()
const environment = new TestEnvironment(
  () => serveSiteProcess({ KEEP: folder }),
  () => startChromium({ args: [`--host-resolver-rules=MAP ${GUEST_HOST} localhost`] }),
)
afterAll(() => environment.close())

test(
  "an encrypted list's log, members and browser resources peak no higher in the last third of a soak run than before",
  { timeout: LASTS_MS + 60 * 60_000 },
  () =>
    environment.play(async (scenario) => {
      for (const name of BROWSERS) await (await environment.machine(name)).context.addInitScript(beginCounting)
      const resident = await scenario.createList('resident', 'resident', 'Soak')
      await fillAndKeep(resident)
      // The second list is never open for longer than a visit, so no keeper of it lives long.
      const creator = await scenario.createList('phone', 'creator', 'Visited')
      await fillAndKeep(creator)
      const visited = creator.link
      await creator.close()

      const startedAt = performance.now()
      const samples: Sample[] = []
      for (let round = 1; round <= ROUNDS; round++) {
        await visit(scenario, asGuest(visited))
        const alone = await visit(scenario, visited, { isMeasured: true })
        await visit(scenario, round % 2 === 0 ? resident.link : asGuest(resident.link), { beside: resident })
        await pause(Math.max(0, startedAt + (round / ROUNDS) * LASTS_MS - performance.now()))
        const logs = (await inventoryOf(folder)).lists.map(({ bytes }) => ({ logKb: Math.round(bytes / 1_000) }))
        const stayed = Object.entries(await measure(resident)).map(([what, value]) => [`resident ${what}`, value])
        samples.push({ ...alone, ...Object.fromEntries(stayed), ...peaks(logs), keeperKb: sizeKb(folder) })
        process.stdout.write(`round ${round}: ${JSON.stringify(samples.at(-1))}\n`)
      }
      expectNoGrowth(withoutSpikes(samples))
    }),
)

/** A list grows until it has as many deleted items and as much history as it retains, so it begins with those. */
async function fillAndKeep(tab: Tab): Promise<void> {
  await tab.add('Tent')
  for (let deleted = 0; deleted < LIMITS.tombstones; deleted += 100) await tab.page.evaluate(edit, 100)
  await enableKeeper(tab, 'encrypted')
}

/** The median of each three samples. A database that is being compacted has its old and its new files for a moment. */
function withoutSpikes(samples: readonly Sample[]): readonly Sample[] {
  return samples.slice(2).map((sample, k) => {
    const median = (what: string): number =>
      samples
        .slice(k, k + 3)
        .map((one) => one[what]!)
        .toSorted((a, b) => a - b)[1]!
    return Object.fromEntries(Object.keys(sample).map((what) => [what, median(what)]))
  })
}

const asGuest = (link: string): string => Object.assign(new URL(link), { hostname: GUEST_HOST }).href

/** Opens the list in the phone's browser, edits it until that is agreed, and closes it. */
async function visit(
  scenario: Scenario,
  link: string,
  { beside, isMeasured = false }: { readonly beside?: Tab; readonly isMeasured?: boolean } = {},
): Promise<Sample> {
  const visitor = await scenario.open('phone', 'visitor', link)
  await untilAgreed(scenario, visitor, 'Tent')
  const tabs = beside === undefined ? [visitor] : [visitor, beside]
  await Promise.all(tabs.map(({ page }) => page.evaluate(edit, ITEMS)))
  expect(await scenario.agree(tabs)).toEqual(['Tent'])
  const sample = isMeasured ? await measure(visitor) : {}
  await visitor.close()
  return sample
}

async function measure(tab: Tab): Promise<Sample> {
  return { ...(await resourcesOf(tab.page)), members: (await tab.status())!.members.length }
}
