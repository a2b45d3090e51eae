/** The supervisor's ports on a server: storage in one folder, and in-process locks. */
import { randomId } from '../../shared/adapters/random-id.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import type { Clock } from '../../shared/host/ports.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { Problems } from '../problems.ts'
import { KeeperDisk } from './disk.ts'
import { KeeperOutbox } from './outbox.ts'
import { KeeperRegistry } from './registry.ts'
import type { KeeperStorage } from './storage.ts'

/** The ports for one open instance of a list. */
export interface OpenPorts {
  readonly ports: SupervisorPorts
  /** Releases all locks taken through these ports. */
  readonly release: () => void
}

export interface KeeperPorts extends OpenPorts {
  readonly problems: Problems
}

/** Returns a factory to call each time a list is opened. */
export function portsOn(storage: KeeperStorage, clock: Clock): () => KeeperPorts {
  const machine = new MemoryMachine(clock)
  const shared = {
    clock,
    disk: new KeeperDisk(storage),
    registry: new KeeperRegistry(storage),
    outbox: new KeeperOutbox(storage),
    randomId,
    // No node is remembered, so each open behaves like a new tab and takes the node with the newest log.
    remembered: { get: () => null, set() {} },
  }
  return () => {
    const locks = machine.open()
    return { ports: { ...shared, locks }, problems: storage.problems, release: () => machine.die(locks) }
  }
}
