/** Whether a tab notices that somebody is in the room but no link comes up. In virtual time. */
import { beforeEach, expect, test } from 'vitest'
import { MemoryAir, type AirTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

let clock: MemoryClock
let air: MemoryAir

beforeEach(() => {
  clock = new MemoryClock()
  air = new MemoryAir(clock)
  air.signalsOnly()
})

/** The tab's reports over time, without repetitions. */
async function watched(tab: AirTab, seconds: number): Promise<readonly string[]> {
  const said: string[] = []
  for (let look = 0; look < seconds * 10; look++) {
    await clock.pass(100)
    if (said.at(-1) !== tab.mesh.reach) said.push(tab.mesh.reach)
  }
  return said
}

test('networks that keep two apart are found out within seconds, and it stays so while it is so', async () => {
  air.isBlocked = true
  const [a, b] = [air.open('a'), air.open('b')]
  expect(await watched(a, 60)).toEqual(['trying', 'apart'])
  expect(b.mesh.reach).toBe('apart')
  air.isBlocked = false
  expect(await watched(a, 60)).toEqual(['apart', 'linked'])
})

test('a tab that is alone is not apart from others, nor once the others have left', async () => {
  air.isBlocked = true
  const a = air.open('a')
  expect(await watched(a, 20)).toEqual(['linked'])
  const b = air.open('b')
  await clock.pass(20_000)
  expect(a.mesh.reach).toBe('apart')
  b.leave()
  expect(await watched(a, 20)).toEqual(['linked'])
})

test('tabs that come and go, and a link that takes long, say nothing', async () => {
  const a = air.open('a')
  for (const name of ['b', 'c', 'd']) {
    air.isBlocked = true
    const other = air.open(name)
    expect(await watched(a, 4)).not.toContain('apart')
    air.isBlocked = false
    other.leave()
  }
})

test('a first link that takes seven seconds, with a second for each way, is no network that keeps two apart', async () => {
  air.arrivesAfter = 1_000
  const a = air.open('a')
  air.open('b')
  expect(await watched(a, 20)).toEqual(['linked', 'trying', 'linked'])
})

test('a tab that crashed is not taken for one that is kept apart, while the signaling server still believes in it', async () => {
  const [a, b] = [air.open('a'), air.open('b')]
  await clock.pass(100)
  expect(a.mesh.reach).toBe('linked')
  for (const end of b.ends) end.isDead = true
  expect(await watched(a, 11)).toEqual(['linked', 'trying'])
  b.leave()
  expect(a.mesh.reach).toBe('linked')
})

test('the fault switch does not count as a network', async () => {
  const [a, b] = [air.open('a'), air.open('b')]
  await clock.pass(100)
  a.mesh.cut([b.tab])
  await clock.pass(60_000)
  expect(a.mesh.reach).toBe('linked')
  a.mesh.heal()
  expect(await watched(a, 10)).not.toContain('apart')
})
