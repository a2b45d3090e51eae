/** A write to the registry fails while a tab holds the locks of stored nodes. */
import { expect, test } from 'vitest'
import { retireNodes } from '../../shared/recovery/retire-nodes.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { ROOM } from './machine.ts'
import { grown, OrphanFixture, threeVoters, voting } from './orphan-fixture.ts'

const full = (): Promise<void> => Promise.reject(new NotStored({ type: 'full' }))

test('K2: a node opens although the record of a missing journal cannot be removed', async () => {
  const fixture = new OrphanFixture()
  await fixture.store('a', 4, voting('a'))
  await fixture.remember('gone', 9)
  fixture.machine.registry.removeNode = full
  expect(await fixture.open()).toBe('a')
})

test('K2: the other voters open although a damaged one cannot be retired', async () => {
  const fixture = new OrphanFixture()
  const five = voting('a', 'b', 'c', 'd', 'e')
  await Promise.all(['a', 'b', 'c'].map((node, k) => fixture.store(node, 4 + k, five)))
  fixture.machine.remembered = 'a'
  fixture.damage('c')
  fixture.machine.registry.putNode = full
  expect(await fixture.open()).toBe('b a | storage')
})

test('K2: a node of another cluster is released although its cluster cannot be recorded', async () => {
  const fixture = new OrphanFixture()
  await fixture.store('a', 4, ...grown, voting('a', 'far'))
  await fixture.machine.newcomer('other', 'f'.repeat(32))
  await fixture.remember('other', 9)
  fixture.machine.remembered = 'a'
  fixture.machine.registry.putNode = full
  expect([await fixture.open(), fixture.held.has('node:other')]).toEqual(['a', false])
})

test('G10: nodes that cannot be retired are not left locked', async () => {
  const { machine, options } = await threeVoters()
  machine.registry.putNode = full
  await expect(retireNodes(options, ROOM, null)).rejects.toThrow(NotStored)
  expect(machine.locks.held()).toEqual(new Set())
})
