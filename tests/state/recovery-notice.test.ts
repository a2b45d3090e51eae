/** The notice that a device is back, for a tab that applies the log of another cluster. */
import { expect, test } from 'vitest'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test('G7: a tab that switches clusters reports its own union, but not earlier unions in the log that it replays', async () => {
  const fixture = await BrowsersFixture.open()
  const reported: string[] = []
  const open = (machine: Machine, tab: string): Promise<ListClient> =>
    fixture.tab(machine, tab, () => {}, {
      handleUnion: ({ changes }) => void reported.push(`${tab}: ${changes.length}`),
    })
  const laptop = await open(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const [phone, tablet] = [await open(fixture.phone, 'b'), await open(new Machine(), 'c')]
  const all = [laptop, phone, tablet]
  const areTogether = (items: number): boolean =>
    all.every((list) => !list.isSwitching && list.status.voters.length === 3 && texts(list).length === items)
  const forkAndRejoin = async (list: ListClient, tab: string, ...items: readonly string[]): Promise<void> => {
    const net = fixture.laptop.net.get(tab)!
    net.cut(['a', 'b', 'c'].filter((other) => other !== tab))
    await fixture.until(() => list.canForceNewCluster)
    await list.forceNewCluster()
    for (const text of items) await fixture.submit(list, add(text))
    net.heal()
    await fixture.until(() => areTogether(texts(list).length))
    // Wait until the tab's new node is a voter.
    await fixture.pass(20_000)
  }
  await fixture.until(() => areTogether(1))
  await forkAndRejoin(phone, 'b', 'salt')
  expect(reported.splice(0).toSorted()).toEqual(['a: 1', 'b: 1', 'c: 1'])
  await forkAndRejoin(tablet, 'c', 'tea', 'rice')
  expect(reported.toSorted()).toEqual(['a: 2', 'b: 2', 'c: 2'])
})
