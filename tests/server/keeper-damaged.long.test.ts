/**
 * K20: a kept list is damaged while the server is stopped. The keeper was its only voter, and recovery must need no
 * user action.
 */
import { describe, expect, test, vi } from 'vitest'
import { PAGE_BYTES } from '../../server/keeper/encrypted/paged-log.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'
import { startServer, type RunningServer } from '../../server/server.ts'
import { KEEP_KINDS, NodeBrowser, type KeepKind, type NodeTab } from '../support/node-tab.ts'
import { cleanups, flipped, newFolder, put } from './folders.ts'

// The tests mostly wait for the keeper's timeouts, so all of them wait at once.
vi.setConfig({ maxConcurrency: 15 })

type Records = readonly (readonly [key: string, value: Uint8Array])[]
/** For an encrypted list, the arguments are its pages and its `store/` record. */
type Damage = (journal: Records, nodes: Records) => readonly KeyChange[]

const isKept = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length === 1
const corrupt = ([key, value]: Records[number]): KeyChange =>
  put(
    key,
    value.map((byte, at) => (at === value.length >> 1 ? byte ^ 1 : byte)),
  )
const remove = ([key]: Records[number]): KeyChange => ({ type: 'del', key })
const withText = (journal: Records, text: string): Records[number] =>
  journal.find(([, value]) => Buffer.from(value).includes(text))!

async function inFolder<T>(folder: string, use: (storage: KeeperStorage) => Promise<T>): Promise<T> {
  const storage = new KeeperStorage(folder)
  return use(storage).finally(() => storage.close())
}

const under = async (storage: KeeperStorage, prefix: string): Promise<Records> =>
  (await storage.under(prefix)).map(([key, value]) => [prefix + key, value])

interface DamagedList {
  readonly secret: string
  readonly keep: string
  readonly server: RunningServer
  readonly events: readonly string[]
  /** `stale` has only the item Tent; `author` added Lamp and then Rope. */
  readonly stale: NodeBrowser
  readonly author: NodeBrowser
  readonly changes: readonly KeyChange[]
}

async function damagedList(damage: Damage, kind: KeepKind = 'readable'): Promise<DamagedList> {
  const keep = newFolder()
  const first = await startServer({ port: 0, host: 'localhost', keep })
  const { port } = first
  const [stale, author] = [new NodeBrowser(port), new NodeBrowser(port)]
  const secret = await stale.createList('Tent')
  const creator = await stale.open(secret, kind)
  expect(await creator.keep(true)).toBeNull()
  await creator.until(isKept)
  creator.close()
  const tab = await author.open(secret)
  for (const text of ['Lamp', 'Rope']) expect(await tab.add(text)).toMatchObject({ ok: true })
  await tab.until(isKept)
  tab.close()
  await first.close()
  const changes = await inFolder(keep, async (storage) => {
    const made =
      kind === 'readable'
        ? damage(await under(storage, 'journal/'), await under(storage, 'node/'))
        : damage(await under(storage, 'record/'), await under(storage, 'store/'))
    await storage.write(made)
    return made
  })
  const events: string[] = []
  const server = await startServer({ port, host: 'localhost', keep, log: (event) => void events.push(event) })
  cleanups.push(() => server.close())
  return { secret, keep, server, events, stale, author, changes }
}

async function expectOnServer({ server, secret }: DamagedList, items: readonly string[]): Promise<void> {
  const newcomer = await new NodeBrowser(server.port).open(secret)
  expect(await newcomer.add('Map')).toMatchObject({ ok: true })
  expect(newcomer.items.toSorted()).toEqual([...items, 'Map'].toSorted())
  newcomer.close()
}

describe.concurrent('Repair of a damaged kept list', () => {
  test.each<readonly [string, Damage]>([
    ['first journal record is damaged', (journal) => [corrupt(journal[0]!)]],
    ['journal has a damaged record in the middle', (journal) => [corrupt(withText(journal, 'Lamp'))]],
    ['journal has a gap', (journal) => [remove(journal[1]!)]],
    ['journal is missing', (journal) => journal.map(remove)],
    ['journal and node record are missing', (journal, nodes) => [...journal, ...nodes].map(remove)],
  ])("K20: a list whose %s is reported, and repaired from a tab's copy", async (_, damage) => {
    const list = await damagedList(damage)
    const tab = await list.author.open(list.secret)
    expect(await tab.add('Stove')).toMatchObject({ ok: true })
    await tab.until(() => isKept(tab) && tab.items.length === 4 && !tab.client.isSwitching)
    tab.close()
    await expectOnServer(list, ['Tent', 'Lamp', 'Rope', 'Stove'])
    expect(list.events.filter((event) => event === 'damaged-list' || event === 'resolved')).toEqual([
      'damaged-list',
      'resolved',
    ])
  })

  test("K20: a repair preserves an edit that exists only in the journal's readable part, and does not delete the damaged record", async () => {
    const list = await damagedList((journal) => [corrupt(withText(journal, 'Rope'))])
    const tab = await list.stale.open(list.secret)
    await tab.until(({ items }) => items.includes('Lamp'))
    tab.close()
    await expectOnServer(list, ['Tent', 'Lamp'])
    await list.server.close()
    expect(await inFolder(list.keep, (storage) => storage.get(list.changes[0]!.key))).toBeDefined()
  })

  test.each(KEEP_KINDS)(
    'K20: after a repair from a stale tab, a tab with a newer copy merges its edits back in (%s)',
    async (kind) => {
      const list = await damagedList(kind === 'readable' ? (journal) => [corrupt(journal[0]!)] : inRecord(1), kind)
      const stale = await list.stale.open(list.secret)
      expect(await stale.add('Stove')).toMatchObject({ ok: true })
      const author = await list.author.open(list.secret)
      await stale.until(({ items }) => items.length === 4)
      for (const tab of [stale, author]) tab.close()
      expect(stale.items.toSorted()).toEqual(['Lamp', 'Rope', 'Stove', 'Tent'])
    },
  )
})

/** Flips a bit in the log's record with this index, which may be negative. */
const inRecord =
  (index: number): Damage =>
  (pages) => {
    const log = Buffer.concat(pages.map(([, page]) => page))
    const starts: number[] = []
    for (let at = 0; at < log.length; at += 4 + log.readUint32BE(at)) starts.push(at)
    const at = starts.at(index)! + 10
    const [key, page] = pages[Math.floor(at / PAGE_BYTES)]!
    return [put(key, flipped(Buffer.from(page), at % PAGE_BYTES))]
  }

describe.concurrent('Repair of a damaged encrypted list', () => {
  test.each([1, -3])("K46: a log whose record %i is damaged is repaired from a tab's copy", async (index) => {
    const list = await damagedList(inRecord(index), 'encrypted')
    const tab = await list.author.open(list.secret)
    expect(await tab.add('Stove')).toMatchObject({ ok: true })
    await tab.until(() => isKept(tab) && tab.items.length === 4 && !tab.client.isSwitching)
    tab.close()
    await expectOnServer(list, ['Tent', 'Lamp', 'Rope', 'Stove'])
  })

  test.each<readonly [string, Damage]>([
    ['has a damaged checkpoint', inRecord(0)],
    ['is missing', (pages) => pages.map(remove)],
  ])('K46: a log that %s counts as lost, and a tab with a copy can keep the list again', async (_, damage) => {
    const list = await damagedList(damage, 'encrypted')
    const tab = await list.author.open(list.secret, 'encrypted')
    await tab.until(({ holder }) => holder.problem === 'unreadable')
    expect([await tab.keep(false), await tab.keep(true)]).toEqual([null, null])
    await tab.until(({ client }) => client.canForceNewCluster)
    expect(await tab.client.forceNewCluster()).toBe(true)
    await tab.until(isKept)
    tab.close()
    await expectOnServer(list, ['Tent', 'Lamp', 'Rope'])
  })

  test('K31: a list whose token hash is damaged is reported, and the next Keep brings its log back', async () => {
    const list = await damagedList((_, [record]) => [corrupt(record!)], 'encrypted')
    const tab = await list.stale.open(list.secret, 'encrypted')
    expect(await tab.keep(true)).toBeNull()
    await tab.until(({ items }) => items.length === 3)
    tab.close()
    expect(list.events).toEqual(expect.arrayContaining(['damaged-list', 'resolved']))
  })
})
