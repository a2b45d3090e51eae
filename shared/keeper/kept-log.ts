/** Reads what a keeper has agreed from its store, without running a node (O31c). */
import { isQuorum } from '../raft/quorum.ts'
import { currentNode } from '../supervisor/current-node.ts'
import { latestCluster, newestFirst, nodesInState } from '../supervisor/node-state.ts'
import { splitRecords } from '../supervisor/records.ts'
import { agreedLog, configurationIn, readJournal, storedLog, type StoredLog } from '../supervisor/stored-log.ts'
import { KeeperDisk } from './disk.ts'
import type { KeyValueStore } from './key-value.ts'
import { KeeperRegistry } from './registry.ts'

export interface KeptLog {
  /** Null if the keeper has none yet. */
  readonly log: StoredLog | null
  /** False unless the keeper votes alone. Others may then have agreed more. */
  readonly isComplete: boolean
}

/** Null if a newer build has written a journal. */
export async function keptLog(store: KeyValueStore, room: string): Promise<KeptLog | null> {
  const { nodes } = splitRecords(await new KeeperRegistry(store).nodes(room))
  // A keeper that has followed a tab to another cluster may not have merged its own log yet (O27d).
  const unmerged = nodesInState(['left'], nodes, latestCluster(nodes).cluster)
  let partly: StoredLog | null = null
  for (const { node } of [currentNode(nodes) ?? [], newestFirst(unmerged)].flat()) {
    const read = await readJournal(new KeeperDisk(store), node)
    if (!read.ok && read.error === 'missing') continue
    if (!read.ok) return null
    const votesAlone = isQuorum(configurationIn(read.value), (voter) => voter === node)
    // What the only voter has stored is committed, although its stored commit index lags.
    if (votesAlone) return { log: storedLog(read.value), isComplete: true }
    partly ??= agreedLog(read.value)
  }
  return { log: partly, isComplete: false }
}
