/** Tests Keep and Stop on one server: what is stored, what is erased, and which lists are forgotten automatically. */
import { existsSync } from 'node:fs'
import { ClassicLevel } from 'classic-level'
import { describe, expect, test, vi } from 'vitest'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { FolderLogs } from '../../server/keeper/folder/folder-logs.ts'
import { withoutSecret } from '../../shared/keeper/encrypted/decisions.ts'
import { markerId } from '../../shared/wire/link-marker.ts'
import { KEEP_KINDS } from '../support/node-tab.ts'
import { filesWith, keptList, SOON, TestServer } from './keep-decisions.ts'
import { joined, randomToken } from './fixture.ts'

/** Sends a Keep or Stop for an invented list whose data never arrives. */
async function askForInvented({ port, kind }: TestServer, letter: string, on = true): Promise<unknown> {
  const secret = `${letter.repeat(21)}A`
  const { socket } = await joined(port, letter, keysOf(secret).room)
  const answer: unknown = await (kind === 'readable'
    ? socket.emitWithAck('keep', { secret, on })
    : socket.emitWithAck('store', await withoutSecret({ secret, on }, '', randomToken)))
  socket.disconnect()
  return answer
}

async function inFolder<T>({ folder }: TestServer, use: (storage: KeeperStorage) => Promise<T>): Promise<T> {
  const storage = new KeeperStorage(folder)
  return use(storage).finally(() => storage.close())
}

/** The files that contain the list's record. */
const filesOf = ({ folder, kind }: TestServer, secret: string): readonly string[] =>
  filesWith(folder, kind === 'readable' ? secret : markerId(secret))

/** What is left of a stopped list. An encrypted log's bytes wait for the daily purge, so only its records count. */
async function traces(server: TestServer, secret: string): Promise<readonly unknown[]> {
  return server.kind === 'readable' ? filesOf(server, secret) : (await inventoryOf(server.folder)).lists
}

describe.concurrent.each(KEEP_KINDS)('Keep and Stop on one server, %s', (kind) => {
  test('K11: once a Stop is acknowledged, no file in the folder contains the secret or an item, and the tab is the only voter', async () => {
    const server = await TestServer.start({}, kind)
    const { secret, tab } = await keptList(server)
    await tab.add('Doorcode4711xq')
    expect(filesOf(server, secret)).not.toEqual([])
    expect(await tab.keep(false)).toBeNull()
    expect([secret, 'Doorcode4711xq'].flatMap((text) => filesWith(server.folder, text))).toEqual([])
    expect(await traces(server, secret)).toEqual([])
    expect(tab.client.status.voters).toEqual([tab.client.status.id])
  })

  test('K10: the sweep forgets and logs a list whose data never arrived, and keeps one whose data did', async () => {
    const real = await TestServer.start({}, kind)
    const { tab } = await keptList(real)
    tab.close()
    await real.close()
    const swept = await TestServer.start(
      { keep: real.folder, keeperLimits: { arrivesWithin: 0, sweepEvery: 50 } },
      kind,
    )
    expect(await askForInvented(swept, 'a')).toEqual({ ok: true })
    await vi.waitFor(() => expect(swept.events).toContain('forgotten'), SOON)
    expect(await swept.keptLists()).toBe(1)
  })

  test('K10: when the keeper is full, a list whose data never arrived is evicted for a real one', async () => {
    const server = await TestServer.start({ keeperLimits: { lists: 2 } }, kind)
    for (const letter of ['a', 'b']) expect(await askForInvented(server, letter)).toEqual({ ok: true })
    await keptList(server)
    await keptList(server)
    expect(await askForInvented(server, 'c')).toEqual({ ok: false, refusal: 'too-many-lists' })
  })

  test('K11: the folder holds a bounded number of Stops, and none for a list that was never kept', async () => {
    const server = await TestServer.start({ keeperLimits: { stops: 2 } }, kind)
    expect(await askForInvented(server, 'z', false)).toEqual({ ok: true })
    expect(existsSync(server.folder)).toBe(false)
    for (const letter of ['a', 'b', 'c', 'd']) for (const on of [true, false]) await askForInvented(server, letter, on)
    await server.close()
    expect(await inFolder(server, (storage) => storage.keysUnder('decision/'))).toHaveLength(2)
  })
})

test.concurrent('K10: a list whose data has arrived is not forgotten, even if the registry still says that its journal is empty', async () => {
  const server = await TestServer.start()
  const { secret, tab } = await keptList(server)
  tab.close()
  await server.restart(() =>
    inFolder(server, async (storage) => {
      const registry = new KeeperRegistry(storage)
      for (const list of await registry.lists()) await registry.putList({ ...list, visitedAt: 0 })
      for (const node of await registry.nodes(keysOf(secret).room)) {
        await registry.putNode({ ...node, lastTerm: 0, lastIndex: 0 })
      }
    }),
  )
  expect(await server.keptLists()).toBe(1)
})

// The tests below run after the concurrent ones, because their mocks break the database of every server in this
// process.
test.each(KEEP_KINDS)(
  'K11: a Stop that could not be stored leaves the list kept, and the next one deletes it (%s)',
  async (kind) => {
    const server = await TestServer.start({}, kind)
    const { tab } = await keptList(server)
    const batch = vi.spyOn(ClassicLevel.prototype, 'batch').mockRejectedValue(new Error('No space left on device'))
    const refusal = await tab.keep(false)
    batch.mockRestore()
    expect([refusal, await server.keptLists()]).toEqual(['not-stored', 1])
    expect(await tab.keep(false)).toBeNull()
    await server.restart()
    expect(await server.keptLists()).toBe(0)
  },
)

test.each(KEEP_KINDS)(
  'K11: a Stop that was stored but whose deletion failed is completed at the next start (%s)',
  async (kind) => {
    const server = await TestServer.start({}, kind)
    const { secret, tab } = await keptList(server)
    const forget =
      kind === 'readable' ? vi.spyOn(KeeperRegistry.prototype, 'forgetList') : vi.spyOn(FolderLogs.prototype, 'delete')
    forget.mockRejectedValue(new Error('No space left on device'))
    const refusal = await tab.keep(false)
    forget.mockRestore()
    expect(refusal).toBe('not-stored')
    await server.restart()
    expect([await server.keptLists(), filesOf(server, secret)]).toEqual([0, []])
  },
)
