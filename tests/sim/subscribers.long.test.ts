/** Push addresses in the simulations of lists, and in scenarios that chance rarely produces. */
import { expect, onTestFinished, test } from 'vitest'
import { runIn } from '../../scripts/sim-kinds.ts'
import { AddressSync } from '../../shared/list-client/address-sync.ts'
import { packReplace } from '../../shared/list-client/final-entry.ts'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { FIRST_SUBSCRIBER_SEED } from './harness/subscribers.ts'
import { clientOf, LinkBrowsers, successorOf, textsOf } from './replacement/browsers.ts'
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

/** A list on this many devices. With `hasOlder`, the last one runs 0.7.0. */
async function devices(count: number, hasOlder = false) {
  const all = new LinkBrowsers(3)
  onTestFinished(() => expect(all.simulation.violation).toBeNull())
  const tabs = [await all.createList()]
  while (tabs.length < count) {
    const machine = all.newMachine()
    const build = { isOlder: hasOlder && tabs.length === count - 1, olderLevel: 6 }
    tabs.push(all.open(machine, all.first, Object.assign(machine.newTab(null), build)))
  }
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

test('C38b: a subscription waits for a member of 0.7.0 to reload, and delays no edit meanwhile', async () => {
  const { all, tabs, subscribe } = await devices(3, true)
  const [ann, , older] = tabs as [BrowserTab, BrowserTab, BrowserTab]
  await subscribe([ann], 2)
  all.add(ann, 'milk')
  await subscribe([ann], 1)
  expect([textsOf(older), replicaOf(ann).level, clientOf(ann)!.proposals.count]).toEqual([['milk'], 4, 0])

  all.open(all.machines[2]!, all.first, Object.assign(older, { isOlder: false }))
  await subscribe([ann], 10)
  expect([addressesIn(older), replicaOf(older).level]).toEqual([[ann.name], 7])
})

test('C38c: replacing a link raises a list only to level 6, so a member of 0.7.0 can open the new link', async () => {
  const { all, tabs } = await devices(3, true)
  const [ann, , older] = tabs as [BrowserTab, BrowserTab, BrowserTab]
  all.add(ann, 'milk')
  void clientOf(ann)!.link.replace()
  await all.pass(5_000)
  const secret = successorOf(ann)!
  all.open(all.machines[0]!, secret, ann)
  all.open(all.machines[2]!, secret, older)
  await all.pass(5_000)
  expect([textsOf(older), replicaOf(older).level]).toEqual([['milk'], 6])
})

test('C38b: a subscription raises the level in a term in which a replacement was proposed and withdrawn', async () => {
  const { all, tabs, subscribe } = await devices(1)
  const [ann] = tabs as [BrowserTab]
  const { proposals, host } = clientOf(ann)!
  const session = `${proposals.session}x`
  void proposals.submitFirst(session, [packReplace('successor')], 0)
  host.propose()
  proposals.abandon(session)
  await all.pass(1_000)
  expect([replicaOf(ann).level, replicaOf(ann).link.replacedBy]).toEqual([6, undefined])
  await subscribe([ann], 2)
  expect(addressesIn(ann)).toEqual([ann.name])
})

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
