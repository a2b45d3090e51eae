/** What the nodes of a page need from this browser: clock, disk, locks and stored data. */
import { BucketNotes } from '../storage/bucket-metadata.ts'
import { journalDisk } from '../storage/journal.ts'
import { randomId } from '../../shared/adapters/random-id.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { openBroadcast } from '../storage/open-broadcast.ts'
import { OriginDatabase } from '../storage/origin-database.ts'
import { DatabaseOutbox } from '../storage/outbox.ts'
import { DatabaseRegistry } from '../storage/registry.ts'
import { UnloadOutbox } from '../storage/unload-outbox.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { TabClock } from '../../shared/adapters/clock.ts'
import { WebLocks } from './locks.ts'

export interface Ports extends SupervisorPorts {
  readonly clock: TabClock
  /** Names the lock of open-lock.ts. Absent for a guest. */
  readonly openLockName?: ((room: string) => string) | undefined
}

/**
 * Call once per page and scope. A `scope` other than '' has its own identity and stored data, like another browser
 * profile. It becomes part of storage keys, and must contain no colon.
 */
export function portsOfBrowser(clock: TabClock, scope = ''): Ports {
  if (!mayStore()) return portsInMemory(clock)
  // The notes in buckets belong to the default scope. A new database would restore that scope's nodes from them.
  const notes = new BucketNotes(scope === '' ? undefined : null)
  const database = new OriginDatabase(indexedDB, notes, new UnloadOutbox(undefined, undefined, scope), scope)
  return {
    clock,
    disk: journalDisk(),
    registry: new DatabaseRegistry(database),
    outbox: new DatabaseOutbox(database),
    locks: new WebLocks(),
    openLockName: (room) => `open${scope}:${room}`,
    randomId,
    remembered: tabMemory(scope),
  }
}

/**
 * False on plain http from another host, where there are no Web Locks, and if the user has blocked this site's data, so
 * that all lock and storage requests fail. The tab is then a guest and holds everything in memory. A database that
 * exists but does not open is noticed later, by `ListState.of`.
 */
function mayStore(): boolean {
  // In a frame whose cookies it blocks, Firefox allows sessionStorage, and refuses locks and databases only when they
  // are requested. It refuses a channel at once.
  const probe = openBroadcast('flotilla-probe')
  probe?.close()
  try {
    return probe !== null && 'locks' in navigator && sessionStorage !== null && indexedDB !== null
  } catch {
    return false
  }
}

/** For a page whose database fails, so that not even its identity can be read. */
export function asGuest<B extends SupervisorPorts>(browser: B): B {
  return { ...browser, ...portsInMemory(browser.clock) }
}

/**
 * In-memory ports, like a guest's, for a page whose storage quota is exhausted. The identity is preserved, and stored
 * data stays untouched.
 */
export function withMemoryStorage<B extends SupervisorPorts>(browser: B): B {
  const memory = portsInMemory(browser.clock)
  memory.registry.machine = () => browser.registry.machine()
  memory.registry.person = () => browser.registry.person()
  return { ...browser, ...memory, randomId: browser.randomId }
}

/** sessionStorage survives a reload of the tab, and is copied when the tab is duplicated. */
function tabMemory(scope: string): SupervisorPorts['remembered'] {
  const key = (room: string): string => `flotilla:node${scope}:${room}`
  return {
    get: (room) => sessionStorage.getItem(key(room)),
    set: (room, node) =>
      node === null ? sessionStorage.removeItem(key(room)) : sessionStorage.setItem(key(room), node),
  }
}
