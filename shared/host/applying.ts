/** Gives committed entries to this tab's replica, tells waiting clients their results, and decides when to take a snapshot. */
import type { RaftNode } from '../raft/node.ts'
import { entrySize } from '../raft/replication.ts'
import type { Entry, Index, Snapshot } from '../raft/types.ts'
import { LIMITS } from '../limits.ts'
import type { HostOptions } from './options.ts'

type Served = Pick<HostOptions, 'replica' | 'proposals' | 'clock' | 'snapshotAfter'>

export class Applying {
  readonly #options: Served
  /** Bytes of log applied since the last snapshot. */
  #bytes = 0

  constructor(options: Served) {
    this.#options = options
  }

  restore(snapshot: Snapshot): void {
    const { replica, proposals, clock } = this.#options
    // The hash was right, so a newer build wrote this snapshot or there is a bug. Stopping is better than going on with a wrong state.
    if (!replica.restore(snapshot.bytes)) throw new Error(`a snapshot up to ${snapshot.index} that cannot be read`)
    this.#bytes = 0
    proposals.restored(replica, clock.now())
    proposals.expire(replica, clock.now())
  }

  /** Applies one or more entries. True if one of them was proposed here, so that somebody is waiting for its result. */
  apply(entries: readonly Entry[]): boolean {
    const { replica, proposals, clock } = this.#options
    const [now, batch] = [clock.now(), { first: entries[0]!.index, last: entries.at(-1)!.index }]
    let isAwaited = false
    for (const entry of entries) {
      this.#bytes += entrySize(entry)
      const outcome = replica.apply(entry, batch)
      if (outcome !== null && proposals.applied(outcome.session, outcome.seq, outcome.result, now)) isAwaited = true
      if (outcome?.isUnion === true) proposals.restored(replica, now)
    }
    proposals.expire(replica, now)
    return isAwaited
  }

  /** A snapshot for the nodes of this tab, if one is due. Null also if the replica has stopped. */
  snapshotDue({ snapshot }: RaftNode): { readonly type: 'snapshot'; readonly index: Index; readonly bytes: Uint8Array } | null {
    const { replica, snapshotAfter = LIMITS.logBytesBeforeSnapshot } = this.#options
    if (!isSnapshotDue(this.#bytes, snapshot?.bytes.length ?? 0, snapshotAfter)) return null
    this.#bytes = 0
    const bytes = replica.snapshot()
    return bytes === null ? null : { type: 'snapshot', index: replica.lastApplied, bytes }
  }
}

/** A snapshot is due when the log since the last one is larger than that snapshot. So snapshots write no more bytes than the log does. */
export function isSnapshotDue(logBytes: number, snapshotBytes: number, atLeast: number): boolean {
  return logBytes > Math.max(snapshotBytes, atLeast)
}
