import { randomBytes } from 'node:crypto'
import { ClassicLevel } from 'classic-level'
import { expect, test, vi } from 'vitest'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { changeFile, cleanups, fileIn, filesIn, flipped, newFolder, put, withStorage } from './folders.ts'

test.each([
  ['the write-ahead log', 0],
  ['a table', 1],
  ['a table that was compacted before', 2],
])('a purge removes a deleted value that is in %s, and keeps the others', async (_, age) => {
  const folder = newFolder()
  // Random bytes are not compressed, so they can be found in the files.
  const [secret, other] = [randomBytes(200), randomBytes(200)]
  let storage = new KeeperStorage(folder)
  cleanups.push(() => storage.close())
  await storage.write([put('list/a', secret), put('list/b', other)])
  if (age > 0) {
    await storage.close()
    storage = new KeeperStorage(folder)
  }
  if (age > 1) await storage.purge()
  await storage.write([{ type: 'del', key: 'list/a' }])
  const isInFiles = (bytes: Buffer): boolean =>
    Object.values(filesIn(folder)).some((file) => file.includes(bytes.subarray(50, 80)))
  expect(isInFiles(secret)).toBe(true)
  await Promise.all([storage.under(''), storage.purge(), storage.purge(), storage.write([put('list/c', 'c')])])
  expect([isInFiles(secret), isInFiles(other)]).toEqual([false, true])
  expect(await storage.keysUnder('list/')).toEqual(['b', 'c'])
})

test.each([
  ['a purge', (storage: KeeperStorage) => storage.purge()],
  [
    'the hourly check',
    (storage: KeeperStorage) => vi.advanceTimersByTimeAsync(60 * 60_000).then(() => storage.settled()),
  ],
])('K31: %s corrects a bit that flipped while the database was open', async (_, check) => {
  const [folder, value] = [newFolder(), randomBytes(200)]
  await withStorage(folder, (storage) => storage.write([put('list/a', value)]))
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  await withStorage(folder, async (storage) => {
    await storage.size()
    changeFile(fileIn(folder, /\.ldb$/), (bytes) => flipped(bytes, 100))
    await check(storage)
    expect([await storage.get('list/a'), storage.problems.current]).toEqual([
      new Uint8Array(value),
      { 'damaged-folder': 1 },
    ])
  }).finally(() => vi.useRealTimers())
})

test('K30: a failed write is reported as a problem until the next write succeeds', async () => {
  await withStorage(newFolder(), async (storage) => {
    const batch = vi.spyOn(ClassicLevel.prototype, 'batch').mockRejectedValueOnce(new Error('No space left on device'))
    await expect(storage.write([put('a', 'a')])).rejects.toThrow('No space')
    expect(storage.problems.current).toEqual({ 'write-failed': 1 })
    await storage.write([put('a', 'a')])
    expect(storage.problems.current).toEqual({})
    batch.mockRestore()
  })
})

test('writes that wait for a sync share the next one, in their order', async () => {
  await withStorage(newFolder(), async (storage) => {
    await storage.create()
    const batch = vi.spyOn(ClassicLevel.prototype, 'batch')
    const writes = [storage.write([put('a', 'first')])]
    await vi.waitFor(() => expect(batch).toHaveBeenCalled(), { interval: 0 })
    for (let k = 1; k <= 100; k++) writes.push(storage.write([put('a', String(k))]))
    await Promise.all(writes)
    expect([batch.mock.calls.length, Buffer.from((await storage.get('a'))!).toString()]).toEqual([2, '100'])
    batch.mockRestore()
  })
})
