/** The limits of the visibility checker's exception for tabs that closed in different clusters. */
import { expect, test } from 'vitest'
import type { Millis } from '../../shared/host/ports.ts'
import { END } from '../../shared/list/commands.ts'
import type { SimMachine } from '../../shared/sim/machine.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import type { Storage } from '../../shared/sim/storage.ts'
import { Browsers, FIRST } from './recovery/browsers.ts'
import { profileOf } from './recovery/run.ts'
import { edit, pressForceNewCluster } from './recovery/workload.ts'

test('G5d: after tabs closed in different clusters, the visibility checker lets a leaderless page show only one', async () => {
  expect(await reopenInFirstCluster({})).toBeUndefined()
})

test("G5d: the visibility checker reports the other cluster's item once the next page has a leader", async () => {
  expect(await reopenInFirstCluster({ getsLeader: true })).toContain('lacks "forced"')
})

test("G5d: the visibility checker reports an item of the page's own cluster, even without a leader", async () => {
  expect(await reopenInFirstCluster({ losesOwnItem: true })).toContain('lacks "first"')
})

test("G5d: the visibility checker reports the other cluster's item if the tabs closed in the same cluster", async () => {
  expect(await reopenInFirstCluster({ switchesBothTabs: true })).toContain('lacks "forced"')
})

interface Variant {
  readonly getsLeader?: boolean
  readonly losesOwnItem?: boolean
  readonly switchesBothTabs?: boolean
}

/**
 * A browser shows the item "first" in the first cluster, and in a second tab "forced" in a forced one. Both tabs close,
 * and the next page finds only the first cluster. Returns the violation, if any.
 */
async function reopenInFirstCluster(variant: Variant): Promise<string | undefined> {
  const browsers = new ScriptedBrowsers(new Simulation({ seed: 1, budget: 100_000, trace: null }), profileOf(1))
  const [own, forcing, third] = [browsers.newMachine(), browsers.newMachine(), browsers.newMachine()]
  await browsers.act(1_000, () => browsers.createList(own))
  await browsers.act(8_000, () => [forcing, third].map((machine) => browsers.open(machine)))
  const empty = own.storage.copy('')
  await browsers.add(own, 'first')
  const stored = variant.losesOwnItem === true ? empty : own.storage.copy('')

  await browsers.act(12_000, () => browsers.connectOnly())
  await browsers.act(2_000, () => pressForceNewCluster(browsers, forcing.pages[0]!))
  await browsers.add(forcing, 'forced')
  browsers.connectOnly('1.2', '2.1', ...(variant.switchesBothTabs === true ? ['1.1'] : []))
  await browsers.act(5_000, () => browsers.open(own))
  const areInFirst = own.pages.map(({ client }) => client?.host.cluster === FIRST)
  expect(areInFirst).toEqual([variant.switchesBothTabs !== true, false])
  for (const page of own.pages) await browsers.act(7_000, () => page.leave())

  browsers.rollBack(own, stored)
  browsers.connectOnly(...(variant.getsLeader === true ? ['1.3', '3.1'] : []))
  await browsers.act(1_000, () => browsers.open(own))
  for (let k = 0; k < 25; k++) await browsers.act(1_000, () => browsers.sights.check())
  expect(own.pages[0]?.client?.host.cluster).toBe(FIRST)
  return browsers.simulation.violation?.detail
}

class ScriptedBrowsers extends Browsers {
  async act(duration: Millis, action: () => unknown): Promise<void> {
    this.simulation.after(0, action)
    await this.simulation.run(this.simulation.now + duration)
    this.sights.check()
  }

  add({ pages }: SimMachine, text: string): Promise<void> {
    const prng = this.simulation.prng('edits')
    return this.act(3_000, () => edit(this, pages[0]!, prng, text, () => ({ type: 'add', after: END, text })))
  }

  connectOnly(...tabs: readonly string[]): void {
    this.network.heal()
    this.network.block((from, to) => !tabs.includes(from.name) || !tabs.includes(to.name))
  }

  /** Unlike `restore`, this does not tell the visibility checker. */
  rollBack({ storage }: SimMachine, { journals, nodes }: Storage): void {
    this.distrust(storage)
    Object.assign(storage, { journals, nodes })
  }
}
