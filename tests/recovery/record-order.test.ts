/** The registry returns its records in no particular order, so a choice between them must not depend on it. */
import { describe, expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { createListNode } from '../../shared/list-client/create-list.ts'
import { currentNode } from '../../shared/supervisor/current-node.ts'
import type { NodeRecord } from '../../shared/supervisor/ports.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'

const restored = (node: string, epoch: number): NodeRecord => ({
  node,
  room: ROOM,
  lastTerm: 0,
  lastIndex: 0,
  incarnation: 1,
  retired: true,
  isCopied: true,
  epoch,
})

describe.each([
  ['first', 'a', 'b'],
  ['last', 'b', 'a'],
])('the newer of two restored nodes is listed %s', (_, newer, older) => {
  const records = [restored(older, 0), restored(newer, 1)].toSorted((a, b) => a.node.localeCompare(b.node))

  test('G10d: a keeper goes on from the newer one', () => {
    expect(currentNode(records)?.node).toBe(newer)
  })

  test('G10: a browser seeds its cluster with the newer one', async () => {
    const machine = new Machine(0)
    for (const record of records) {
      const { node, epoch } = record
      const identity = { node, machine: 'laptop', cluster: String(epoch).repeat(32), nonce: 'n', at: 0 }
      const created = await createListNode(machine.disk, identity, `List of ${node}`, 'first')
      if (created.ok) created.value.journal.close()
      await machine.registry.putNode(record)
    }
    const client = await ListClient.open(machine.options('tab'), () => {})
    expect(client.replica.agreed.view().name).toBe(`List of ${newer}`)
    client.leave()
  })
})
