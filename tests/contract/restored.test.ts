/** A registry that the browser deleted is restored from the remaining buckets. */
import { IDBFactory } from 'fake-indexeddb'
import 'fake-indexeddb/auto'
import { expect, test } from 'vitest'
import { BucketNotes } from '../../client/storage/bucket-metadata.ts'
import type { Buckets } from '../../client/storage/buckets.ts'
import { journalDisk } from '../../client/storage/journal.ts'
import { OriginDatabase } from '../../client/storage/origin-database.ts'
import { DatabaseRegistry } from '../../client/storage/registry.ts'

function memoryBuckets(): Buckets {
  const all = new Map<string, IDBFactory>()
  return {
    open: async (name) => {
      const factory = all.get(name) ?? new IDBFactory()
      all.set(name, factory)
      return { indexedDB: factory, persist: async () => false }
    },
    keys: async () => [...all.keys()],
    delete: async (name) => void all.delete(name),
  }
}

test("lists, nodes and the machine id are restored from the buckets after the registry's database was deleted", async () => {
  const buckets = memoryBuckets()
  const open = (): DatabaseRegistry =>
    new DatabaseRegistry(new OriginDatabase(new IDBFactory(), new BucketNotes(buckets)))
  const list = {
    room: 'room',
    secret: 'AAAAAAAAAAAAAAAAAAAAAA',
    name: 'Camping',
    visitedAt: 7,
    items: 3,
    pending: 0,
    agreedAt: 5,
  }
  const before = open()
  const machine = await before.machine()
  for (const node of ['a', 'b']) {
    await journalDisk(indexedDB, buckets).create(node, Uint8Array.of(1))
    await before.putNode({ node, room: 'room', lastTerm: 1, lastIndex: 3, incarnation: 2, retired: false })
  }
  await before.putList(list)
  const notes = new BucketNotes(buckets)
  await expect.poll(async () => (await notes.all()).length).toBe(2)

  const after = open()
  expect(await after.lists()).toMatchObject([{ room: 'room', secret: list.secret, name: 'Camping' }])
  expect((await after.nodes('room')).map(({ node }) => node).toSorted()).toEqual(['a', 'b'])
  expect(await after.machine()).toBe(machine)
  expect(await buckets.keys()).toHaveLength(2)
})
