import { MemoryDisk } from '../shared/adapters/memory-storage.ts'
import type { Disk, Transport } from '../shared/host/ports.ts'
import { MemoryNet } from '../shared/adapters/memory-transport.ts'
/** `flotilla/host`: runs a node with your own state machine. */
export { createNode, openNode } from './node.ts'
export type { NodeOptions, RunningNode } from './node.ts'
export type * from '../shared/host/ports.ts'
export type { Status } from '../shared/host/status.ts'
export type { Applied, CommandContext, StateMachine as Machine } from '../shared/replica/state-machine.ts'

// An in-memory disk and network for nodes in a single process, for tests and experiments.

/** Creates a `Disk` whose contents are lost when the process ends. */
export function memoryDisk(): Disk {
  return new MemoryDisk()
}

/**
 * Creates an in-process network. `join(id)` returns a node's `Transport`, connected to every other node that has
 * joined.
 */
export function memoryNetwork(): { join(node: string): Transport } {
  const net = new MemoryNet()
  return { join: (node) => net.open(node) }
}
