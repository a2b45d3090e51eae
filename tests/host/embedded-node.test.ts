/** The node of `flotilla/host`: what becomes of its calls. */
import { execFile } from 'node:child_process'
import { setImmediate as idle } from 'node:timers/promises'
import { promisify } from 'node:util'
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

test.each([
  ['`openNode` finds no node', 'await openNode(options())', 'is not on this disk'],
  ['`createNode` finds the node on the disk', 'await stored(); await createNode({ ...options(), voters })', 'already'],
  [
    'a joining node is on the disk already',
    `await stored()
    const other = await createNode({ ...options('b'), voters: ['b'] })
    await createNode(options()).finally(() => other.stop())`,
    'already',
  ],
  [
    'the state machine refuses the stored snapshot',
    `const node = await createNode({ ...options(), voters })
    while (node.status().snapshotIndex === 0) await node.propose(new Uint8Array(100))
    await node.propose(new Uint8Array(1))
    node.stop()
    await openNode(options())`,
    'cannot be read',
  ],
  [
    'the transport throws',
    "await createNode({ ...options(), voters, transport: { listen() { throw new Error('no port') } } })",
    'no port',
  ],
])(
  'the process exits after %s',
  async (_, failure, message) => {
    const program = `
    import { createNode, memoryDisk, memoryNetwork, openNode } from './library/host.ts'
    const [disk, network, voters] = [memoryDisk(), memoryNetwork(), ['a']]
    const machine = { apply: () => ({ known: true, result: 1 }), snapshot: () => 0, restore: () => false, readResult: Number }
    const options = (id = 'a') => ({ id, machine, disk, transport: network.join(id) })
    const stored = async () => (await createNode({ ...options(), voters })).stop()
    try { ${failure} } catch (error) { console.log(error.message) }`
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], {
      timeout: 25_000,
    })
    expect(stdout).toContain(message)
  },
  30_000,
)
