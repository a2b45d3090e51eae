/** The node of `flotilla/host`: what becomes of its calls. */
import { setImmediate as idle } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { createNode, memoryDisk, memoryNetwork, type Machine, type RunningNode } from '../../library/host.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

const machine: Machine<object> = {
  apply: () => ({ known: true, result: {} }),
  snapshot: () => 0,
  restore: () => true,
  readResult: () => ({}),
}

async function start(voters: readonly string[]): Promise<RunningNode<object>> {
  const node = await createNode({ id: 'a', voters, machine, disk: memoryDisk(), transport: memoryNetwork().join('a') })
  onTestFinished(() => node.stop())
  return node
}

test.each([
  ['read', (node: RunningNode<object>) => node.read(() => ({}))],
  ['command', (node: RunningNode<object>) => node.propose(new Uint8Array(1))],
])('a running node does not retain the answer to an earlier %s', async (_, call) => {
  const node = await start(['a'])
  const answer = new WeakRef(await call(node))
  // A session stores a command's result until a later command acknowledges it.
  await call(node)
  // A WeakRef holds its target until the end of the current task.
  await idle()
  collect()
  expect(answer.deref()).toBeUndefined()
})

test('a node that stops rejects the waiting reads and commands, and later ones', async () => {
  const node = await start(['a', 'b'])
  const call = () => [node.read(() => null), node.propose(new Uint8Array(1))]
  const rejected = { status: 'rejected', reason: new Error('the node has stopped: left') }
  const waiting = Promise.allSettled(call())
  node.stop()
  expect(await waiting).toEqual([rejected, rejected])
  expect(await Promise.allSettled(call())).toEqual([rejected, rejected])
})
