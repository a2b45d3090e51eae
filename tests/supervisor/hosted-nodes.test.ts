/** A tab beside one that is frozen, which keeps the lock of the node with the list. Later that tab is closed. */
import { expect, test } from 'vitest'
import type { ListLives } from '../../shared/list-client/list-client.ts'
import { add } from './replicas.ts'
import { Scene, texts } from './fixture.ts'

interface Frozen {
  readonly laptop: ListLives
  /** The phone's node, which votes. */
  readonly node: string
  /** Closes the frozen tab. */
  readonly close: () => void
}

async function withFrozenTab(scene: Scene): Promise<Frozen> {
  const { laptop, phone } = await scene.twoVoters()
  const node = phone.host.main!.id
  // Before its farewell, because a frozen tab says none.
  scene.laptop.net.get('a')!.cut(['b'])
  phone.leave()
  const { locks } = scene.phone
  const frozen = locks.open()
  await frozen.take(`node:${node}`, 0)
  return { laptop, node, close: () => locks.die(frozen) }
}

test('K1, A2: a copy that takes the place of empty nodes is the one that the others send new edits to', async () => {
  const scene = await Scene.open(5)
  const { laptop, node, close } = await withFrozenTab(scene)
  // Pages that came while the other one hosted the list.
  await scene.phone.newcomer('one')
  await scene.phone.newcomer('two')
  scene.phone.remembered = 'one'
  scene.laptop.net.get('a')!.cut(['c'])
  const phone = await scene.tab(scene.phone, 'c')
  await scene.until(() => phone.status.hosted.length === 2)
  close()
  await scene.until(() => phone.status.hosted[0] === node)
  scene.laptop.net.get('a')!.heal()
  await scene.give(laptop, add('tea'))
  await scene.until(() => texts(phone).length === 2)
})

test('K2: a node that an older build stored is not opened beside one of another cluster', async () => {
  const scene = await Scene.open(5)
  const { laptop, node, close } = await withFrozenTab(scene)
  const { cluster: _cluster, epoch: _epoch, ...record } = scene.phone.storage.nodes.get(node)!
  scene.phone.storage.nodes.set(node, { ...record, lastTerm: 9 })
  laptop.leave()
  const again = await scene.tab(scene.laptop, 'c')
  await scene.until(() => again.canGoOn)
  await again.goOn()
  scene.phone.remembered = null
  const phone = await scene.tab(scene.phone, 'd')
  await scene.until(() => phone.status.voters.length === 2)
  const { cluster } = again.host
  const { hosted } = phone.status
  scene.laptop.net.get('c')!.cut(['d'])
  close()
  await scene.pass(9_000)
  expect([phone.host.cluster, phone.status.hosted]).toEqual([cluster, hosted])
})
