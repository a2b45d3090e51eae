/** The browser's storage adapters at a quota that cached logs have used up. */
import 'fake-indexeddb/auto'
import { expect, onTestFinished, test, vi } from 'vitest'
import { BucketNotes } from '../../client/storage/bucket-metadata.ts'
import { journalDisk } from '../../client/storage/journal.ts'
import { DatabaseLogCache } from '../../client/storage/log-cache.ts'
import { OriginDatabase } from '../../client/storage/origin-database.ts'
import { DatabaseRegistry } from '../../client/storage/registry.ts'

const RECORD = Uint8Array.of(1)

const cacheCount = async (): Promise<number> =>
  (await indexedDB.databases()).filter(({ name }) => name?.startsWith('flotilla-log-')).length

/** Makes every write fail, until the caches of two lists are deleted if `isFreed`. */
async function fillQuota(isFreed = true): Promise<void> {
  for (const room of ['one', 'other']) await new DatabaseLogCache(room).load()
  const deletions = vi.spyOn(indexedDB, 'deleteDatabase')
  const { transaction } = IDBDatabase.prototype as { transaction: (...given: unknown[]) => IDBTransaction }
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...given) {
    const isFull = !isFreed || deletions.mock.calls.length < 2
    if (isFull && given[1] === 'readwrite') throw new DOMException('', 'QuotaExceededError')
    return transaction.apply(this, given)
  })
  onTestFinished(() => void vi.restoreAllMocks())
}

async function journalOf(node: string) {
  const created = await journalDisk(indexedDB, null).create(node, RECORD)
  if (!created.ok) throw new Error(created.error.type)
  return created.value
}

test.each([
  ['succeeds if that frees enough', true, { ok: true, value: null }],
  ['reports a full quota otherwise', false, { ok: false, error: { type: 'full' } }],
])('K44d: an append at the quota deletes all cached logs, and %s', async (node, isFreed, outcome) => {
  const journal = await journalOf(node)
  await fillQuota(isFreed)
  expect([await journal.append(2, RECORD), await cacheCount()]).toEqual([outcome, 0])
})

test('K44d: a journal is created at a quota that cached logs have used up', async () => {
  await fillQuota()
  expect(await journalDisk(indexedDB, null).create('new', RECORD)).toMatchObject({ ok: true })
})

test('K44d: a journal is opened at a quota that cached logs have used up', async () => {
  ;(await journalOf('stored')).close()
  await fillQuota()
  const begin = () => ({ ok: true, value: { records: [RECORD], replace: false } }) as const
  expect(await journalDisk(indexedDB, null).open('stored', begin)).toMatchObject({ ok: true, value: { last: 2 } })
})

test('K44d: the registry is written at a quota that cached logs have used up', async () => {
  const registry = new DatabaseRegistry(new OriginDatabase(indexedDB, new BucketNotes(null)))
  await fillQuota()
  await registry.putNode({ node: 'node', room: 'one', lastTerm: 1, lastIndex: 1, incarnation: 1, retired: false })
  expect(await registry.nodes('one')).toHaveLength(1)
})
