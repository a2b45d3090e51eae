/** Tests `LazyMesh`, which stands in for the mesh until its code has loaded. */
import { expect, test } from 'vitest'
import { LazyMesh } from '../../client/network/lazy-mesh.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import type { TransportListener } from '../../shared/host/ports.ts'
import { MemoryClock } from '../support/memory-clock.ts'

/** A LazyMesh over a fake mesh that records its calls as text. The test decides when each load succeeds or fails. */
function fixture() {
  const reported: string[] = []
  const loads: { come(): Promise<void>; fail(): Promise<void> }[] = []
  const record =
    (what: string) =>
    (...args: readonly unknown[]): void =>
      void reported.push([what, ...args.map(String)].join(' '))
  const methods = ['setHello', 'listen', 'send', 'cut', 'part', 'heal', 'retryNow', 'farewell']
  const mesh = { reach: 'apart', ...Object.fromEntries(methods.map((name) => [name, record(name)])) } as unknown as Mesh
  const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
  const load = (): Promise<Mesh> =>
    new Promise((resolve, reject) => {
      const come = (): Promise<void> => (resolve(mesh), settled())
      const fail = (): Promise<void> => (reject(new Error('away')), settled())
      loads.push({ come, fail })
    })
  const clock = new MemoryClock()
  return { reported, loads, clock, later: new LazyMesh(load, clock) }
}

const LISTENER = { toString: () => 'host' } as unknown as TransportListener

test('LazyMesh replays the newest HELLO and all cuts once the mesh has loaded, and drops messages sent before', async () => {
  const { reported, loads, later } = fixture()
  later.setHello(Uint8Array.of(1))
  later.listen(LISTENER)
  later.setHello(Uint8Array.of(2))
  later.cut(['a'])
  later.heal()
  later.cut(['b', 'c'])
  later.part(['d'])
  later.send('b', Uint8Array.of(3))
  later.retryNow()
  expect([later.reach, later.links(), later.pathTo('b')]).toEqual(['linked', [], 'straight'])
  await loads[0]!.come()
  expect(reported).toEqual(['cut a', 'heal', 'cut b,c', 'part d', 'setHello 2', 'listen host'])
  later.send('b', Uint8Array.of(4))
  later.retryNow()
  later.close()
  expect([reported.slice(6), later.reach, loads.length]).toEqual([
    ['send b 4 false', 'retryNow', 'farewell '],
    'apart',
    1,
  ])
})

test('LazyMesh retries a failed load after a backoff, or at once on retryNow', async () => {
  const { reported, loads, clock, later } = fixture()
  later.listen(LISTENER)
  await loads[0]!.fail()
  expect(loads.length).toBe(1)
  await clock.pass(250)
  expect(loads.length).toBe(2)
  await loads[1]!.fail()
  later.retryNow()
  later.retryNow()
  expect(loads.length).toBe(3)
  await loads[2]!.come()
  await clock.pass(60_000)
  expect([reported, loads.length]).toEqual([['listen host'], 3])
})

test('a closed LazyMesh neither starts a mesh that loads later nor retries a failed load', async () => {
  const late = fixture()
  late.later.listen(LISTENER)
  late.later.close()
  await late.loads[0]!.come()
  const failing = fixture()
  await failing.loads[0]!.fail()
  failing.later.close()
  await failing.clock.pass(60_000)
  expect([late.reported, failing.reported, failing.loads.length]).toEqual([[], [], 1])
})
