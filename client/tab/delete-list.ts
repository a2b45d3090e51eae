/** Deletes this browser's copy of a list. Journals that another tab hosts stay until that tab is closed. */
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'

export async function forgetList({ registry, locks, disk, remembered }: SupervisorPorts, room: string): Promise<void> {
  const { contentKeys } = splitRecords(await registry.nodes(room))
  await registry.forgetList(room)
  remembered.set(room, null)
  for (const key of contentKeys) {
    const lock = await locks?.take(nodeLock(key), 0)
    if (!lock) continue
    await disk.remove(key)
    lock.release()
  }
}
