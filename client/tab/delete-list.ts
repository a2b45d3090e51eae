/** Deletes this browser's copy of a list or room, unless a page has it open (K7a). */
import type { NodeId } from '../../shared/host/ports.ts'
import { HeldLocks, nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { visitLock } from './locks.ts'
import { countOpenPages } from './open-lock.ts'
import type { Ports } from './ports.ts'

/** A page that has just left the list may need this long to release its locks. */
const RELEASE_MS = 1_000
/** Longer than a visit by a front page. */
const VISIT_MS = 25_000

type DeletionPorts = SupervisorPorts & Pick<Ports, 'openLockName'>

/** The nodes that this page hosts now. Null if it does not have the list open. */
type OwnNodes = (() => readonly NodeId[]) | null

interface ForgetSteps {
  /** For a page that has released its share of the open lock, and stops its nodes in `leave`. */
  readonly own?: OwnNodes
  /** Runs once no other page has the list open or can open it. Resolves to false to keep the list. */
  readonly leave?: () => Promise<boolean>
  /** Deletes what the caller stores for the list, before any page can open it again. */
  readonly cleanUp?: () => void
}

/**
 * Deletes the records, outbox, cached log and journals. Resolves to false, and deletes nothing, if a page has the list
 * open. Waits for a front page's visit to end.
 */
export async function forgetList(ports: DeletionPorts, room: string, steps: ForgetSteps = {}): Promise<boolean> {
  const { registry, locks, openLockName, disk, remembered } = ports
  const { own = null, leave, cleanUp } = steps
  const heldLocks = new HeldLocks(locks)
  const take = async (name: string, timeout: number): Promise<boolean> =>
    locks === null || heldLocks.take(name, timeout)
  try {
    if (openLockName !== undefined && !(await take(openLockName(room), RELEASE_MS))) return false
    if (!(await take(visitLock(room), VISIT_MS))) return false
    if (leave !== undefined && ((await isHostedElsewhere(ports, room, own)) || !(await leave()))) return false
    const { contentKeys } = splitRecords(await registry.nodes(room))
    if ((await Promise.all(contentKeys.map((key) => take(nodeLock(key), RELEASE_MS)))).includes(false)) return false
    await registry.forgetList(room)
    remembered.set(room, null)
    cleanUp?.()
    for (const key of contentKeys) await disk.remove(key)
    return true
  } finally {
    heldLocks.releaseAll()
  }
}

/** True if another page has the list open. For display only, because a page may open it at any time. */
export async function isOpenElsewhere(ports: DeletionPorts, room: string, own: OwnNodes): Promise<boolean> {
  const { locks } = ports
  if ((await countOpenPages(ports, room)) > (own === null ? 0 : 1)) return true
  const isVisited = async (): Promise<boolean> => (await locks?.held())?.has(visitLock(room)) === true
  // A visit hosts nodes too, and may begin or end between the queries.
  return !(await isVisited()) && (await isHostedElsewhere(ports, room, own)) && !(await isVisited())
}

/** Finds the pages of builds that do not share the open lock. */
async function isHostedElsewhere({ registry, locks }: SupervisorPorts, room: string, own: OwnNodes): Promise<boolean> {
  if (locks === null) return false
  const [records, held] = await Promise.all([registry.nodes(room), locks.held()])
  const locked = splitRecords(records).contentKeys.filter((key) => held.has(nodeLock(key)))
  if (own === null) return locked.length > 0
  // This page also locks journals that it merges, so only a host's answer counts.
  const answers = await Promise.all(locked.map((node) => locks.ask(node)))
  return locked.some((node, at) => answers[at] === true && !own().includes(node))
}
