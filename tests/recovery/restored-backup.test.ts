/** The device with the only vote is restored from an old backup. Somebody else still has what it agreed on since. */
import { expect, test } from 'vitest'
import type { MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

/** Returns a function that restores the journals as they are now. */
function backup({ journals, nodes }: MemoryStorage): () => void {
  const kept = [...journals].map(([node, records]) => [node, new Map(records)] as const)
  const known = [...nodes]
  return () => {
    journals.clear()
    nodes.clear()
    for (const [node, records] of kept) journals.set(node, records)
    for (const [node, record] of known) nodes.set(node, record)
  }
}

test.each([
  ['a browser', undefined],
  ['a guest', null],
])('G10: what only %s still has comes in, and both edit', async (_, locks) => {
  const scene = await Scene.open()
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const restore = backup(scene.laptop.storage)
  await scene.give(laptop, add('salt'))
  const phone = await scene.tab(scene.phone, 'b', () => {}, {}, locks)
  await scene.until(() => texts(phone).length === 2)
  scene.laptop.net.get('a')!.cut(['b'])
  laptop.leave()
  restore()
  const restored = await scene.tab(scene.laptop, 'c')
  await scene.until(() => [restored, phone].every((list) => texts(list).join() === 'salt,milk' && !list.isMoving))
  await Promise.all([scene.give(restored, add('tea')), scene.give(phone, add('rice'))])
  await scene.until(() => texts(restored).length === 4 && texts(phone).join() === texts(restored).join())
})

test('G10: what a restored device agreed on by itself comes in, though others have seen a newer start of its node', async () => {
  const scene = await Scene.open()
  const first = await scene.tab(scene.laptop, 'a')
  await scene.give(first, add('milk'))
  const restore = backup(scene.laptop.storage)
  first.leave()
  const laptop = await scene.tab(scene.laptop, 'b')
  const phone = await scene.tab(scene.phone, 'c')
  await scene.until(() => texts(phone).length === 1)
  scene.laptop.net.get('c')!.cut(['b', 'd'])
  laptop.leave()
  // Otherwise the healed network would link it again.
  scene.laptop.net.crash('b')
  restore()
  const restored = await scene.tab(scene.laptop, 'd')
  await scene.give(restored, add('rice'))
  scene.laptop.net.get('c')!.heal()
  await scene.until(() => restored.phase.at === 'stopped')
  restored.leave()
  const reloaded = await scene.tab(scene.laptop, 'e')
  await scene.until(() => [reloaded, phone].every((list) => texts(list).toSorted().join() === 'milk,rice'))
})

test('K3, G5: a page that the leader refused as a copy moves nowhere until it is reloaded, because they have no link', async () => {
  const scene = await Scene.open()
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const phone = await scene.tab(scene.phone, 'b')
  await scene.until(() => texts(phone).length === 1)
  scene.laptop.net.get('a')!.cut(['b', 'c'])
  await scene.until(() => phone.canGoOn)
  await phone.goOn()
  const tablet = await scene.tab(new Machine(), 'c')
  await scene.until(() => texts(tablet).length === 1)
  scene.laptop.net.get('b')!.refuse('a', 'copied')
  scene.laptop.net.get('a')!.heal()
  await scene.until(() => laptop.phase.at === 'stopped' && laptop.host.routes.peers.some(({ hello }) => hello.led === true))
  await scene.pass(30_000)
  expect(laptop.phase.at).toBe('stopped')
  laptop.leave()
  const reloaded = await scene.tab(scene.laptop, 'd')
  expect(await scene.give(reloaded, add('rice'))).toMatchObject({ ok: true })
  await scene.until(() => [reloaded, phone, tablet].every((list) => texts(list).join() === 'rice,milk'))
})

test('J6, K3: a browser whose profile was copied opens its own journal again, though it met the newer start of the copy', async () => {
  const scene = await Scene.open()
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  for (const [node, records] of scene.laptop.storage.journals) scene.phone.storage.journals.set(node, new Map(records))
  for (const [node, record] of scene.laptop.storage.nodes) scene.phone.storage.nodes.set(node, record)
  await scene.give(laptop, add('salt'))
  const copy = await scene.tab(scene.phone, 'b')
  await scene.until(() => laptop.host.routes.peers.length > 0)
  // Both pages are closed before either is told.
  laptop.leave()
  copy.leave()
  scene.laptop.net.crash('a')
  scene.laptop.net.crash('b')
  const again = await scene.tab(scene.laptop, 'c')
  expect([texts(again), again.phase.at]).toEqual([['salt', 'milk'], 'here'])
})

test.each([
  ['only an old journal is left', false],
  ['an old journal is left, and a node that has received nothing', true],
])('J6, G10: a list of which %s goes on from that journal after a reload', async (_, hasNewcomer) => {
  const scene = await Scene.open()
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const { journals } = scene.laptop.storage
  const before = [...journals].map(([node, records]) => [node, new Map(records)] as const)
  laptop.leave()
  const later = await scene.tab(scene.laptop, 'b')
  await scene.pass(6_000)
  later.leave()
  for (const [node, records] of before) journals.set(node, records)
  const stopped = await scene.tab(scene.laptop, 'c')
  expect(stopped.phase.at).toBe('stopped')
  stopped.leave()
  if (hasNewcomer) await scene.laptop.newcomer('newcomer')
  const reloaded = await scene.tab(scene.laptop, 'd')
  await scene.give(reloaded, add('tea'))
  expect(texts(reloaded)).toEqual(['tea', 'milk'])
})
