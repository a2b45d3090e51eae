/** The contracts of Disk, Registry and Outbox on a keeper's database and on its encrypted log. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { KeeperDisk } from '../../shared/keeper/disk.ts'
import type { KeyValueStore } from '../../shared/keeper/key-value.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { KeeperOutbox } from '../../shared/keeper/outbox.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { MemoryLog } from '../keeper/memory-log.ts'
import { created } from './disk-environment.ts'
import { diskScenarios } from './disk.ts'
import { outboxScenarios } from './outbox.ts'
import { registryScenarios } from './registry.ts'
import { playable } from './scenario.ts'
import { unused } from './environments.ts'

const folders: string[] = []
const storages: KeeperStorage[] = []
const emptyFolder = () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  folders.push(folder)
  return join(folder, 'lists')
}
const storageIn = (folder: string) => {
  const storage = new KeeperStorage(folder)
  storages.push(storage)
  return storage
}
const emptyStorage = () => storageIn(emptyFolder())
afterAll(async () => {
  for (const storage of storages) await storage.close()
  for (const folder of folders) rmSync(folder, { recursive: true })
})

const diskEnvironment = (storage: KeyValueStore) => {
  return {
    disk: () => new KeeperDisk(storage),
    node: unused,
    names: () => storage.keysUnder(''),
    async flip(node: string, number: number) {
      const key = `journal/${node}/${String(number).padStart(12, '0')}`
      const record = (await storage.get(key))!
      record[0]! ^= 1
      await storage.write([{ type: 'put', key, value: record }])
    },
    async destroy(node: string) {
      const keys = await storage.keysUnder(`journal/${node}/`)
      await storage.write(keys.map((key) => ({ type: 'del', key: `journal/${node}/${key}` })))
    },
  }
}

const originEnvironment = (storage: KeyValueStore) => {
  return { page: () => ({ registry: new KeeperRegistry(storage), outbox: new KeeperOutbox(storage) }), room: unused }
}

/** Restarts from the log after every write, so that the contracts hold for what the server has. */
function emptyLog(): KeyValueStore {
  const log = new MemoryLog()
  const queues = new KeyedQueue()
  let store = log.open()
  return {
    problems: store.problems,
    get: (key) => store.get(key),
    under: (prefix) => store.under(prefix),
    keysUnder: (prefix, limit) => store.keysUnder(prefix, limit),
    serialized: (key, run) => queues.run(key, run),
    saveErrorOf: () => store.saveErrorOf(),
    async write(changes) {
      log.write(store, changes)
      store = log.open()
    },
  }
}

describe.each([
  ["a keeper's database", emptyStorage],
  ['an encrypted log', emptyLog],
])('%s', (_, empty) => {
  test.each(playable(diskScenarios, diskEnvironment(empty())))('Disk: $title', ({ play }) =>
    play(diskEnvironment(empty())),
  )
  test.each(playable(registryScenarios, originEnvironment(empty())))('Registry: $title', ({ play }) =>
    play(originEnvironment(empty())),
  )
  test.each(outboxScenarios)('Outbox: $title', ({ play }) => play(originEnvironment(empty())))
})

test("a keeper's journal can be read after its folder was closed and reopened", async () => {
  const folder = emptyFolder()
  const storage = storageIn(folder)
  await new KeeperDisk(storage).create('n', Uint8Array.of(7))
  await storage.close()
  const read = await new KeeperDisk(storageIn(folder)).open('n', (records) => ({ ok: false, error: records }))
  expect(read).toMatchObject({ error: { type: 'refused', error: [{ number: 1, bytes: Uint8Array.of(7) }] } })
})

test("a record that is appended right before the keeper's folder closes is stored", async () => {
  const folder = emptyFolder()
  const storage = storageIn(folder)
  const journal = await created(new KeeperDisk(storage), 'n')
  void journal.append(2, Uint8Array.of(8))
  await storage.close()
  expect(await storageIn(folder).keysUnder('journal/n/')).toHaveLength(2)
})

test('a keeper refuses a database of a later version', async () => {
  const folder = emptyFolder()
  const storage = storageIn(folder)
  await storage.write([{ type: 'put', key: 'version', value: new TextEncoder().encode('2') }])
  await storage.close()
  await expect(storageIn(folder).under('list/')).rejects.toThrow('it has version 2, and this program reads version 1')
})

// Killing the process would not reveal a missing sync, because the kernel still flushes its cache. Only a power cut
// would.
test('a keeper syncs each write to disk before it resolves', async () => {
  const batch = vi.spyOn(ClassicLevel.prototype, 'batch')
  await emptyStorage().write([{ type: 'put', key: 'a', value: new Uint8Array([1]) }])
  expect(batch.mock.lastCall).toEqual([expect.anything(), { sync: true }])
  batch.mockRestore()
})

test('a read from a closed keeper folder is refused and does not reopen it', async () => {
  const folder = emptyFolder()
  const storage = storageIn(folder)
  await storage.write([{ type: 'put', key: 'k', value: Uint8Array.of(7) }])
  await storage.close()
  await expect(storage.get('k')).rejects.toThrow('closed')
  expect(await storageIn(folder).get('k')).toEqual(Uint8Array.of(7))
})
