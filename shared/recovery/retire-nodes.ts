/** Lets a browser start again with a new node, without discarding what its old nodes have (G10). */
import { nodeLock } from '../supervisor/held-locks.ts'
import { nodesInState } from '../supervisor/node-state.ts'
import type { SupervisorPorts } from '../supervisor/options.ts'
import { splitRecords } from '../supervisor/records.ts'
import type { ClusterId } from '../wire/envelope.ts'

/** How long a browser may take to release the locks of a closed list. */
const LOCK_TIMEOUT_MS = 1_000

/**
 * Call after the tab has left the list. Its stored nodes of `cluster` never run again, and the next start reconciles
 * their logs like those of a cloned profile. Pending edits stay in the outbox, and nodes that other tabs host keep
 * running.
 */
export async function retireNodes(
  { registry, locks, remembered }: Pick<SupervisorPorts, 'registry' | 'locks' | 'remembered'>,
  room: string,
  cluster: ClusterId | null,
): Promise<void> {
  const stored = nodesInState(['usable', 'unplaced'], splitRecords(await registry.nodes(room)).nodes, cluster)
  await Promise.all(
    stored.map(async (record) => {
      const lock = await locks?.take(nodeLock(record.node), LOCK_TIMEOUT_MS)
      if (!lock) return
      await registry
        .putNode({ ...record, lastTerm: 0, lastIndex: 0, retired: true, isCopied: true })
        .finally(() => lock.release())
    }),
  )
  remembered.set(room, null)
}
