/**
 * A browser switches to another cluster of its list, loses contact before it becomes a voter there, and returns to its
 * previous cluster.
 */
import { describe, expect, test } from 'vitest'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { openListSupervisor } from '../../shared/sim/page.ts'
import { LIMITS } from '../../shared/limits.ts'
import type { CommandResult } from '../../shared/list/commands.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

interface Met {
  readonly laptop: ListClient
  readonly phone: ListClient
  /** The cluster that the phone forced. */
  readonly own: string
}

/**
 * The phone forces its own cluster and both sides edit "milk". They reconnect briefly, and the laptop is cut off again.
 * `isLong`: they stay connected until the conflict is recorded.
 */
async function metBriefly(fixture: BrowsersFixture, isLong = true): Promise<Met> {
  const { laptop, phone } = await fixture.twoVoters()
  const milk = phone.replica.agreed.view().items[0]!.id
  fixture.laptop.net.get('a')!.cut(['b'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  const own = phone.host.cluster!
  await fixture.submit(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
  await fixture.submit(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
  await withOneVoter(async () => {
    fixture.laptop.net.get('a')!.heal()
    const isNoted = (): boolean => laptop.replica.conflicts.open.length > 0
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && (!isLong || isNoted()))
    fixture.laptop.net.get('a')!.cut(['b'])
  })
  return { laptop, phone, own }
}

/**
 * Limits clusters to one voter. The phone would otherwise become a voter within two seconds, about as long as merging
 * takes.
 */
async function withOneVoter(work: () => Promise<void>): Promise<void> {
  const { votersMax } = LIMITS
  Object.assign(LIMITS, { votersMax: 1 })
  await work().finally(() => Object.assign(LIMITS, { votersMax }))
}

describe('returning to the previous cluster', () => {
  test('G5c: a browser that loses the other cluster before voting there leads its own again, without a reload', async () => {
    const fixture = await BrowsersFixture.open()
    const { phone, own } = await metBriefly(fixture)
    await fixture.until(() => phone.host.cluster === own && phone.status.role === 'leader')
    expect(await fixture.submit(phone, add('salt'))).toMatchObject({ ok: true })
  })

  test("G5c: a browser that reaches another cluster's follower but not its leader returns to its own cluster and stays", async () => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const phone = await fixture.tab(fixture.phone, 'b')
    const tablet = await fixture.tab(new Machine(), 'c')
    await fixture.until(() => [phone, tablet].every((tab) => texts(tab).length === 1 && tab.status.voters.length === 3))
    fixture.laptop.net.get('b')!.cut(['a', 'c'])
    await fixture.until(() => phone.canForceNewCluster)
    await phone.forceNewCluster()
    const own = phone.host.cluster
    await fixture.submit(phone, add('tea'))
    fixture.laptop.net.get('b')!.heal()
    fixture.laptop.net.get('b')!.cut(['a'])
    await fixture.until(() => phone.host.cluster === tablet.host.cluster)
    await fixture.until(() => phone.host.cluster === own && phone.status.role === 'leader')
    await fixture.pass(20_000)
    expect([phone.host.cluster, phone.status.role, phone.isSwitching]).toEqual([own, 'leader', false])
  })

  test('G5c: a browser returns to a cluster in which it was only a learner, if it received nothing in the new one', async () => {
    const fixture = await BrowsersFixture.open(100)
    await withOneVoter(async () => {
      const laptop = await fixture.tab(fixture.laptop, 'a')
      await fixture.submit(laptop, add('milk'))
      const phone = await fixture.tab(fixture.phone, 'b')
      const tablet = await fixture.tab(new Machine(), 'c')
      await fixture.until(() => [phone, tablet].every((tab) => texts(tab).length === 1))
      fixture.laptop.net.get('a')!.cut(['b', 'c'])
      await fixture.until(() => tablet.canForceNewCluster)
      await tablet.forceNewCluster()
      await fixture.until(() => phone.host.cluster === tablet.host.cluster)
      fixture.laptop.net.get('c')!.cut(['b'])
      await fixture.pass(1_000)
      expect([texts(phone), phone.isSwitching, phone.canForceNewCluster]).toEqual([['milk'], true, false])
      await fixture.until(() => phone.canForceNewCluster)
      await phone.forceNewCluster()
      expect(await fixture.submit(phone, add('salt'))).toMatchObject({ ok: true })
      expect(texts(phone)).toEqual(['salt', 'milk'])
    })
  })

  test('G9: a conflict survives a return to the previous cluster and the final merge', async () => {
    const fixture = await BrowsersFixture.open()
    const { laptop, phone, own } = await metBriefly(fixture)
    await fixture.until(() => phone.host.cluster === own && phone.status.role === 'leader')
    await fixture.pass(10_000)
    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && phone.status.voters.length === 2)
    await fixture.pass(10_000)
    const listed = phone.conflicts.flatMap(({ use }) =>
      use.flatMap((command) => ('text' in command ? command.text : [])),
    )
    expect([...new Set([...texts(phone), ...listed])].toSorted()).toEqual(['oat milk', 'soy milk'])
  })
})

test('G7: edits that another tab of the browser agreed in the previous cluster are merged too', async () => {
  const fixture = await BrowsersFixture.open()
  const { laptop, phone, own } = await metBriefly(fixture, false)
  const options = { ...fixture.options(fixture.phone, 'c'), cluster: own }
  fixture.laptop.net.get('c')!.cut(['a', 'b'])
  const older = await openListSupervisor(options, () => {})
  await fixture.until(() => older.status.role === 'leader')
  const results: unknown[] = []
  void older.submit(packCommand(add('rice'))).then((result) => results.push(result))
  await fixture.until(() => results.length > 0)
  older.leave()
  fixture.laptop.net.get('a')!.heal()
  await fixture.until(() => phone.host.cluster === laptop.host.cluster && phone.status.voters.length === 2)
  await fixture.until(() => [phone, laptop].every((list) => texts(list).includes('rice')))
})

test('C22, G7: an edit of a page that closed during a cluster switch is agreed, however soon the next page sends it', async () => {
  const fixture = await BrowsersFixture.open(100)
  const refused: CommandResult[] = []
  const watch = {
    handleResult: (_: unknown, result: CommandResult) => {
      if (!result.ok) refused.push(result)
    },
  }
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b', () => {}, watch)
  await fixture.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  const writer = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => writer.status.leader !== null)
  await fixture.pass(3_000)
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('tea'))
  await fixture.until(() => texts(writer).length === 2)
  await fixture.pass(3_000)
  const tea = phone.replica.agreed.view().items.find(({ text }) => text === 'tea')!.id
  fixture.laptop.net.get('a')!.heal()
  await fixture.until(() => writer.isSwitching)
  void writer.submit(packCommand({ type: 'edit', id: tea, revision: 1, text: 'green tea' }))
  await fixture.pass(50)
  writer.leave()
  await fixture.tab(fixture.phone, 'd', () => {}, watch)
  await fixture.until(() => texts(laptop).includes('green tea') || refused.length > 0)
  expect(refused).toEqual([])
})
