/**
 * An in-memory browser profile for tests: storage, locks, clock and network, and the options for tabs that open its
 * list.
 */
import { MemoryDisk, MemoryOutbox, MemoryRegistry, MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import type { Millis, NodeId } from '../../shared/host/ports.ts'
import { createEmptyNode } from '../../shared/host/node-start.ts'
import { createListNode } from '../../shared/list-client/create-list.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { REPLICA } from '../../shared/limits.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { MemoryNet } from '../../shared/adapters/memory-transport.ts'
import type { Later } from '../../shared/adapters/memory-transport.ts'
import { ROOMY } from '../support/settings.ts'

export const ROOM = 'room'
const CLUSTER = '0'.repeat(32)

/** A browser profile. `withList` creates one that stores the list in a node named `founder`. */
export class Machine {
  readonly clock = new MemoryClock()
  readonly storage = new MemoryStorage()
  readonly locks = new MemoryMachine(this.clock)
  readonly net: MemoryNet
  readonly disk = new MemoryDisk(this.storage)
  readonly registry = new MemoryRegistry(this.storage)
  remembered: NodeId | null = null
  #ids = 0

  /** `latency`: how long messages take by the machine's clock. Null: they take real time. */
  constructor(latency: Millis | null = null) {
    const { clock } = this
    const later: Later = (work, ms = 0) => clock.wake(clock.now() + ms + (latency ?? 0), work)
    this.net = latency === null ? new MemoryNet() : new MemoryNet(5, later)
  }

  static async withList(latency: Millis | null = null): Promise<Machine> {
    const machine = new Machine(latency)
    const id = await machine.registry.machine()
    const created = await createListNode(
      machine.disk,
      { node: 'founder', machine: id, cluster: CLUSTER, nonce: 'n', at: 0 },
      'Camping',
      'first',
    )
    if (created.ok) created.value.journal.close()
    await machine.registry.putNode({
      node: 'founder',
      room: ROOM,
      lastTerm: 1,
      lastIndex: 3,
      incarnation: 1,
      retired: false,
    })
    return machine
  }

  /** Stores a node with an empty log. */
  async newcomer(node: NodeId, cluster = CLUSTER): Promise<void> {
    const created = await createEmptyNode(this.disk, {
      node,
      machine: await this.registry.machine(),
      cluster,
      nonce: 'n',
      at: 0,
    })
    if (created.ok) created.value.journal.close()
    await this.registry.putNode({ node, room: ROOM, lastTerm: 0, lastIndex: 0, incarnation: 1, retired: false })
  }

  options(tab: string): SupervisorOptions {
    const { clock, disk, registry } = this
    return {
      tab,
      room: ROOM,
      build: 'test',
      settings: ROOMY,
      replication: REPLICA,
      clock,
      disk,
      registry,
      transport: this.net.open(tab),
      outbox: new MemoryOutbox(this.storage),
      locks: this.locks.open(),
      randomId: () => `id-${++this.#ids}`,
      remembered: {
        get: () => this.remembered,
        set: (_, node) => {
          this.remembered = node
        },
      },
    }
  }
}
