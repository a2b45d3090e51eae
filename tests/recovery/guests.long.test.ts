/** Merging clusters with guests. A guest stores nothing, so its log of another cluster is lost with its page. */
import { describe, expect, test } from 'vitest'
import { CONFLICT_LEVEL, REPLICA } from '../../shared/limits.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

interface SplitClusters {
  readonly laptop: ListClient
  readonly phone: ListClient
  readonly guest: ListClient
  readonly milk: string
}

/**
 * The phone forces a new cluster without the laptop, and a guest follows it. Both sides edit the item "milk", and the
 * phone then adds "tea".
 */
async function splitClusters(fixture: BrowsersFixture): Promise<SplitClusters> {
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2)
  const milk = phone.replica.agreed.view().items[0]!.id
  fixture.laptop.net.get('a')!.cut(['b', 'g'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('bread', milk))
  await fixture.submit(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
  await fixture.submit(phone, add('tea', milk))
  await fixture.submit(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
  await fixture.until(() => texts(guest).join() === 'soy milk,tea,bread')
  return { laptop, phone, guest, milk }
}

const conflictTexts = (list: ListClient): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

// Below CONFLICT_LEVEL, each browser stores the conflicts that it finds.
const LEVELS = [CONFLICT_LEVEL - 1, REPLICA.levels.max]

describe.each(LEVELS)('at level %i, a guest that rejoins before the browser that stores the same log', (level) => {
  test('G9: a guest that merges first leaves the conflicts to the browser that stores the log, however late that returns', async () => {
    const fixture = await BrowsersFixture.open()
    fixture.maxLevel = level
    const { laptop, phone, guest } = await splitClusters(fixture)
    fixture.laptop.net.get('a')!.heal()
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    await fixture.until(() => guest.host.cluster === laptop.host.cluster && !guest.isSwitching)
    await fixture.pass(20_000)
    guest.leave()
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && !phone.isSwitching)
    await fixture.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,tea')
    await fixture.pass(10_000)
    expect(conflictTexts(phone)).toEqual(['soy milk'])
  })

  test("G9: a guest's own conflicting edit is shown in the browser that stores the log, even if the guest had a pending edit when it switched", async () => {
    const fixture = await BrowsersFixture.open()
    fixture.maxLevel = level
    const { laptop, phone, guest, milk } = await splitClusters(fixture)
    await fixture.submit(guest, { type: 'edit', id: milk, revision: 2, text: 'rice milk' })
    await fixture.until(() => texts(phone).includes('rice milk'))
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    void guest.submit(packCommand(add('salt')))
    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => guest.host.cluster === laptop.host.cluster && !guest.isSwitching)
    await fixture.pass(20_000)
    guest.leave()
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && !phone.isSwitching)
    await fixture.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,salt,tea')
    await fixture.pass(10_000)
    expect(conflictTexts(phone)).toEqual(['rice milk'])
  })
})

test('G7: edits that only a guest has are merged, even if it switches again before merging them into the first cluster', async () => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  const tablet = await fixture.tab(new Machine(), 'c')
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  const all = [phone, tablet, guest]
  await fixture.until(() => all.every((tab) => texts(tab).length === 1 && tab.status.voters.length === 3))
  const net = fixture.laptop.net
  net.get('a')!.cut(['b', 'c', 'g'])
  net.get('c')!.cut(['a', 'b', 'g'])
  for (const tab of [laptop, phone, tablet]) {
    await fixture.until(() => tab.canForceNewCluster)
    await tab.forceNewCluster()
  }
  await fixture.submit(phone, add('tea'))
  await fixture.until(() => texts(guest).includes('tea'))

  net.get('b')!.cut(['a', 'c', 'g'])
  net.get('a')!.heal()
  await fixture.until(() => guest.host.cluster === laptop.host.cluster)
  net.get('a')!.cut(['b', 'c', 'g'])
  expect(texts(laptop)).toEqual(['milk'])
  net.get('c')!.heal()
  await fixture.until(() => guest.host.cluster === tablet.host.cluster)
  await fixture.until(() => texts(tablet).toSorted().join() === 'milk,tea')
})

test.each([true, false])(
  "G3, G4: a browser that lost its copy forces a new cluster from a guest's state (guest's page still open: %s)",
  async (isOpen) => {
    const fixture = await BrowsersFixture.open(5)
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
    await fixture.until(() => texts(guest).length === 1)
    fixture.laptop.net.get('a')!.cut(['g', 'c'])
    laptop.leave()
    void guest.submit(packCommand(add('tea')))
    const again = await fixture.tab(new Machine(), 'c')
    await fixture.until(() => again.canForceNewCluster)
    if (!isOpen) guest.leave()
    expect(await again.forceNewCluster()).toBe(true)
    await fixture.until(() => texts(again).join() === (isOpen ? 'tea,milk' : 'milk'))
    expect(await fixture.submit(again, add('salt'))).toMatchObject({ ok: true })
  },
)

test('G3, G5: an empty browser in another cluster switches to that of a guest with the list, and can force a new cluster', async () => {
  const fixture = await BrowsersFixture.open(5)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).length === 1)
  laptop.leave()
  fixture.laptop.net.crash('a')
  const machine = new Machine()
  await machine.newcomer('empty', 'f'.repeat(32))
  const newcomer = await fixture.tab(machine, 'b')
  await fixture.until(() => newcomer.canForceNewCluster)
  await newcomer.forceNewCluster()
  await fixture.until(() => texts(newcomer).join() === 'milk' && !newcomer.isSwitching)
  expect(await fixture.submit(newcomer, add('salt'))).toMatchObject({ ok: true })
})
