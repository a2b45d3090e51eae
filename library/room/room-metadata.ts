/** Per-room metadata in localStorage, and the deletion of rooms that are no longer used. */
import { forgetList } from '../../client/tab/delete-list.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { openAt, type Notes } from './known-people.ts'

const KEY = 'flotilla-room:'
const EXPIRY_MS = 30 * 24 * 60 * 60 * 1_000

/** Stores nothing if the browser blocks site data. */
export const notesOfPage: Notes = {
  get: (room) => attempt(() => localStorage.getItem(KEY + room)),
  set: (room, text) => attempt(() => localStorage.setItem(KEY + room, text)),
}

/** Deletes the stored data of rooms that this browser has not opened for 30 days. */
export async function forgetUnused(ports: SupervisorPorts): Promise<void> {
  for (const key of attempt(() => Object.keys(localStorage)) ?? []) {
    if (!key.startsWith(KEY) || Date.now() - openAt(localStorage.getItem(key)) < EXPIRY_MS) continue
    const room = key.slice(KEY.length)
    const [nodes, held] = await Promise.all([ports.registry.nodes(room), ports.locks?.held()])
    if (nodes.some(({ node }) => held?.has(nodeLock(node)) === true)) continue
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
