/** G26 in virtual time: a link is replaced while other devices have the list closed. */
import { expect, onTestFinished, test } from 'vitest'
import { predecessorsAfter, storeSuccessor } from '../../shared/list-client/successor.ts'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { successorId } from '../../shared/wire/link-proofs.ts'
import { putFact } from '../../shared/supervisor/records.ts'
import { clientOf, LinkBrowsers, successorOf, textsOf } from './replacement/browsers.ts'

async function threeDevices(): Promise<{ all: LinkBrowsers; ann: BrowserTab; ben: BrowserTab; eve: BrowserTab }> {
  const all = new LinkBrowsers(3)
  onTestFinished(() => expect(all.simulation.violation).toBeNull())
  const [ann, ben, eve] = [
    await all.createList(),
    all.open(all.newMachine(), all.first),
    all.open(all.newMachine(), all.first),
  ]
  await all.pass(4_000)
  all.add(ann, 'milk')
  await all.pass(500)
  return { all, ann, ben, eve }
}

/** Replaces the link in a tab of the first machine, which then follows to the new one. */
async function replace(all: LinkBrowsers, tab: BrowserTab): Promise<string> {
  void clientOf(tab)!.link.replace()
  await all.pass(30_000, () => successorOf(tab) !== null)
  const secret = successorOf(tab)!
  all.open(all.machines[0]!, secret, tab)
  await all.pass(2_000)
  return secret
}

async function isNewcomerNotified(all: LinkBrowsers, secret: string): Promise<boolean> {
  const tab = all.open(all.newMachine(), secret)
  await all.pass(1_000)
  const { isReplaced } = clientOf(tab)!.link
  tab.page!.leave()
  return isReplaced
}

test('G26: a device that was away learns of the replacement from a page that stayed open through a restart of the server', async () => {
  const { all, ann, ben, eve } = await threeDevices()
  ben.page!.leave()
  await replace(all, ann)
  eve.page!.leave()
  all.server.restart()
  all.open(all.machines[1]!, all.first, ben)
  await all.pass(1_000)
  expect(clientOf(ben)!.link.state).toEqual({ is: 'replaced', successor: null })
})

test('G26: after a restart of the server, a device that only ever had the newest link ends both earlier ones, also in an open page', async () => {
  const { all, ann, ben, eve } = await threeDevices()
  ben.page!.leave()
  const [second, third] = [await replace(all, ann), await replace(all, ann)]
  const phone = all.newMachine()
  const cleo = all.open(phone, third)
  await all.pass(3_000)
  for (const tab of [ann, eve, cleo]) tab.page!.leave()
  await all.pass(1_000)
  all.server.restart()
  all.open(all.machines[1]!, all.first, ben)
  await all.pass(2_000)
  expect(clientOf(ben)!.link.isReplaced).toBe(false)
  all.open(phone, third, cleo)
  expect([await isNewcomerNotified(all, second), clientOf(ben)!.link.isReplaced, all.server.has(third)]).toEqual([
    true,
    true,
    false,
  ])
})

test('G22, G26: a device whose own replacement never left it makes no second successor, and brings its pending edit to the real one', async () => {
  const { all, ann, ben, eve } = await threeDevices()
  const phone = all.machines[1]!
  const reconnect = all.isolate(phone)
  void clientOf(ben)!.link.replace()
  all.add(ben, 'pending')
  await all.pass(1_500)
  ben.page!.leave()
  reconnect()
  const secret = await replace(all, ann)
  eve.page!.leave()
  all.open(phone, all.first, ben)
  await all.pass(1_000)
  clientOf(ben)!.link.handleServerReport()
  await all.pass(10_000)
  expect(all.created).toEqual([secret])
  all.open(phone, secret, ben)
  await all.pass(6_000)
  expect(textsOf(ann)).toEqual(['milk', 'pending'])
})

test('G26: neither an uncommitted replacement nor an unverified report makes a page publish the marker', async () => {
  const { all, ann, ben, eve } = await threeDevices()
  for (const tab of [ann, eve]) tab.page!.crash()
  void clientOf(ben)!.link.replace()
  await all.pass(10_000)
  expect([clientOf(ben)!.link.state.is, all.server.has(all.first)]).toEqual(['replacing', false])
  ben.page!.crash()
  all.open(all.machines[0]!, all.first, ann)
  await all.pass(1_000)
  clientOf(ann)!.link.handleServerReport()
  await all.pass(1_000)
  expect([clientOf(ann)!.link.isReplaced, all.server.has(all.first)]).toEqual([true, false])
})

test.each(['moves its old copy', 'has moved and opens the old link'])(
  'G26: a link that 0.4.0 replaced gets a lasting marker from a browser that %s',
  async (how) => {
    const all = new LinkBrowsers(3)
    const ann = await all.createList()
    await all.pass(1_000)
    const [secret, laptop, { options }, { replica }] = ['A'.repeat(22), all.machines[0]!, ann.page!, clientOf(ann)!]
    const { room } = keysOf(all.first)
    all.server.setUp(false)
    void storeSuccessor(options, replica, secret, predecessorsAfter(replica, all.first, secret).slice(-1))
    await all.pass(1_000)
    if (how !== 'moves its old copy') {
      void putFact(options.registry, room, 'replacedBy', successorId(secret))
      void putFact(options.registry, room, 'successorRoom', keysOf(secret).room)
      await all.pass(500)
      all.open(laptop, all.first, ann)
      await all.pass(2_000, () => successorOf(ann) !== null)
      laptop.storage.lists.delete(room)
    }
    all.open(laptop, secret, ann)
    await all.pass(5_000)
    expect(laptop.storage.lists.has(room)).toBe(false)
    all.open(laptop, secret, ann)
    await all.pass(1_000)
    all.server.setUp(true)
    expect(await isNewcomerNotified(all, all.first)).toBe(true)
  },
)
