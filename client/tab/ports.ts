/** What the nodes of a page need from this browser: clock, disk, locks and stored data. */
import { journalDisk } from '../storage/journal.ts'
import { randomId } from '../../shared/adapters/random-id.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { OriginDatabase } from '../storage/origin-database.ts'
import { DatabaseOutbox } from '../storage/outbox.ts'
import { DatabaseRegistry } from '../storage/registry.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { TabClock } from '../../shared/adapters/clock.ts'
import { WebLocks } from './locks.ts'

export interface Ports extends SupervisorPorts {
  readonly clock: TabClock
}

/** Call once per page. */
export function portsOfBrowser(clock: TabClock): Ports {
  if (!mayStore()) return portsInMemory(clock)
  const database = new OriginDatabase()
  return {
    clock,
    disk: journalDisk(),
    registry: new DatabaseRegistry(database),
    outbox: new DatabaseOutbox(database),
    locks: new WebLocks(),
    randomId,
    remembered: tabMemory(),
  }
}

/**
 * False on plain http from another host, where there are no Web Locks, and if the user has blocked this site's data, so that all lock and
 * storage requests fail. The tab is then a guest and holds everything in memory.
 */
function mayStore(): boolean {
  try {
    return 'locks' in navigator && sessionStorage !== null
  } catch {
    return false
  }
}

/**
 * In-memory ports, like a guest's, for a page whose storage quota is exhausted. The identity is preserved, and stored data stays untouched.
 */
export function withMemoryStorage<B extends SupervisorPorts>(browser: B): B {
  const memory = portsInMemory(browser.clock)
  memory.registry.machine = () => browser.registry.machine()
  memory.registry.person = () => browser.registry.person()
  return { ...browser, ...memory, randomId: browser.randomId }
}

/** sessionStorage survives a reload of the tab, and is copied when the tab is duplicated. */
function tabMemory(): SupervisorPorts['remembered'] {
  const key = (room: string): string => `flotilla:node:${room}`
  return {
    get: (room) => sessionStorage.getItem(key(room)),
    set: (room, node) => (node === null ? sessionStorage.removeItem(key(room)) : sessionStorage.setItem(key(room), node)),
  }
}
