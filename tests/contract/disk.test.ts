import 'fake-indexeddb/auto'
import { describe, test } from 'vitest'
import { diskScenarios } from './disk.ts'
import { outboxScenarios } from './outbox.ts'
import { registryScenarios } from './registry.ts'
import { playable } from './scenario.ts'
import {
  databaseDiskEnvironment,
  databaseOriginEnvironment,
  memoryDiskEnvironment,
  memoryOriginEnvironment,
} from './environments.ts'

describe.each([
  ['in memory', memoryDiskEnvironment],
  ['in fake-indexeddb', () => databaseDiskEnvironment(null)],
])('Disk %s', (_, makeEnvironment) => {
  test.each(playable(diskScenarios, makeEnvironment()))('$title', ({ play }) => play(makeEnvironment()))
})

describe.each([
  ['in memory', memoryOriginEnvironment],
  ['in fake-indexeddb', databaseOriginEnvironment],
])('Registry and Outbox %s', (_, makeEnvironment) => {
  test.each(registryScenarios)('Registry: $title', ({ play }) => play(makeEnvironment()))
  test.each(outboxScenarios)('Outbox: $title', ({ play }) => play(makeEnvironment()))
})
