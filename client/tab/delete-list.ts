/** Deletes this browser's copy of a list. Journals that another tab hosts stay until that tab is closed. */
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'

export async function forgetList({ registry, locks, disk, remembered }: SupervisorPorts, room: string): Promise<void> {
  const nodes = await registry.nodes(room)
  await registry.forgetList(room)
  remembered.set(room, null)
  for (const { node } of nodes) {
    const lock = await locks?.take(nodeLock(node), 0)
    if (!lock) continue
    await disk.remove(node)
    lock.release()
  }
}
