/** `npm run soak`: three browsers edit a kept list for an hour, or for `MINUTES`, while a fourth tab comes and goes. Nothing may grow. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { keepIt } from '../support/keep-it.ts'
import { serveSiteApart } from '../support/site.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import { beginCounting, heldBy } from './held.ts'

const LASTS_MS = Number(process.env['MINUTES'] ?? 60) * 60_000
/** In an hour, there is time to rest between two of them. A shorter run makes the same edits with shorter pauses. */
const ROUNDS = 90
/** Each tab adds, changes, ticks and deletes so many items in a round. */
const ITEMS = 30
const MACHINES = ['a', 'b', 'c']
/** Logs and databases grow until they are compacted, so peaks are compared. They may differ by this factor and this number. */
const NOISE = { factor: 1.2, more: 5 }

type Held = Readonly<Record<string, number>>

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
const environment = new TestEnvironment(() => serveSiteApart({ KEEP: folder }))
afterAll(async () => {
  await environment.close()
  rmSync(folder, { recursive: true })
})

test('tabs and keeper hold no more in the last third than before', { timeout: LASTS_MS + 30 * 60_000 }, () =>
  environment.play(async (scenario) => {
    for (const name of MACHINES) await (await environment.machine(name)).context.addInitScript(beginCounting)
    const tabs = await scenario.cluster(MACHINES, 'Soak')
    await tabs[0]!.add('Tent')
    await keepIt(tabs[0]!)
    const startedAt = performance.now()
    const samples: Held[] = []
    for (let round = 1; round <= ROUNDS; round++) {
      await playRound(scenario, tabs, MACHINES[round % MACHINES.length]!)
      await pause(Math.max(0, startedAt + (round / ROUNDS) * LASTS_MS - performance.now()))
      samples.push({ ...peaks(await Promise.all(tabs.map(({ page }) => heldBy(page)))), keeperKb: sizeKb() })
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

function peaks(samples: readonly Held[]): Held {
  return Object.fromEntries(Object.keys(samples[0]!).map((what) => [what, Math.max(...samples.map((sample) => sample[what]!))]))
}

function sizeKb(): number {
  const sizes = readdirSync(folder, { recursive: true }).map((name) => statSync(join(folder, String(name)), { throwIfNoEntry: false }))
  return Math.round(sizes.reduce((sum, file) => sum + (file?.size ?? 0), 0) / 1_000)
}
