/**
 * A browser's registry was lost and rebuilt from the metadata stored with the journals, which says only which nodes
 * exist.
 */
import { expect, test } from 'vitest'
import { MemoryRegistry } from '../../shared/adapters/memory-storage.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import { putFact } from '../../shared/supervisor/records.ts'
import type { Machine } from '../supervisor/machine.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

/**
 * Simulates a rebuilt registry. Storage Buckets are listed in any order, and the outbox is lost with the same database.
 */
function restoreRegistry({ storage }: Machine, isNewestFirst: boolean): void {
  const nodes = [...storage.journals.keys()]
  storage.nodes.clear()
  storage.outbox.clear()
  for (const node of isNewestFirst ? nodes.toReversed() : nodes) {
    storage.nodes.set(node, { node, room: ROOM, lastTerm: 0, lastIndex: 0, incarnation: 1, retired: false })
  }
}

test.each([
  ['first', true, false],
  ['last', false, false],
  ['last, and a fact about the link is stored', false, true],
])(
  "K1, G1: after the registry is rebuilt, the newest cluster's node is opened when its bucket is listed %s",
  async (_, isNewestFirst, hasFact) => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const frozen = await fixture.tab(fixture.phone, 'b')
    await fixture.until(() => texts(frozen).length === 1 && frozen.status.voters.length === 2)
    const phone = await fixture.tab(fixture.phone, 'c')
    await fixture.until(() => texts(phone).length === 1)
    // The frozen tab keeps its node's lock, so the old cluster's journal is not deleted.
    fixture.laptop.net.get('a')!.cut(['b', 'c', 'd'])
    fixture.laptop.net.get('b')!.cut(['a', 'c', 'd'])
    await fixture.until(() => phone.canForceNewCluster)
    await phone.forceNewCluster()
    await fixture.submit(phone, add('salt'))
    for (const tab of [phone, frozen]) tab.leave()
    fixture.phone.remembered = null
    restoreRegistry(fixture.phone, isNewestFirst)
    if (hasFact) await putFact(new MemoryRegistry(fixture.phone.storage), ROOM, 'exposed', 'yes')

    // The front page can export the list before it is opened.
    const saved = await storedList(fixture.options(fixture.phone, 'e'), ROOM)
    expect(saved?.items.map(({ text }) => text)).toEqual(['salt', 'milk'])
    const again = await fixture.tab(fixture.phone, 'd')
    expect(texts(again)).toEqual(['salt', 'milk'])
    expect(await fixture.submit(again, add('tea'))).toMatchObject({ ok: true })
    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => [laptop, again].every((list) => texts(list).toSorted().join() === 'milk,salt,tea'))
  },
)

test('K1: after the registry is rebuilt, a damaged journal that is listed first does not stop the page', async () => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const one = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => texts(one).length === 1 && one.status.voters.length === 2)
  const other = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => texts(other).length === 1)
  for (const tab of [one, other]) tab.leave()
  const [damaged] = fixture.phone.storage.journals.values()
  damaged!.get(1)![20]! ^= 1
  fixture.phone.remembered = null
  restoreRegistry(fixture.phone, false)
  const again = await fixture.tab(fixture.phone, 'd')
  expect([again.phase.at, texts(again)]).toEqual(['here', ['milk']])
  expect(await fixture.submit(again, add('tea'))).toMatchObject({ ok: true })
})
