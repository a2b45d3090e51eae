/**
 * A frozen tab holds the lock of the node that has the list, while another tab of the browser runs. Later the frozen
 * tab is closed.
 */
import { expect, test } from 'vitest'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { add } from './replicas.ts'
import { BrowsersFixture, texts } from './fixture.ts'

interface Frozen {
  readonly laptop: ListClient
  /** The phone's node, which votes. */
  readonly node: string
  /** Closes the frozen tab. */
  readonly close: () => void
}

async function withFrozenTab(fixture: BrowsersFixture): Promise<Frozen> {
  const { laptop, phone } = await fixture.twoVoters()
  const node = phone.host.main!.id
  // Cut the link before the farewell, because a frozen tab sends none.
  fixture.laptop.net.get('a')!.cut(['b'])
  phone.leave()
  const { locks } = fixture.phone
  const frozen = locks.open()
  await frozen.take(`node:${node}`, 0)
  return { laptop, node, close: () => locks.die(frozen) }
}

test('K1, A2: an adopted node with a log replaces an empty main node, and receives new edits', async () => {
  const fixture = await BrowsersFixture.open(5)
  const { laptop, node, close } = await withFrozenTab(fixture)
  // Empty nodes, created by pages that opened while the frozen tab hosted the list.
  await fixture.phone.newcomer('one')
  await fixture.phone.newcomer('two')
  fixture.phone.remembered = 'one'
  fixture.laptop.net.get('a')!.cut(['c'])
  const phone = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => phone.status.hosted.length === 2)
  close()
  await fixture.until(() => phone.status.hosted[0] === node)
  fixture.laptop.net.get('a')!.heal()
  await fixture.submit(laptop, add('tea'))
  await fixture.until(() => texts(phone).length === 2)
})

test('K2: a node whose record names no cluster is not run next to a node of another cluster', async () => {
  const fixture = await BrowsersFixture.open(5)
  const { laptop, node, close } = await withFrozenTab(fixture)
  const { cluster: _cluster, epoch: _epoch, ...record } = fixture.phone.storage.nodes.get(node)!
  fixture.phone.storage.nodes.set(node, { ...record, lastTerm: 9 })
  laptop.leave()
  const again = await fixture.tab(fixture.laptop, 'c')
  await fixture.until(() => again.canForceNewCluster)
  await again.forceNewCluster()
  fixture.phone.remembered = null
  const phone = await fixture.tab(fixture.phone, 'd')
  await fixture.until(() => phone.status.voters.length === 2)
  const { cluster } = again.host
  const { hosted } = phone.status
  fixture.laptop.net.get('c')!.cut(['d'])
  close()
  await fixture.pass(9_000)
  expect([phone.host.cluster, phone.status.hosted]).toEqual([cluster, hosted])
})
