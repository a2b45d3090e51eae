/**
 * `npm run soak`: three browsers edit a kept list for an hour, or for `MINUTES`, while a fourth tab joins and leaves.
 * No resource may keep growing.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { enableKeeper } from '../support/enable-keeper.ts'
import { serveSiteProcess } from '../support/site.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import { beginCounting, resourcesOf } from './resources.ts'
import { edit, expectNoGrowth, LASTS_MS, peaks, sizeKb, type Sample } from './rounds.ts'

/**
 * In a one-hour run, the cluster has time to go idle between rounds. A shorter run makes the same edits with shorter
 * pauses.
 */
const ROUNDS = 90
/** Each tab adds, edits, checks and deletes this many items per round. */
const ITEMS = 30
const MACHINES = ['a', 'b', 'c']

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
const environment = new TestEnvironment(() => serveSiteProcess({ KEEP: folder }))
afterAll(async () => {
  await environment.close()
  rmSync(folder, { recursive: true })
})

test(
  'resource use of the tabs and the keeper peaks no higher in the last third of a soak run than before',
  { timeout: LASTS_MS + 30 * 60_000 },
  () =>
    environment.play(async (scenario) => {
      for (const name of MACHINES) await (await environment.machine(name)).context.addInitScript(beginCounting)
      const tabs = await scenario.cluster(MACHINES, 'Soak')
      await tabs[0]!.add('Tent')
      await enableKeeper(tabs[0]!)
      const startedAt = performance.now()
      const samples: Sample[] = []
      for (let round = 1; round <= ROUNDS; round++) {
        await playRound(scenario, tabs, MACHINES[round % MACHINES.length]!)
        await pause(Math.max(0, startedAt + (round / ROUNDS) * LASTS_MS - performance.now()))
        samples.push({
          ...peaks(await Promise.all(tabs.map(({ page }) => resourcesOf(page)))),
          keeperKb: sizeKb(folder),
        })
        process.stdout.write(`round ${round}: ${JSON.stringify(samples.at(-1))}\n`)
      }
      expectNoGrowth(samples)
    }),
)

async function playRound(scenario: Scenario, tabs: readonly Tab[], machine: string): Promise<void> {
  const visitor = await scenario.open(machine, 'visitor', tabs[0]!.link)
  await Promise.all(tabs.map(({ page }) => page.evaluate(edit, ITEMS)))
  expect(await scenario.agree()).toEqual(['Tent'])
  await visitor.close()
}
