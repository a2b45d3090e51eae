/** Links between tabs that nobody uses. */
import { expect, test } from 'vitest'
import { MemoryAir } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

async function linked(): Promise<{
  readonly clock: MemoryClock
  readonly air: MemoryAir
  readonly tabs: readonly ReturnType<MemoryAir['open']>[]
}> {
  const clock = new MemoryClock()
  const air = new MemoryAir(clock)
  const tabs = [air.open('a'), air.open('b')]
  await clock.pass(500)
  return { clock, air, tabs }
}

test('N3: tabs that rest say something every eight seconds at most, and stay in touch', async () => {
  const { clock, tabs } = await linked()
  const [a, b] = tabs
  a!.mesh.rest(['b'])
  b!.mesh.rest(['a'])
  await clock.pass(1_000)
  const before = a!.ends[0]!.sent
  await clock.pass(60_000)
  expect(a!.ends[0]!.sent - before).toBe(8)
  expect([...a!.told, ...b!.told].filter((event) => event.startsWith('down'))).toEqual([])
})

test('N3: what was silent during a rest is not lost when that ends, and is after a second of silence', async () => {
  const { clock, air, tabs } = await linked()
  const [a, b] = tabs
  a!.mesh.rest(['b'])
  b!.mesh.rest(['a'])
  await clock.pass(5_000)
  air.part('a', 'b')
  await clock.pass(10_000)
  expect(a!.told).not.toContain('down b')
  a!.mesh.rest([])
  await clock.pass(900)
  expect(a!.told).not.toContain('down b')
  await clock.pass(200)
  expect(a!.told).toContain('down b')
  expect(b!.told).not.toContain('down a')
})
