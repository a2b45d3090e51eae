/** Reads what the keeper of a room has agreed from its decrypted log, without running a node (O31). */
import { KeeperDisk } from '../../shared/keeper/disk.ts'
import type { KeyValueStore } from '../../shared/keeper/key-value.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import { isQuorum } from '../../shared/raft/quorum.ts'
import { latestCluster, nodesInState } from '../../shared/supervisor/node-state.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import {
  agreedLog,
  configurationIn,
  readJournal,
  replayLog,
  storedLog,
  type StoredLog,
} from '../../shared/supervisor/stored-log.ts'
import { currentNode } from '../../shared/room/reseed.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'

/** Applies the agreed entries to `empty`, and returns it. Null if a newer build or app version has written the log. */
export async function keptReplica(store: KeyValueStore, room: string, empty: RoomReplica): Promise<RoomReplica | null> {
  const { nodes } = splitRecords(await new KeeperRegistry(store).nodes(room))
  // A keeper that has followed a tab to another cluster may not have merged its own log yet (O27d).
  const unmerged = nodesInState(['left'], nodes, latestCluster(nodes).cluster)
  let partly: StoredLog | undefined
  for (const { node } of [
    currentNode(nodes) ?? [],
    unmerged.toSorted((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0)),
  ].flat()) {
    const read = await readJournal(new KeeperDisk(store), node)
    if (!read.ok && read.error === 'missing') continue
    if (!read.ok) return null
    // What the only voter has stored is committed, although its stored commit index lags.
    if (isQuorum(configurationIn(read.value), (voter) => voter === node)) return replayLog(empty, storedLog(read.value))
    partly ??= agreedLog(read.value)
  }
  return partly === undefined ? empty : replayLog(empty, partly)
}
