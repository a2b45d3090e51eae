import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { KeeperStorage } from '../../server/keeper/storage.ts'
import { cleanups, filesIn, newFolder, put } from './folders.ts'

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
  const isInFiles = (bytes: Buffer): boolean => Object.values(filesIn(folder)).some((file) => file.includes(bytes.subarray(50, 80)))
  expect(isInFiles(secret)).toBe(true)
  await Promise.all([storage.under(''), storage.purge(), storage.purge(), storage.write([put('list/c', 'c')])])
  expect([isInFiles(secret), isInFiles(other)]).toEqual([false, true])
  expect(await storage.keysUnder('list/')).toEqual(['b', 'c'])
})
