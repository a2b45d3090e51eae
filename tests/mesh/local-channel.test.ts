/** Tabs of one browser connect without a network or a signaling server. Runs in virtual time. */
import { expect, test } from 'vitest'
import { FakeNetwork, type FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryBrowser } from '../support/memory-local-channel.ts'

const clock = new MemoryClock()

function inOneBrowser(): FakeNetwork {
  const network = new FakeNetwork(clock)
  network.browser = new MemoryBrowser(clock)
  return network
}

const state = ({ mesh }: FakeNetworkTab, { tab }: FakeNetworkTab): string | undefined =>
  mesh.links().find((link) => link.tab === tab)?.state

test('N9: tabs of one browser connect within two seconds without a signaling server, and deliver their farewell', async () => {
  const network = inOneBrowser()
  network.hasSignaling = false
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(2_000)
  expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  await clock.pass(60_000)
  a.mesh.close()
  await clock.pass(10)
  expect(b.eventLog).toEqual(['up a', 'down a'])
  expect(state(b, a)).toBe('gone')
})

test('N9: tabs of one browser use BroadcastChannel while the network is down, and a direct link once it is back', async () => {
  const network = inOneBrowser()
  network.isBlocked = true
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(60_000)
  expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  expect(a.mesh.pathTo('b')).toBe('near')
  network.isBlocked = false
  a.mesh.retryNow()
  await clock.pass(20_000)
  expect([a.eventLog, b.eventLog]).toEqual([
    ['up b', 'down b', 'up b'],
    ['up a', 'down a', 'up a'],
  ])
  expect(a.mesh.pathTo('b')).toBe('straight')
})

test('tabs of one browser never open a relayed link if the direct link comes up at once', async () => {
  const network = inOneBrowser()
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(60_000)
  expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  expect(a.mesh.pathTo('b')).toBe('straight')
})
