/** A relaxed write can undo earlier strict ones at a power cut, so no write may be relaxed. */
import 'fake-indexeddb/auto'
import { expect, test, vi } from 'vitest'
import { diskScenarios } from './disk.ts'
import { outboxScenarios } from './outbox.ts'
import { registryScenarios } from './registry.ts'
import { playable } from './scenario.ts'
import { databaseDiskEnvironment, databaseOriginEnvironment } from './environments.ts'

test('J2: every write of journals, registry and outbox is strict', async () => {
  const begun = vi.spyOn(IDBDatabase.prototype, 'transaction')
  for (const { play } of playable(diskScenarios, databaseDiskEnvironment(null))) {
    await play(databaseDiskEnvironment(null))
  }
  for (const { play } of [...registryScenarios, ...outboxScenarios]) await play(databaseOriginEnvironment())
  const writes = begun.mock.calls.filter(([, mode]) => mode === 'readwrite')
  const damaging = writes.filter(([stores, , options]) => stores === 'records' && options === undefined) // These come from the contract tests themselves.
  expect(writes.length).toBeGreaterThan(100)
  expect(damaging.length).toBe(1)
  expect(writes.filter((write) => !damaging.includes(write) && write[2]?.durability !== 'strict')).toEqual([])
})
