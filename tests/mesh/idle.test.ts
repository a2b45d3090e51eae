/** Peer links in idle mode. */
import { expect, test } from 'vitest'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

async function linked(): Promise<{
  readonly clock: MemoryClock
  readonly network: FakeNetwork
  readonly tabs: readonly ReturnType<FakeNetwork['open']>[]
}> {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  const tabs = [network.open('a'), network.open('b')]
  await clock.pass(500)
  return { clock, network, tabs }
}

test('N3c: idle tabs send only eight pings a minute, and their link stays up', async () => {
  const { clock, tabs } = await linked()
  const [a, b] = tabs
  a!.mesh.rest(['b'])
  b!.mesh.rest(['a'])
  await clock.pass(1_000)
  const before = a!.ends[0]!.sent
  await clock.pass(60_000)
  expect(a!.ends[0]!.sent - before).toBe(8)
  expect([...a!.eventLog, ...b!.eventLog].filter((event) => event.startsWith('down'))).toEqual([])
})

test('N3: a link that was silent while idle goes down only after one more second of silence once idle mode ends', async () => {
  const { clock, network, tabs } = await linked()
  const [a, b] = tabs
  a!.mesh.rest(['b'])
  b!.mesh.rest(['a'])
  await clock.pass(5_000)
  network.part('a', 'b')
  await clock.pass(10_000)
  expect(a!.eventLog).not.toContain('down b')
  a!.mesh.rest([])
  await clock.pass(900)
  expect(a!.eventLog).not.toContain('down b')
  await clock.pass(200)
  expect(a!.eventLog).toContain('down b')
  expect(b!.eventLog).not.toContain('down a')
})
