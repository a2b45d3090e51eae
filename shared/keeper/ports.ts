/** The supervisor's ports for a keeper: one key-value store, and in-process locks. */
import { randomId } from '../adapters/random-id.ts'
import { MemoryMachine } from '../adapters/memory-locks.ts'
import type { Clock } from '../host/ports.ts'
import type { SupervisorPorts } from '../supervisor/options.ts'
import { KeeperDisk } from './disk.ts'
import { KeeperOutbox } from './outbox.ts'
import { KeeperRegistry } from './registry.ts'
import type { DamageReports, KeyValueStore } from './key-value.ts'

/** The ports for one open instance of a list. */
export interface OpenPorts {
  readonly ports: SupervisorPorts
  /** Releases all locks taken through these ports. */
  readonly release: () => void
}

export interface KeeperPorts extends OpenPorts {
  readonly problems: DamageReports
}

/** Returns a factory to call each time a list is opened. */
export function portsOn(storage: KeyValueStore, clock: Clock, newId = randomId): () => KeeperPorts {
  const machine = new MemoryMachine(clock)
  const shared = {
    clock,
    disk: new KeeperDisk(storage),
    registry: new KeeperRegistry(storage, newId),
    outbox: new KeeperOutbox(storage),
    randomId: newId,
    // No node is remembered, so each open behaves like a new tab and takes the node with the newest log.
    remembered: { get: () => null, set() {} },
  }
  return () => {
    const locks = machine.open()
    return { ports: { ...shared, locks }, problems: storage.problems, release: () => machine.die(locks) }
  }
}
