/** The device with the only vote is restored from an old backup, while another member still has the later edits. */
import { expect, test } from 'vitest'
import type { MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

/** Returns a function that restores the journals as they are now. */
function backup({ journals, nodes }: MemoryStorage): () => void {
  const saved = [...journals].map(([node, records]) => [node, new Map(records)] as const)
  const known = [...nodes]
  return () => {
    journals.clear()
    nodes.clear()
    for (const [node, records] of saved) journals.set(node, records)
    for (const [node, record] of known) nodes.set(node, record)
  }
}

test.each([
  ['a browser', undefined],
  ['a guest', null],
])(
  'G10c: after the sole voter is restored, edits that only %s still has are merged, and both can edit',
  async (_, locks) => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const restore = backup(fixture.laptop.storage)
    await fixture.submit(laptop, add('salt'))
    const phone = await fixture.tab(fixture.phone, 'b', () => {}, {}, locks)
    await fixture.until(() => texts(phone).length === 2)
    fixture.laptop.net.get('a')!.cut(['b'])
    laptop.leave()
    restore()
    const restored = await fixture.tab(fixture.laptop, 'c')
    await fixture.until(() =>
      [restored, phone].every((list) => texts(list).join() === 'salt,milk' && !list.isSwitching),
    )
    await Promise.all([fixture.submit(restored, add('tea')), fixture.submit(phone, add('rice'))])
    await fixture.until(() => texts(restored).length === 4 && texts(phone).join() === texts(restored).join())
  },
)

test('G10c: edits that a restored device agreed alone are merged, although peers have seen a newer incarnation of its node', async () => {
  const fixture = await BrowsersFixture.open()
  const first = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(first, add('milk'))
  const restore = backup(fixture.laptop.storage)
  first.leave()
  const laptop = await fixture.tab(fixture.laptop, 'b')
  const phone = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => texts(phone).length === 1)
  fixture.laptop.net.get('c')!.cut(['b', 'd'])
  laptop.leave()
  // Without the crash, healing the network would reconnect the closed tab.
  fixture.laptop.net.crash('b')
  restore()
  const restored = await fixture.tab(fixture.laptop, 'd')
  await fixture.submit(restored, add('rice'))
  fixture.laptop.net.get('c')!.heal()
  await fixture.until(() => restored.phase.at === 'stopped')
  restored.leave()
  const reloaded = await fixture.tab(fixture.laptop, 'e')
  await fixture.until(() => [reloaded, phone].every((list) => texts(list).toSorted().join() === 'milk,rice'))
})

test('K3, G5: a page that was refused as a clone does not switch clusters until it is reloaded', async () => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => texts(phone).length === 1)
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  const tablet = await fixture.tab(new Machine(), 'c')
  await fixture.until(() => texts(tablet).length === 1)
  fixture.laptop.net.get('b')!.refuse('a', 'copied')
  fixture.laptop.net.get('a')!.heal()
  await fixture.until(
    () => laptop.phase.at === 'stopped' && laptop.host.routes.peers.some(({ hello }) => hello.led === true),
  )
  await fixture.pass(30_000)
  expect(laptop.phase.at).toBe('stopped')
  laptop.leave()
  const reloaded = await fixture.tab(fixture.laptop, 'd')
  expect(await fixture.submit(reloaded, add('rice'))).toMatchObject({ ok: true })
  await fixture.until(() => [reloaded, phone, tablet].every((list) => texts(list).join() === 'rice,milk'))
})

test('J6, K3: a browser reopens its own journal after meeting a clone of its profile with a newer incarnation', async () => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  for (const [node, records] of fixture.laptop.storage.journals) {
    fixture.phone.storage.journals.set(node, new Map(records))
  }
  for (const [node, record] of fixture.laptop.storage.nodes) fixture.phone.storage.nodes.set(node, record)
  await fixture.submit(laptop, add('salt'))
  const copy = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => laptop.host.routes.peers.length > 0)
  // Close both pages before either is refused.
  laptop.leave()
  copy.leave()
  fixture.laptop.net.crash('a')
  fixture.laptop.net.crash('b')
  const again = await fixture.tab(fixture.laptop, 'c')
  expect([texts(again), again.phase.at]).toEqual([['salt', 'milk'], 'here'])
})

test.each([
  ['that is its only node', false],
  ['it also has an empty node', true],
])('J6, G10: a list recovers from a rolled-back journal after a reload, when %s', async (_, hasNewcomer) => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const { journals } = fixture.laptop.storage
  const before = [...journals].map(([node, records]) => [node, new Map(records)] as const)
  laptop.leave()
  const later = await fixture.tab(fixture.laptop, 'b')
  await fixture.pass(6_000)
  later.leave()
  for (const [node, records] of before) journals.set(node, records)
  const stopped = await fixture.tab(fixture.laptop, 'c')
  expect(stopped.phase.at).toBe('stopped')
  stopped.leave()
  if (hasNewcomer) await fixture.laptop.newcomer('newcomer')
  const reloaded = await fixture.tab(fixture.laptop, 'd')
  await fixture.submit(reloaded, add('tea'))
  expect(texts(reloaded)).toEqual(['tea', 'milk'])
})
