/** Per-room metadata in localStorage, and the deletion of rooms that are no longer used. */
import { forgetList } from '../../client/tab/delete-list.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { openAt, type Notes } from './known-people.ts'

const KEY = /^flotilla-room(@[^:]*|):(.*)/
const EXPIRY_MS = 30 * 24 * 60 * 60 * 1_000

/** Stores nothing if the browser blocks site data. `scope` is that of `portsOfBrowser`. */
export const notesOfPage = (scope: string): Notes => ({
  get: (room) => attempt(() => localStorage.getItem(`flotilla-room${scope}:${room}`)),
  set: (room, text) => attempt(() => localStorage.setItem(`flotilla-room${scope}:${room}`, text)),
})

/** Deletes the stored data of rooms that a person in this browser has not opened for 30 days. */
export async function forgetUnused(portsOf: (scope: string) => SupervisorPorts): Promise<void> {
  for (const key of attempt(() => Object.keys(localStorage)) ?? []) {
    const [, scope = '', room] = KEY.exec(key) ?? []
    if (room === undefined || Date.now() - openAt(localStorage.getItem(key)) < EXPIRY_MS) continue
    const ports = portsOf(scope)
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
