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
import { simulatedDiskEnvironment, simulatedOriginEnvironment } from './simulated.ts'

describe.each([
  ['in memory', memoryDiskEnvironment],
  ['in the simulator', simulatedDiskEnvironment],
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

describe('Registry and Outbox in the simulator', () => {
  // A simulated machine has a fixed id, which is also that of its nameless person.
  const withoutIds = registryScenarios.filter(({ title }) => !title.includes('person'))
  test.each([...withoutIds, ...outboxScenarios])('$title', ({ play }) => play(simulatedOriginEnvironment()))
})
