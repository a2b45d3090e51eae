/** A tab with an older build holds a cluster at a level that lacks unions or timestamps. */
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { openListSupervisor } from '../../shared/sim/page.ts'
import type { ListSupervisor } from '../../shared/list-client/recovery-strategy.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import { createEmptyNode } from '../../shared/host/node-start.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { EAGER_LEVEL, PAST_LEVEL, TAKE_LEVEL } from '../../shared/limits.ts'
import { forLevel } from '../../shared/list/commands.ts'
import type { Item } from '../../shared/list/list.ts'
import { packCommand, unpackCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

interface Older {
  readonly laptop: ListSupervisor
  readonly phone: ListClient
  /** The leader of the laptop's cluster. */
  readonly tablet: ListClient
}

/** The laptop has an older build, and a tablet has joined it. The phone is cut off and can force a new cluster. */
async function withOlder(fixture: BrowsersFixture, max = 2): Promise<Older> {
  const options = fixture.options(fixture.laptop, 'a')
  let isSeen = true
  const replication = { ...options.replication, levels: { min: 1, max } }
  const laptop = await openListSupervisor({ ...options, replication, isSeen: () => isSeen }, () => {})
  await fixture.until(() => laptop.status.role === 'leader')
  void laptop.submit(packCommand(add('milk')))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  fixture.laptop.net.get('b')!.cut(['a', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  const tablet = await ListClient.open({ ...fixture.options(new Machine(), 'c'), isSeen: () => true }, () => {})
  await fixture.until(() => texts(tablet).length === 1 && tablet.status.voters.length === 2)
  // With two machines, leadership moves to the visible one.
  isSeen = false
  laptop.host.announce()
  await fixture.until(() => tablet.status.role === 'leader')
  return { laptop, phone, tablet }
}

test("G5a: a tab with a log stays in its own cluster until the other cluster's level allows merging", async () => {
  const fixture = await BrowsersFixture.open()
  const { laptop, phone, tablet } = await withOlder(fixture)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('tea'))
  const own = phone.host.cluster
  fixture.laptop.net.get('b')!.heal()
  await fixture.pass(20_000)
  await fixture.submit(phone, add('salt'))
  expect([phone.host.cluster, phone.isSwitching]).toEqual([own, false])

  laptop.leave()
  await fixture.tab(fixture.laptop, 'd')
  await fixture.until(() => [phone, tablet].every((tab) => texts(tab).toSorted().join() === 'milk,salt,tea'))
  expect(phone.host.cluster).toBe(tablet.host.cluster)
})

test('G5a: a tab with an empty log switches at once to a cluster at a lower level, and its edits are agreed', async () => {
  const fixture = await BrowsersFixture.open()
  await withOlder(fixture)
  const machine = new Machine()
  const [node, cluster] = ['empty', 'f'.repeat(32)]
  const created = await createEmptyNode(machine.disk, {
    node,
    machine: await machine.registry.machine(),
    cluster,
    nonce: 'n',
    at: 0,
  })
  if (created.ok) created.value.journal.close()
  await machine.registry.putNode({
    node,
    room: ROOM,
    lastTerm: 0,
    lastIndex: 0,
    incarnation: 1,
    retired: false,
    cluster,
    epoch: 1,
  })
  const newcomer = await fixture.tab(machine, 'd')
  await fixture.until(() => texts(newcomer).join() === 'milk')
  expect(await fixture.submit(newcomer, add('tea'))).toMatchObject({ ok: true })
})

/** Picks out the user's edits, because the commands that merge the old log are pending too. */
const isAdd = ({ bytes }: PendingCommand): boolean =>
  (unpackCommand(bytes) as { value?: { type: string } }).value?.type === 'add'

test('C21: edits made during a switch to a cluster at a lower level are agreed there', async () => {
  const fixture = await BrowsersFixture.open()
  const { phone, tablet } = await withOlder(fixture, PAST_LEVEL - 1)
  await phone.forceNewCluster()
  await fixture.until(() => phone.replica.level === EAGER_LEVEL)
  fixture.laptop.net.get('b')!.heal()
  const given: string[] = []
  let hidden = 0
  await fixture.until(() => {
    given.push(`item ${given.length}`)
    if (given.length < 200) {
      void phone.submit(packCommand(forLevel(phone.replica.level, { ...add(given.at(-1)!), at: 29_000_000 })))
    }
    hidden += phone.proposals.pending().filter(isAdd).length - pendingCommands(phone).length
    return phone.host.cluster === tablet.host.cluster && !phone.isSwitching
  })
  await fixture.until(() => given.slice(0, 199).every((text) => texts(tablet).includes(text)))
  expect([tablet.replica.level, hidden]).toEqual([PAST_LEVEL - 1, 0])
})

test('C8, G5b: an older tab that would switch to a cluster of newer builds is refused, and keeps its own copy', async () => {
  const fixture = await BrowsersFixture.open()
  const older = (tab: string): Promise<ListClient> => {
    const options = fixture.options(fixture.laptop, tab)
    return ListClient.open(
      { ...options, replication: { ...options.replication, levels: { min: 1, max: 3 } } },
      () => {},
    )
  }
  const before = await older('a')
  await fixture.until(() => before.status.role === 'leader')
  await fixture.submit(before, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  fixture.laptop.net.get('b')!.cut(['a'])
  before.leave()
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('tea'))
  const back = await older('c')
  const own = back.host.cluster
  await fixture.until(() => back.host.refusedBy === 'protocol')
  await fixture.pass(60_000)
  expect([texts(back), back.host.cluster, back.host.refusedBy]).toEqual([['milk'], own, 'protocol'])
})

test.each([
  ['asks for the list', false],
  ['waits in another cluster', true],
])('C13: a leaderless guest refuses an older, empty page that %s', async (_, isElsewhere) => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).length === 1 && guest.replica.level === EAGER_LEVEL)
  laptop.leave()
  fixture.laptop.net.crash('a')
  if (isElsewhere) await fixture.phone.newcomer('empty', 'f'.repeat(32))
  const options = fixture.options(fixture.phone, 'b')
  const replication = { ...options.replication, levels: { min: 1, max: PAST_LEVEL - 1 } }
  const opened = ListClient.open({ ...options, replication }, () => {})
  await fixture.pass(50)
  const older = await opened
  await fixture.until(() => older.host.refusedBy === 'protocol')

  older.leave()
  const again = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => again.canForceNewCluster)
  await again.forceNewCluster()
  await fixture.until(() => texts(again).join() === 'milk')
})

test('C13: a voter with an older build is not refused, because the others may need its vote', async () => {
  const fixture = await BrowsersFixture.open(5)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  const phone = await fixture.tab(fixture.phone, 'b')
  const tablet = new Machine()
  const third = await fixture.tab(tablet, 'c')
  await fixture.until(() =>
    [laptop, phone, third].every((one) => one.status.voters.length === 3 && one.replica.level === EAGER_LEVEL),
  )
  // The farewell is lost, because the leader might otherwise remove the voter before it is back.
  const transport = fixture.laptop.net.get('c')!
  transport.close()
  transport.farewell = () => {}
  third.leave()
  const options = fixture.options(tablet, 'd')
  const again = await ListClient.open(
    { ...options, replication: { ...options.replication, levels: { min: 1, max: PAST_LEVEL - 1 } } },
    () => {},
  )
  await fixture.pass(3_000)
  expect([again.replica.stop?.type, again.host.refusedBy]).toEqual(['level', null])
  fixture.laptop.net.get('a')!.cut(['b', 'd'])
  laptop.leave()
  await fixture.until(() => phone.status.role === 'leader')
})

test('C19, G7: a take that a lower-level cluster could not merge is restored once the last older page is gone', async () => {
  const fixture = await BrowsersFixture.open(5)
  const options = fixture.options(fixture.laptop, 'a')
  const replication = { ...options.replication, levels: { min: 1, max: TAKE_LEVEL - 1 } }
  const opened = ListClient.open({ ...options, replication }, () => {})
  await fixture.pass(50)
  const laptop = await opened
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  fixture.laptop.net.get('a')!.cut(['b'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.until(() => phone.replica.level === EAGER_LEVEL)
  const milk = (): Item => phone.replica.agreed.view().items[0]!
  await fixture.submit(phone, { type: 'take', id: milk().id, taken: true, from: null })
  fixture.laptop.net.get('a')!.heal()
  await fixture.until(
    () => phone.host.cluster === laptop.host.cluster && !phone.isSwitching && phone.status.voters.length === 2,
  )
  await fixture.pass(10_000)
  expect(milk().holder).toBe(undefined)
  laptop.leave()
  await fixture.tab(fixture.laptop, 'c')
  await fixture.until(() => milk().holder !== undefined)
  await fixture.until(() => fixture.phone.storage.nodes.size === 1)
  expect(phone.conflicts).toEqual([])
})
