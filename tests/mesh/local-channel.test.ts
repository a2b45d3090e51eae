/** Tabs of one browser need neither a network nor a signaling server. In virtual time. */
import { expect, test } from 'vitest'
import { MemoryAir, type AirTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryBrowser } from '../support/memory-local-channel.ts'

const clock = new MemoryClock()

function inOneBrowser(): MemoryAir {
  const air = new MemoryAir(clock)
  air.browser = new MemoryBrowser(clock)
  return air
}

const state = ({ mesh }: AirTab, { tab }: AirTab): string | undefined => mesh.links().find((link) => link.tab === tab)?.state

test('N9: without a signaling server they are linked within two seconds, and say farewell', async () => {
  const air = inOneBrowser()
  air.hasSignaling = false
  const [a, b] = [air.open('a'), air.open('b')]
  await clock.pass(2_000)
  expect([a.told, b.told]).toEqual([['up b'], ['up a']])
  await clock.pass(60_000)
  a.mesh.close()
  await clock.pass(10)
  expect(b.told).toEqual(['up a', 'down a'])
  expect(state(b, a)).toBe('gone')
})

test('N9: with the network off they are linked until it is back, and then straight', async () => {
  const air = inOneBrowser()
  air.isBlocked = true
  const [a, b] = [air.open('a'), air.open('b')]
  await clock.pass(60_000)
  expect([a.told, b.told]).toEqual([['up b'], ['up a']])
  expect(a.mesh.wayTo('b')).toBe('near')
  air.isBlocked = false
  a.mesh.retryNow()
  await clock.pass(20_000)
  expect([a.told, b.told]).toEqual([
    ['up b', 'down b', 'up b'],
    ['up a', 'down a', 'up a'],
  ])
  expect(a.mesh.wayTo('b')).toBe('straight')
})

test('a direct link that comes up at once is the only one', async () => {
  const air = inOneBrowser()
  const [a, b] = [air.open('a'), air.open('b')]
  await clock.pass(60_000)
  expect([a.told, b.told]).toEqual([['up b'], ['up a']])
  expect(a.mesh.wayTo('b')).toBe('straight')
})
