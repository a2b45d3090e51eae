/** Push addresses in the simulations of lists, and in scenarios that chance rarely produces. */
import { expect, onTestFinished, test } from 'vitest'
import { runIn } from '../../scripts/sim-kinds.ts'
import { AddressSync } from '../../shared/list-client/address-sync.ts'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { FIRST_SUBSCRIBER_SEED } from './harness/subscribers.ts'
import { clientOf, LinkBrowsers } from './replacement/browsers.ts'
import { COUNTS } from './seed-counts.ts'

test.each(['parted', 'sections', 'links', 'restore', 'restore-encrypted', 'encrypted'] as const)(
  'C38: the simulation "%s" finds no violation while users subscribe and unsubscribe',
  async (kind) => {
    // Runs with replaced links kill the mutants of subscribers-mutants.self.test.ts, so the gate has more of them.
    const count = kind === 'links' ? Math.max(8, COUNTS.subscribers) : COUNTS.subscribers
    for (let seed = FIRST_SUBSCRIBER_SEED; seed < FIRST_SUBSCRIBER_SEED + count; seed++) {
      expect((await runIn[kind]({ seed })).violation, `seed ${seed}`).toBeNull()
    }
  },
)

test('C38: the simulation of a database finds no violation while users subscribe and unsubscribe', async () => {
  for (let seed = 1_100_001; seed < 1_100_001 + COUNTS.subscribers; seed++) {
    expect((await runIn.encrypted({ seed })).violation, `seed ${seed}`).toBeNull()
  }
})

/** A list on this many devices. */
async function devices(count: number) {
  const all = new LinkBrowsers(3)
  onTestFinished(() => expect(all.simulation.violation).toBeNull())
  const tabs = [await all.createList()]
  while (tabs.length < count) tabs.push(all.open(all.newMachine(), all.first))
  await all.pass(6_000)
  const syncs = new Map(tabs.map((tab) => [tab, new AddressSync(clientOf(tab)!, () => all.simulation.randomId())]))
  /** These tabs have a subscription for this many seconds. Its address is the tab's name. */
  const subscribe = async (subscribed: readonly BrowserTab[], seconds: number) => {
    for (let tick = 0; tick < 4 * seconds; tick++) {
      for (const tab of subscribed) syncs.get(tab)!.update(tab.name)
      await all.pass(250)
    }
  }
  return { all, tabs, subscribe }
}

const replicaOf = (tab: BrowserTab) => clientOf(tab)!.replica
const addressesIn = (tab: BrowserTab) => replicaOf(tab).addresses.map(([, address]) => address)

test('C38b: seventeen open browsers stop evicting each other, and sixteen keep their address', async () => {
  const { tabs, subscribe } = await devices(17)
  await subscribe(tabs, 15)
  const settled = addressesIn(tabs[0]!)
  await subscribe(tabs, 2)
  expect(addressesIn(tabs[0]!)).toEqual(settled)
  expect(new Set(settled).size).toBe(16)
})

test('C38b: a subscription that has no leader does not count as a pending edit', async () => {
  const { all, tabs, subscribe } = await devices(3)
  const ann = tabs[0]!
  const reconnect = all.isolate(all.machines[0]!)
  await subscribe([ann], 8)
  expect(clientOf(ann)!.proposals.count).toBe(0)
  reconnect()
  await subscribe([ann], 10)
  expect(addressesIn(tabs[1]!)).toEqual([ann.name])
})
