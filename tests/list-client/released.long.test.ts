/** Data stored by released builds opens without loss. */
import { expect, test } from 'vitest'
import { buildPush } from '../../client/network/web-push.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import type { ListRecord, NodeRecord } from '../../shared/supervisor/ports.ts'
import { LEVELS } from '../../shared/limits.ts'
import { overlay } from '../../shared/list/optimistic.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { releasesSince, withEach } from '../support/release-cases.ts'
import { bytesIn, fixtureOf, released, type ReleasedPush, type StoredBrowser } from '../support/released.ts'
import { releaseOf, type Version } from '../support/releases.ts'
import { Machine } from '../supervisor/machine.ts'

/** A browser with the data that this release stored. */
async function stored(version: Version) {
  const { agreed, ...browser } = released(version)
  return { ...(await browserWith(browser)), agreed }
}

async function browserWith({
  origin,
  journals,
}: StoredBrowser): Promise<{ readonly machine: Machine; readonly options: SupervisorOptions }> {
  const machine = new Machine()
  const { storage } = machine
  for (const [node, rows] of Object.entries(journals)) {
    storage.journals.set(node, new Map(rows.map(([number, value]) => [Number(number), bytesIn(value)])))
  }
  for (const [, list] of origin.lists) {
    storage.lists.set((list as unknown as ListRecord).room, list as unknown as ListRecord)
  }
  for (const [, node] of origin.nodes) {
    storage.nodes.set((node as unknown as NodeRecord).node, node as unknown as NodeRecord)
  }
  storage.machine = (origin.settings.find(([key]) => key === 'machine')![1] as { readonly id: string }).id
  const [list] = [...storage.lists.values()]
  const options = { ...machine.options('t1'), room: list!.room }
  for (const [key, value] of origin.settled) await options.outbox.settle(...(key as [string, string]), value as number)
  for (const [key, value] of origin.commands) {
    await options.outbox.put(...(key as [string, string, number]), bytesIn(value))
  }
  return { machine, options }
}

test.each(releasesSince('0.1.0'))(
  'a list stored by %s opens with the same node, items, name and pending edits',
  async (version) => {
    const { machine, options, agreed } = await stored(version)
    const client = await ListClient.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(client.phase).toEqual({ at: 'here' })
    expect(client.status.id).toBe(agreed.node)
    const { name, items } = client.replica.agreed.view()
    expect(name).toBe(agreed.name)
    expect(
      items
        .filter(({ heading }) => !heading)
        .map(({ id, text, done, revision, holder }) => ({
          id,
          text,
          done,
          revision,
          ...(holder !== undefined && { holder }),
        })),
    ).toEqual(agreed.items.map((item) => ({ ...item, section: undefined })))
    const rows = [
      ...agreed.items.filter(({ section }) => !section),
      ...(agreed.sections ?? []).flatMap((one) => [one, ...one.items]),
    ]
    expect(items.map(({ id, text }) => [id, text])).toEqual(rows.map(({ id, text }) => [id, text]))
    const waiting = client.proposals
      .pending()
      .map(({ session, seq, bytes }) => ({ ...client.replica.read(bytes), session, seq }))
    expect(waiting).toEqual(agreed.pending)
  },
)

test.each(releasesSince('0.1.0'))(
  'a list stored by %s keeps all items after forcing a new cluster, and its pending edits are agreed',
  async (version) => {
    const { machine, options, agreed } = await stored(version)
    const list = await ListClient.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(list.replica.level).toBe(releaseOf(version).listLevel)
    expect(await list.forceNewCluster()).toBe(true)
    await machine.clock.pass(5_000)
    expect([list.status.role, list.replica.level, list.proposals.count, list.isSwitching]).toEqual([
      'leader',
      LEVELS.max,
      0,
      false,
    ])
    const { name, items } = list.replica.agreed.view()
    expect(name).toBe(agreed.name)
    const texts = items.map(({ text }) => text)
    expect(texts).toEqual(expect.arrayContaining(agreed.items.map(({ text }) => text)))
    expect(texts).toHaveLength(
      agreed.items.length +
        (agreed.sections?.length ?? 0) +
        agreed.pending.filter((command) => command['type'] === 'add').length,
    )
  },
)

test('C12: a list stored at level 2, whose other voter of that age is absent, rises to the newest level and takes a heading', async () => {
  const { machine, options, agreed } = await stored('0.1.0')
  const list = await ListClient.open(options, () => {})
  await machine.clock.pass(1_000)
  const { voters } = configurationOf(list.host.main!)
  expect([list.replica.level, ...voters.map(({ levels }) => levels.max)]).toEqual([2, 2, 2])
  // One of two voters has no majority.
  expect(await list.forceNewCluster()).toBe(true)
  const result = list.submit(packCommand({ type: 'add', after: null, text: 'Dairy', heading: true }))
  await machine.clock.pass(5_000)
  expect([list.replica.level, await result]).toMatchObject([LEVELS.max, { ok: true }])
  const { items } = list.replica.agreed.view()
  expect(items).toContainEqual(expect.objectContaining({ text: 'Dairy', heading: true }))
  expect(items.map(({ id }) => id)).toEqual(expect.arrayContaining(agreed.items.map(({ id }) => id)))
})

test.each(releasesSince('0.1.0'))(
  'K9: storedList reads a list of %s as its page would show it, without writing',
  async (version) => {
    const { machine, options, agreed } = await stored(version)
    const before = JSON.stringify([...machine.storage.journals].map(([node, records]) => [node, records.size]))
    const read = await storedList(options, options.room)
    expect(JSON.stringify([...machine.storage.journals].map(([node, records]) => [node, records.size]))).toBe(before)
    const list = await ListClient.open(options, () => {})
    const pending = list.proposals
      .pending()
      .map(({ session, seq, bytes }) => ({ session, seq, command: list.replica.readOwn(bytes)! }))
    const { name, items } = overlay(list.replica.level, list.replica.agreed, pending)
    expect(read).toMatchObject({ name, items })
    expect(pending).toHaveLength(agreed.pending.length)
  },
)

test.each(withEach(['encrypted', 'readable'], releasesSince('1.0.0')))(
  'C38: the %s list in a browser of %s opens with its push addresses, and each can be sent to',
  async (kind, version) => {
    const { browser, addresses } = (fixtureOf('push', version) as ReleasedPush).lists[kind]
    const { machine, options } = await browserWith(browser)
    const client = await ListClient.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(addresses).toHaveLength(2)
    expect([client.replica.level, client.replica.addresses]).toEqual([7, addresses])
    for (const [, address] of addresses) {
      const { endpoint } = await buildPush(address, { title: 'Groceries', body: 'Tea' }, 'mailto:ann@example.org')
      expect(endpoint).toBe(address.slice(address.indexOf('https://')))
    }
  },
)
