/** The package's Raft library shares no memory with its caller, who may therefore reuse or change any buffer. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { createNode, memoryDisk, memoryNetwork, openNode } from '../../library/host.ts'
import type { Disk, Machine, NodeOptions, Transport } from '../../library/host.ts'
import { founding, SETTINGS, start, step } from '../../library/raft.ts'
import { replicate, type ReplicaEntry } from '../../library/replica.ts'
import { REPLICA } from '../../shared/limits.ts'
import { sessionName } from '../../shared/replica/session-name.ts'

type Recorder = Machine<Uint8Array> & { readonly applied: number[] }

/** Records each command's first byte. It uses one buffer for all results, and overwrites its commands. */
function recorder(): Recorder {
  const [applied, result] = [[] as number[], Buffer.alloc(1)]
  return {
    applied,
    apply(_, command) {
      applied.push(command[0]!)
      result.fill(command[0]!)
      command.fill(0)
      return { known: true, result }
    },
    snapshot: () => applied,
    restore: (value) => (applied.splice(0, Infinity, ...(value as number[])), true),
    readResult: (value) => value as Uint8Array,
  }
}

async function startNode(options: Partial<NodeOptions<Uint8Array>> & { voters?: string[] }, begin = createNode) {
  const defaults = { id: 'a', machine: recorder(), disk: memoryDisk(), transport: memoryNetwork().join('a') }
  const node = await begin({ ...defaults, ...options })
  onTestFinished(() => node.stop())
  return node
}

/** Starts the node `a`, which has applied 1, 2 and 3. Resolves to what a node applies that joins it later. */
async function appliedByNewcomer(
  transport: (own: Transport) => Transport,
  a: Partial<NodeOptions<Uint8Array>>,
  begin = createNode,
) {
  const [network, machine] = [memoryNetwork(), recorder()]
  const first = await startNode({ ...a, voters: ['a'], transport: network.join('a') }, begin)
  const buffer = Buffer.alloc(1)
  if (begin === createNode) await Promise.all([1, 2, 3].map((value) => first.propose(buffer.fill(value))))
  const node = await startNode({ id: 'b', machine, transport: transport(network.join('b')) })
  return node.read(() => machine.applied)
}

test('nodes apply the same commands although the proposer reuses its buffer and `apply` overwrites its argument', async () => {
  const machine = recorder()
  expect([await appliedByNewcomer((own) => own, { machine }), machine.applied]).toEqual([
    [1, 2, 3],
    [1, 2, 3],
  ])
})

test('a transport may overwrite a message once it has delivered it', async () => {
  const reusing = (own: Transport): Transport => {
    const listen = own.listen.bind(own)
    own.listen = (listener) =>
      listen({
        ...listener,
        message(tab, message) {
          const buffer = Buffer.from(message)
          listener.message(tab, buffer)
          buffer.fill(9)
        },
      })
    return own
  }
  expect(await appliedByNewcomer(reusing, {})).toEqual([1, 2, 3])
})

test('a disk may overwrite the records that it has read once `begin` has returned', async () => {
  const own = memoryDisk()
  const node = await startNode({ voters: ['a'], disk: own })
  for (const value of [1, 2, 3]) await node.propose(Uint8Array.of(value))
  node.stop()
  const disk: Disk = {
    create: own.create.bind(own),
    remove: own.remove.bind(own),
    open: (id, begin) =>
      own.open(id, (records) => {
        const begun = begin(records)
        for (const { bytes } of records) bytes.fill(9)
        return begun
      }),
  }
  expect(await appliedByNewcomer((transport) => transport, { disk }, openNode)).toEqual([1, 2, 3])
})

test('each `propose` resolves to its own result although the state machine reuses one buffer', async () => {
  const node = await startNode({ voters: ['a'] })
  const results = await Promise.all([1, 2, 3].map((value) => node.propose(Uint8Array.of(value))))
  expect(results).toEqual([1, 2, 3].map((value) => Buffer.of(value)))
})

test.each(['text', 3, [1], new ArrayBuffer(1), new Uint16Array(1)])(
  '`propose` rejects the command %o',
  async (command) => {
    const node = await startNode({ voters: ['a'] })
    await expect(node.propose(command as never)).rejects.toThrow(new TypeError('a command must be a Uint8Array'))
  },
)

test('the disk and the network in memory copy a Buffer', async () => {
  const [disk, network, buffer, message] = [memoryDisk(), memoryNetwork(), Buffer.of(1), vi.fn()]
  const [a, b] = [network.join('a'), network.join('b')]
  await new Promise((up) => {
    for (const transport of [a, b]) {
      transport.listen({ up, message, hello() {}, down() {}, refused() {}, signaling() {}, left() {} })
      transport.setHello(new Uint8Array())
    }
  })
  await disk.create('a', buffer)
  a.send('b', buffer)
  buffer.fill(9)
  const read = await disk.open('a', ([first]) => ({ ok: false, error: first!.bytes[0] }))
  expect(read).toMatchObject({ error: { error: 1 } })
  await vi.waitFor(() => expect(message).toHaveBeenCalledWith('a', Uint8Array.of(1)))
})

const SESSION = sessionName(0, 'client')
const entry = (index: number, seq = index): ReplicaEntry => ({
  index,
  time: 0,
  body: { type: 'command', command: { header: { session: SESSION, seq, settled: 0 }, bytes: Uint8Array.of(seq) } },
})

test('replicas have the same checksum although `snapshot` returns the live state, and one has applied more', () => {
  const [ahead, behind] = [1, 0].map((extra) => {
    const replica = replicate(recorder())
    for (let index = 1; index <= REPLICA.checksumEvery + extra; index++) replica.applyEntry(entry(index))
    return replica.checksum
  })
  expect([ahead, ahead?.index]).toEqual([behind, REPLICA.checksumEvery])
})

test('a repeated command gets its first result although the caller has overwritten that', () => {
  const replica = replicate(recorder())
  ;(replica.applyEntry(entry(1)) as { result: Uint8Array }).result.fill(9)
  expect(replica.applyEntry(entry(2, 1))).toMatchObject({ type: 'repeated', result: Buffer.of(1) })
})

test('a state machine may change the bytes that `restore` got, without changing the snapshot', () => {
  const cell = (state: Uint8Array = Uint8Array.of(0)): Machine<number> => ({
    apply: () => ({ known: true, result: ++state[0]! }),
    snapshot: () => state,
    restore: (value) => ((state = value as Uint8Array), true),
    readResult: Number,
  })
  const [snapshot, replica] = [replicate(cell()).snapshot(), replicate(cell())]
  replica.restore(snapshot)
  replica.applyEntry(entry(1))
  expect(snapshot).toMatchObject({ machine: Uint8Array.of(0) })
})

test('the log of `flotilla/raft` has the bytes that a command had during `step`', () => {
  const [moment, bytes] = [{ now: 0, random: 0.5 }, Buffer.of(1)]
  let { node } = step(start('a', founding(['a']), SETTINGS, moment), [{ type: 'campaign' }], moment)
  node = step(node, [{ type: 'saved', number: 1 }], moment).node
  const header = { session: SESSION, seq: 1, settled: 0 }
  node = step(node, [{ type: 'proposal', commands: [{ header, bytes }] }], moment).node
  bytes.fill(9)
  expect(node.log.slice(1).at(-1)).toMatchObject({ body: { command: { bytes: Buffer.of(1) } } })
})
