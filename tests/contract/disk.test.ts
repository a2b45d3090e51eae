import 'fake-indexeddb/auto'
import { describe, test } from 'vitest'
import { diskScenes } from './disk.ts'
import { outboxScenes } from './outbox.ts'
import { registryScenes } from './registry.ts'
import { playable } from './scenario.ts'
import { databaseDiskEnvironment, databaseOriginEnvironment, memoryDiskEnvironment, memoryOriginEnvironment } from './environments.ts'

describe.each([
  ['in memory', memoryDiskEnvironment],
  ['in fake-indexeddb', () => databaseDiskEnvironment(null)],
])('Disk %s', (_, makeEnvironment) => {
  test.each(playable(diskScenes, makeEnvironment()))('$title', ({ play }) => play(makeEnvironment()))
})

describe.each([
  ['in memory', memoryOriginEnvironment],
  ['in fake-indexeddb', databaseOriginEnvironment],
])('Registry and Outbox %s', (_, makeEnvironment) => {
  test.each(registryScenes)('Registry: $title', ({ play }) => play(makeEnvironment()))
  test.each(outboxScenes)('Outbox: $title', ({ play }) => play(makeEnvironment()))
})
