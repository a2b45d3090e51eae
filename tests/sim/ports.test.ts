/** The simulated ports vary what their contracts leave open. */
import { expect, test } from 'vitest'
import { SimDisk } from '../../shared/sim/disk.ts'
import { Storage } from '../../shared/sim/storage.ts'
import { NotStored, type NodeRecord } from '../../shared/supervisor/ports.ts'
import { instantWriter, simulatedOriginEnvironment } from '../contract/simulated.ts'

const recordOf = (node: string): NodeRecord => ({
  node,
  room: 'room',
  lastTerm: 1,
  lastIndex: 1,
  incarnation: 1,
  retired: false,
})

test('the simulated registry and outbox return their records in every order', async () => {
  const { registry, outbox } = simulatedOriginEnvironment().page()
  for (const name of 'abc') await Promise.all([registry.putNode(recordOf(name)), outbox.settle('room', name, 1)])
  const [nodes, sessions] = [new Set<string>(), new Set<string>()]
  for (let k = 0; k < 60; k++) {
    nodes.add((await registry.nodes('room')).map(({ node }) => node).join())
    sessions.add((await outbox.sessions('room')).map(({ session }) => session).join())
  }
  expect([nodes.size, sessions.size]).toEqual([6, 6])
})

test('a write to the simulated registry may fail, and may be stored although its connection is lost', async () => {
  const { registry } = simulatedOriginEnvironment(instantWriter(0.05)).page()
  const outcomes = new Set<string>()
  for (let k = 0; k < 60; k++) {
    const error = await registry.putNode(recordOf(`n${k}`)).catch((error: unknown) => error)
    const isStored = (await registry.nodes('room')).some(({ node }) => node === `n${k}`)
    outcomes.add(`${error instanceof NotStored ? error.reason.type : 'ok'} ${isStored}`)
  }
  expect(outcomes).toEqual(new Set(['ok true', 'full false', 'lost false', 'lost true']))
})

test('a simulated append may be stored although its connection is lost, and never collides when repeated', async () => {
  const storage = new Storage()
  const created = await new SimDisk(storage, instantWriter()).create('n', Uint8Array.of(1))
  if (created.ok) created.value.close()
  const disk = new SimDisk(storage, instantWriter(0.5))
  const open = () => disk.open('n', () => ({ ok: true, value: { records: [], replace: false } }))
  let opened = await open()
  while (!opened.ok) opened = await open()
  const outcomes = new Set<string>()
  for (let number = 2; number < 60;) {
    const saved = await opened.value.journal.append(number, Uint8Array.of(number))
    outcomes.add(`${saved.ok ? 'ok' : saved.error.type} ${storage.journals.get('n')!.has(number)}`)
    if (saved.ok) number++
  }
  expect(outcomes).toEqual(new Set(['ok true', 'full false', 'aborted false', 'lost false', 'lost true']))
})
