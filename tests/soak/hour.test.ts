/**
 * `npm run soak`: three browsers edit a kept list for an hour, or for `MINUTES`, while a fourth tab joins and leaves.
 * No resource may keep growing.
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { enableKeeper } from '../support/enable-keeper.ts'
import { serveSiteProcess } from '../support/site.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import { beginCounting, resourcesOf } from './resources.ts'

const LASTS_MS = Number(process.env['MINUTES'] ?? 60) * 60_000
/**
 * In a one-hour run, the cluster has time to go idle between rounds. A shorter run makes the same edits with shorter
 * pauses.
 */
const ROUNDS = 90
/** Each tab adds, edits, checks and deletes this many items per round. */
const ITEMS = 30
const MACHINES = ['a', 'b', 'c']
/**
 * Logs and databases grow until they are compacted, so peaks are compared. A peak may grow by this factor plus this
 * constant.
 */
const NOISE = { factor: 1.2, more: 5 }

type Sample = Readonly<Record<string, number>>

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
        samples.push({ ...peaks(await Promise.all(tabs.map(({ page }) => resourcesOf(page)))), keeperKb: sizeKb() })
        process.stdout.write(`round ${round}: ${JSON.stringify(samples.at(-1))}\n`)
      }
      const [before, last] = [peaks(samples.slice(0, -ROUNDS / 3)), peaks(samples.slice(-ROUNDS / 3))]
      process.stdout.write(`peaks before: ${JSON.stringify(before)}\nin the last third: ${JSON.stringify(last)}\n`)
      expect(Object.keys(last).filter((what) => last[what]! > NOISE.factor * before[what]! + NOISE.more)).toEqual([])
    }),
)

async function playRound(scenario: Scenario, tabs: readonly Tab[], machine: string): Promise<void> {
  const visitor = await scenario.open(machine, 'visitor', tabs[0]!.link)
  await Promise.all(tabs.map(({ page }) => page.evaluate(edit, ITEMS)))
  expect(await scenario.agree()).toEqual(['Tent'])
  await visitor.close()
}

async function edit(items: number): Promise<void> {
  const { flotilla } = window
  const text = (): string => Array.from({ length: 5 }, () => crypto.randomUUID()).join(' ')
  const one = async (): Promise<void> => {
    const added = await flotilla.add(text())
    if (!added.ok) throw new Error(added.reason)
    await flotilla.edit(added.id!, text())
    await flotilla.check(added.id!, true)
    await flotilla.delete(added.id!)
  }
  await Promise.all(Array.from({ length: items }, one))
}

function peaks(samples: readonly Sample[]): Sample {
  return Object.fromEntries(
    Object.keys(samples[0]!).map((what) => [what, Math.max(...samples.map((sample) => sample[what]!))]),
  )
}

function sizeKb(): number {
  const sizes = readdirSync(folder, { recursive: true }).map((name) =>
    statSync(join(folder, String(name)), { throwIfNoEntry: false }),
  )
  return Math.round(sizes.reduce((sum, file) => sum + (file?.size ?? 0), 0) / 1_000)
}
