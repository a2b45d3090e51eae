/** `storedList` returns what the list's page shows, also while it is open in a tab or edits are in flight. */
import { expect, test } from 'vitest'
import { randomId } from '../../shared/adapters/random-id.ts'
import { createList } from '../../client/tab/create-list.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import { LEVELS, REPLICA } from '../../shared/limits.ts'
import { sessionOf } from '../../shared/list/commands.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

/** The item texts that `storedList` reads from this machine. */
async function copyOf(fixture: BrowsersFixture, machine: Machine): Promise<readonly string[] | null> {
  let read: readonly string[] | null | undefined
  void storedList(fixture.options(machine, 'reader'), ROOM).then(
    (list) => (read = list?.items.map(({ text }) => text) ?? null),
  )
  await fixture.until(() => read !== undefined)
  return read!
}

/** Both vote, and the laptop leads. */
async function twoMachines(
  latency = 0,
): Promise<{ readonly fixture: BrowsersFixture; readonly laptop: ListClient; readonly phone: ListClient }> {
  const fixture = await BrowsersFixture.open(latency)
  const { laptop, phone } = await fixture.twoVoters()
  return { fixture, laptop, phone }
}

test('K9: the stored list includes a command that was agreed a moment ago, on leader and follower', async () => {
  const { fixture, laptop, phone } = await twoMachines()
  void fixture.submit(laptop, add('salt'))
  await fixture.until(() => texts(phone).length === 2)
  expect(await copyOf(fixture, fixture.phone)).toEqual(texts(phone))
  void fixture.submit(phone, add('tea'))
  await fixture.until(() => texts(laptop).length === 3)
  laptop.leave()
  expect(await copyOf(fixture, fixture.laptop)).toEqual(texts(laptop))
})

test("K9: the stored list includes this browser's uncommitted edits, but not those of other users", async () => {
  const { fixture, laptop } = await twoMachines()
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).length === 1 && guest.status.leader !== null)
  fixture.laptop.net.get('b')!.cut(['a', 'g'])
  const [milk] = guest.replica.agreed.view().items
  const before = laptop.status.lastIndex
  void guest.submit(packCommand({ type: 'delete', id: milk!.id }))
  await fixture.until(() => laptop.status.lastIndex > before)
  void laptop.submit(packCommand(add('salt')))
  await fixture.pass(500)
  expect(texts(laptop)).toEqual(['milk'])
  expect(await copyOf(fixture, fixture.laptop)).toEqual(['salt', 'milk'])
})

test.each([
  ['has nothing of the other cluster', 0],
  ['has the new log but has not merged its own edits', 1],
] as const)(
  'K9: the stored list has every visible item if the page closes during a cluster switch when it %s',
  async (_, least) => {
    const { fixture, laptop, phone } = await twoMachines(5)
    fixture.laptop.net.get('a')!.cut(['b'])
    await fixture.until(() => phone.canForceNewCluster)
    await fixture.submit(laptop, add('bread'))
    expect(await phone.forceNewCluster()).toBe(true)
    await fixture.submit(phone, add('salt'))
    fixture.laptop.net.get('a')!.heal()
    const storedThere = ({ isSwitching, host }: ListClient): boolean =>
      isSwitching && (host.main?.saves.durable.lastIndex ?? 0) >= least
    while (!storedThere(phone) && !storedThere(laptop)) await fixture.pass(1)
    const [mover, machine] = phone.isSwitching ? [phone, fixture.phone] : [laptop, fixture.laptop]
    const shown = [...texts(mover)]
    expect(shown).toHaveLength(2)
    mover.leave()
    expect(await copyOf(fixture, machine)).toEqual(shown)
  },
)

test('K9: storedList returns null if the browser has no copy', async () => {
  const fixture = await BrowsersFixture.open()
  expect(await copyOf(fixture, fixture.phone)).toBe(null)
  await fixture.phone.newcomer('empty')
  expect(await copyOf(fixture, fixture.phone)).toBe(null)
})

test('K9: storedList reads the journal of a retired node', async () => {
  const fixture = await BrowsersFixture.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  laptop.leave()
  const [record] = await fixture.laptop.registry.nodes(ROOM)
  await fixture.laptop.registry.putNode({ ...record!, retired: true })
  expect(await copyOf(fixture, fixture.laptop)).toEqual(['milk'])
})

test('K9: the stored list has an edit once if its session has expired and it is still in the outbox', async () => {
  const machine = await Machine.withList()
  const forgetful = { ...REPLICA, sessions: { from: 2, count: 1, idle: Infinity } }
  const options = (tab: string): SupervisorOptions => ({ ...machine.options(tab), randomId, replication: forgetful })
  const submit = async (tab: string, text: string): Promise<string> => {
    const client = await ListClient.open(options(tab), () => {})
    await machine.clock.pass(2_000)
    const given = client.submit(packCommand(add(text)))
    await machine.clock.pass(1_000)
    const result = await given
    client.leave()
    await machine.clock.pass(1_000)
    return result.ok ? result.id! : ''
  }
  const [session, seq] = sessionOf(await submit('a', 'milk'))!
  await submit('b', 'salt')
  const { outbox } = options('c')
  await outbox.put(ROOM, session, seq, packCommand(add('milk')))
  await outbox.put(ROOM, session, seq + 1, packCommand(add('tea')))
  const copy = await storedList(options('c'), ROOM)
  expect(copy?.items.map(({ text }) => text).toSorted()).toEqual(['milk', 'salt', 'tea'])
})

test.each([
  ['with', true, 1],
  ['without', undefined, 2],
] as const)(
  'a list created %s a heading starts at the newest level, and counts only items',
  async (_, heading, count) => {
    const machine = new Machine()
    const items = [
      { text: 'Dairy', done: false, ...(heading && { heading }) },
      { text: 'Milk', done: true },
    ]
    const browser = { ...machine.options('t'), randomId, remembered: { get: () => null, set: () => {} } }
    await createList(browser, 'Shop', false, items)
    const [record] = await machine.registry.lists()
    expect(record!.items).toBe(count)
    const stored = (await storedList(browser, record!.room))!
    expect(stored.items.map(({ text, done, heading }) => ({ text, done, heading }))).toEqual(items)
    const client = await ListClient.open({ ...browser, room: record!.room }, () => {})
    expect(client.replica.level).toBe(LEVELS.max)
  },
)

test('K4: a list created with 5,000 items stores them in order with their ticks, and accepts further edits', async () => {
  const machine = new Machine()
  const items = Array.from({ length: 5_000 }, (_, at) => ({ text: `${at} ${'語'.repeat(100)}`, done: at % 3 === 0 }))
  const browser = { ...machine.options('t'), randomId, remembered: { get: () => null, set: () => {} } }
  expect(await createList(browser, 'Long', false, items)).toMatchObject({ ok: true })
  const [record] = await machine.registry.lists()
  const read = async () => (await storedList(browser, record!.room))!.items.map(({ text, done }) => ({ text, done }))
  expect(await read()).toEqual(items)
  const client = await ListClient.open({ ...browser, room: record!.room }, () => {})
  await machine.clock.pass(1_000)
  const deleted = client.submit(packCommand({ type: 'delete', id: client.replica.agreed.view().items[0]!.id }))
  await machine.clock.pass(1_000)
  expect(await deleted).toMatchObject({ ok: true })
  expect(await read()).toEqual(items.slice(1))
})
