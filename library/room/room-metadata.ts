/** Per-room metadata in localStorage, and the deletion of rooms that are no longer used. */
import { forgetList } from '../../client/tab/delete-list.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { openAt, type Notes } from './known-people.ts'
import { linkError } from './link.ts'

const KEY = /^flotilla-room(@[^:]*|):(.*)/
const EXPIRY_MS = 30 * 24 * 60 * 60 * 1_000

/** Stores nothing if the browser blocks site data. `scope` is that of `portsOfBrowser`. */
export const notesOfPage = (scope: string): Notes => ({
  get: (room) => attempt(() => localStorage.getItem(`flotilla-room${scope}:${room}`)),
  set: (room, text) => attempt(() => localStorage.setItem(`flotilla-room${scope}:${room}`, text)),
})

/**
 * Rejects if this browser has a list under the room's id. Lists and rooms of one origin share a registry (O29d). For a
 * link that was only pasted into the front page, it resolves to a function that removes that entry.
 */
export async function checkIsNoList(ports: SupervisorPorts, notes: Notes, room: string): Promise<(() => void) | null> {
  const list = await listAt(ports, room).catch(() => undefined)
  if (list === undefined) return null
  const { registry } = ports
  if (list.items + list.pending === 0 && splitRecords(await registry.nodes(room)).contentKeys.length === 0) {
    return () => void registry.removeListRecord(room).catch(() => {}) // The user can still forget the entry.
  }
  // An older list's page may have left an empty record on a room's link, and an older library a note on a list's.
  if (list.name !== '' || list.items > 0 || !notes.get(room)) {
    throw linkError('This link belongs to a list, and not to a room.')
  }
  return null
}

const listAt = async ({ registry }: SupervisorPorts, room: string): Promise<ListRecord | undefined> =>
  (await registry.lists()).find((list) => list.room === room)

/** Deletes the stored data of rooms that a person in this browser has not opened for 30 days, and never that of a list. */
export async function forgetUnused(portsOf: (scope: string) => SupervisorPorts): Promise<void> {
  for (const key of attempt(() => Object.keys(localStorage)) ?? []) {
    const [, scope = '', room] = KEY.exec(key) ?? []
    if (room === undefined || Date.now() - openAt(localStorage.getItem(key)) < EXPIRY_MS) continue
    const ports = portsOf(scope)
    if ((await listAt(ports, room)) !== undefined) continue
    const [records, held] = await Promise.all([ports.registry.nodes(room), ports.locks?.held()])
    if (splitRecords(records).contentKeys.some((key) => held?.has(nodeLock(key)) === true)) continue
    await forgetList(ports, room)
    localStorage.removeItem(key)
  }
}

function attempt<T>(run: () => T): T | undefined {
  try {
    return run()
  } catch {
    return undefined
  }
}
