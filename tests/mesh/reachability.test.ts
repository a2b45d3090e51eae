/** Tests `Mesh.reach`, which reports peers that are in the room but cannot be connected. Runs in virtual time. */
import { beforeEach, expect, test } from 'vitest'
import { FakeNetwork, type FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

let clock: MemoryClock
let network: FakeNetwork

beforeEach(() => {
  clock = new MemoryClock()
  network = new FakeNetwork(clock)
  network.signalsOnly()
})

/** The values of the tab's `reach` over time, without consecutive duplicates. */
async function reachHistory(tab: FakeNetworkTab, seconds: number): Promise<readonly string[]> {
  const history: string[] = []
  for (let sample = 0; sample < seconds * 10; sample++) {
    await clock.pass(100)
    if (history.at(-1) !== tab.mesh.reach) history.push(tab.mesh.reach)
  }
  return history
}

test('`reach` becomes `apart` when the network blocks two tabs, and stays so until they connect', async () => {
  network.isBlocked = true
  const [a, b] = [network.open('a'), network.open('b')]
  expect(await reachHistory(a, 60)).toEqual(['trying', 'apart'])
  expect(b.mesh.reach).toBe('apart')
  network.isBlocked = false
  expect(await reachHistory(a, 60)).toEqual(['apart', 'linked'])
})

test('`reach` is `linked` for a lone tab, also after an unreachable peer has left', async () => {
  network.isBlocked = true
  const a = network.open('a')
  expect(await reachHistory(a, 20)).toEqual(['linked'])
  const b = network.open('b')
  await clock.pass(20_000)
  expect(a.mesh.reach).toBe('apart')
  b.leave()
  expect(await reachHistory(a, 20)).toEqual(['linked'])
})

test('`reach` never becomes `apart` for unreachable peers that leave within four seconds', async () => {
  const a = network.open('a')
  for (const name of ['b', 'c', 'd']) {
    network.isBlocked = true
    const other = network.open(name)
    expect(await reachHistory(a, 4)).not.toContain('apart')
    network.isBlocked = false
    other.leave()
  }
})

test('`reach` never becomes `apart` while a first link is slow to connect at one second of latency', async () => {
  network.arrivesAfter = 1_000
  const a = network.open('a')
  network.open('b')
  expect(await reachHistory(a, 20)).toEqual(['linked', 'trying', 'linked'])
})

test('`reach` does not become `apart` for a crashed peer that the signaling server still lists', async () => {
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(100)
  expect(a.mesh.reach).toBe('linked')
  for (const end of b.ends) end.isDead = true
  expect(await reachHistory(a, 11)).toEqual(['linked', 'trying'])
  b.leave()
  expect(a.mesh.reach).toBe('linked')
})

test('`reach` never becomes `apart` during or after an injected cut', async () => {
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(100)
  a.mesh.cut([b.tab])
  await clock.pass(60_000)
  expect(a.mesh.reach).toBe('linked')
  a.mesh.heal()
  expect(await reachHistory(a, 10)).not.toContain('apart')
})
