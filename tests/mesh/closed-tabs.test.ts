/** What the mesh reports about tabs whose connection to the signaling server was lost. */
import { expect, test } from 'vitest'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

test('E26: the mesh reports `left` for a tab that drops off the signaling server only while its link is up', async () => {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(100)
  b.leave()
  await clock.pass(10)
  expect(a.eventLog).toEqual(['up b', 'left b'])
  b.mesh.close()
  await clock.pass(10)
  b.arrive()
  b.leave()
  expect(a.eventLog).toEqual(['up b', 'left b', 'down b'])
})

test("N13: a keeper's link goes down as soon as the tab leaves the signaling server, and comes up when it rejoins", async () => {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  const [a, keeper] = [network.open('a'), network.open('00000000')]
  await clock.pass(500)
  a.leave()
  await clock.pass(10)
  expect(keeper.eventLog).toEqual(['up a', 'left a', 'down a'])
  a.arrive()
  await clock.pass(2_000)
  expect(keeper.eventLog.slice(3)).toEqual(['up a'])
})

test('N13: a refusal reaches a keeper at once, despite the limit of twenty signals per second', async () => {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  const [a, keeper] = [network.open('a'), network.open('00000000')]
  await clock.pass(500)
  a.mesh.send('00000000', Uint8Array.of(1))
  a.mesh.refuse('00000000', 'copied')
  await clock.pass(10)
  expect(keeper.eventLog.slice(-2)).toEqual(['down a', 'refused a'])
})
