/**
 * Moves a room's encrypted keeper to a new cluster, in which it is the only voter (O27c). This happens before its node
 * starts. The keeper's store is in memory, so nothing here may wait for a later task: the server then gets all writes as
 * one record. So a page may close at any time, and the log never has to hold two states.
 */
import { isQuorum } from '../raft/quorum.ts'
import { entrySize } from '../raft/replication.ts'
import type { Entry } from '../raft/types.ts'
import { createClusterFromLog, nextClusterId } from '../recovery/new-cluster.ts'
import { forgetNode } from '../recovery/node-records.ts'
import type { Copy } from '../recovery/strategy.ts'
import { joinLevels } from '../replica/levels.ts'
import { currentNode } from '../supervisor/current-node.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { splitRecords } from '../supervisor/records.ts'
import { configurationIn, readJournal, replayLog, storedLog } from '../supervisor/stored-log.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { applyAlone } from './apply-alone.ts'
import { failuresIn, lossOf, supersedes, type Loss } from './fork.ts'
import { missingCommands } from './missing-commands.ts'
import { packCall, type RoomCall } from './payload.ts'
import type { ReportFailures } from './recovery-strategy.ts'
import type { RoomReplica } from './room-replica.ts'
import { stateSize } from './state-size.ts'
import { dropOldResults, resultBytes, resultLimitFor } from './stored-results.ts'

/** What the holder's tab asks of the keeper's next run. */
export interface ReseedRequest {
  /** The new cluster gets a lower id than this one, so that it wins wherever ids decide (G6). */
  readonly below: ClusterId
  /** A log of that tab, which replaces the keeper's if it supersedes it. */
  readonly copy: Copy<RoomReplica>
}

export interface ReseedOptions extends SupervisorOptions {
  readonly empty: () => RoomReplica
  /** The size of the encrypted log, and its limit. */
  readonly log: { readonly size: number; readonly maxSize?: number | undefined }
  /** See `Rules`. */
  readonly stateLimit: number | undefined
  /** These get what the keeper's own commands lose when a tab's log replaces them. */
  readonly reportLoss: (loss: Loss) => void
  readonly reportFailures: ReportFailures
}

interface KeeperLog extends Copy<RoomReplica> {
  readonly record: NodeRecord
  readonly cluster: ClusterId
  readonly votesAlone: boolean
}

/**
 * Reseeds on request, after the keeper has learnt that its log was restored (K3), and if results crowd the log (O28).
 * Resolves to true if the requested copy has replaced the keeper's log.
 */
export async function reseedKeeper(options: ReseedOptions, request: ReseedRequest | null): Promise<boolean> {
  const { registry, room, disk, clock, empty, log } = options
  const resultLimit = resultLimitFor(log.maxSize ?? Infinity)
  const { nodes } = splitRecords(await registry.nodes(room))
  const record = currentNode(nodes)
  const isRestored = record?.isCopied === true
  if (request === null && !isRestored && log.size <= resultLimit) return false
  const own = record && (await readLog(options, record))
  if (own === null) return false
  const adopted = request && adopt(options, request.copy, own)
  // Unasked, a keeper that shares its vote must not leave a cluster that may go on without it.
  const mayLeave = own !== undefined && (own.votesAlone || request !== null)
  const isDue = isRestored || (mayLeave && isCrowded(own, log.maxSize ?? Infinity))
  const replica = adopted ?? (isDue ? own?.replica : undefined)
  const [lowest] = [own?.cluster, request?.below].filter((id) => id !== undefined).toSorted()
  if (replica === undefined || lowest === undefined) return false
  if (resultBytes(replica) > resultLimit / 2) dropOldResults(replica, resultLimit / 2)
  const place = {
    cluster: nextClusterId(lowest, false, () => clock.random()),
    epoch: Math.max(0, ...nodes.map(({ epoch = 0 }) => epoch)) + 1,
    ...((adopted !== null || !isRestored) && ({ isFastForward: true } as const)),
  }
  const bytes = replica.snapshot()
  if (bytes === null || !(await createClusterFromLog(options, empty, { snapshot: { bytes }, entries: [] }, place))) {
    return false
  }
  if (record !== undefined) {
    await disk.remove(record.node)
    await forgetNode(registry, room, record.node)
  }
  return adopted !== null
}

/** Null if this build cannot read the journal. */
async function readLog({ disk, empty }: ReseedOptions, record: NodeRecord): Promise<KeeperLog | null> {
  const read = await readJournal(disk, record.node)
  if (!read.ok) return null
  const log = storedLog(read.value)
  const replica = replayLog(empty(), log)
  const votesAlone = isQuorum(configurationIn(read.value), (voter) => voter === record.node)
  return replica && { record, log, replica, cluster: read.value.cluster, votesAlone }
}

/** Also true for a log that is nearly full of entries, whose next append the server may refuse. */
function isCrowded({ log: { snapshot, entries }, replica }: KeeperLog, maxSize: number): boolean {
  const entryBytes = entries.reduce((sum, entry) => sum + entrySize(entry), 0)
  const isNearlyFull = entryBytes > maxSize / 4 && entryBytes + (snapshot?.bytes.length ?? 0) > 0.75 * maxSize
  return isNearlyFull || resultBytes(replica) > resultLimitFor(maxSize)
}

/** The state of `copy` after the keeper's own commands have run on it. Null if the keeper's log stays. */
function adopt(options: ReseedOptions, copy: Copy<RoomReplica>, own?: KeeperLog): RoomReplica | null {
  const { empty, stateLimit = Infinity, reportLoss, reportFailures } = options
  if (stateSize(copy.replica.agreed) > stateLimit) return null
  if (own !== undefined && !supersedes(copy, own.replica, { isKept: true })) return null
  const merged = replayLog(empty(), copy.log)
  // Every command would be refused, and for good (O4b).
  if (merged === null || merged.cannotUpgrade) return null
  if (own === undefined) return merged
  reportLoss(lossOf(own, merged))
  const time = Math.max(merged.time, own.replica.time)
  const level = joinLevels(merged.level, own.replica.level)
  merged.apply({ index: merged.lastApplied + 1, term: 1, time, body: { type: 'level', level } })
  const entries: Entry[] = []
  for (const call of missingCommands(own, merged)) {
    const { session } = call
    const filler: RoomCall = { ...call, name: '', argument: null }
    // The numbers of commands that the history has dropped are filled (C6).
    for (let seq = merged.lastSeq(session) + 1; seq <= call.seq; seq++) {
      const bytes = packCall(seq === call.seq ? call : filler)
      entries.push(...applyAlone(merged, { header: { session, seq, settled: 0 }, bytes }))
    }
  }
  reportFailures(failuresIn(own, merged, entries))
  return merged
}
