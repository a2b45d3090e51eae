/**
 * Applies committed entries to the tab's replica, resolves waiting commands, and decides when to take a snapshot or
 * append a checksum or level entry.
 */
import { configurationOf, isChangeInFlight, type RaftNode } from '../raft/node.ts'
import { entrySize } from '../raft/replication.ts'
import type { Entry, Index, Snapshot, Mark, Term } from '../raft/types.ts'
import { LIMITS } from '../limits.ts'
import type { HostOptions } from './options.ts'
import { membersOf } from '../raft/quorum.ts'
import type { Input } from '../raft/step.ts'
import type { HostedReplica } from './hosted-replica.ts'
import { baseLevel, joinLevels } from '../replica/levels.ts'

type ApplierOptions = Pick<HostOptions, 'replica' | 'proposals' | 'clock' | 'snapshotAfter'>

export class Applier {
  readonly #options: ApplierOptions
  /** Bytes of log applied since the last snapshot. */
  #bytes = 0

  constructor(options: ApplierOptions) {
    this.#options = options
  }

  restore(snapshot: Snapshot): void {
    const { replica, proposals, clock } = this.#options
    // The hash matched, so a newer build wrote this snapshot or there is a bug. Stop rather than continue with a wrong
    // state.
    if (!replica.restore(snapshot.bytes)) throw new Error(`a snapshot up to ${snapshot.index} that cannot be read`)
    this.#bytes = 0
    proposals.restored(replica, clock.now())
    proposals.expire(replica, clock.now())
  }

  /** Applies one or more entries. Returns true if a client in this tab is waiting for the result of one of them. */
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
  snapshotDue({
    snapshot,
  }: RaftNode): { readonly type: 'snapshot'; readonly index: Index; readonly bytes: Uint8Array } | null {
    const { replica, snapshotAfter = LIMITS.logBytesBeforeSnapshot } = this.#options
    if (!isSnapshotDue(this.#bytes, snapshot?.bytes.length ?? 0, snapshotAfter)) return null
    this.#bytes = 0
    const bytes = replica.snapshot()
    return bytes === null ? null : { type: 'snapshot', index: replica.lastApplied, bytes }
  }
}

/**
 * A snapshot is due when the log since the last one is larger than that snapshot. So snapshots write no more bytes than
 * the log does.
 */
export function isSnapshotDue(logBytes: number, snapshotBytes: number, atLeast: number): boolean {
  return logBytes > Math.max(snapshotBytes, atLeast)
}

// Marks: checksum and level entries, which the leader appends without a client's command (C10, C12).

export class LogMarks {
  #term: Term = 0
  #checksumAt: Index = 0
  #level = 0

  /**
   * The next mark to append, each at most once per term: marks of earlier leaders were either applied or lost. Only the
   * main node appends checksums, because only its log is applied. `neededLevel`: the level that a command is waiting for,
   * or 0.
   */
  due(node: RaftNode, isMain: boolean, replica: HostedReplica<unknown>, neededLevel = 0): Input | null {
    const { role, currentTerm } = node
    // A node whose state machine has stopped still stores and votes, but it must not lead.
    if (replica.stop !== null) return node.abstains ? null : { type: 'abstain' }
    if (role.name !== 'leader' || role.transfer !== null) return null
    if (currentTerm !== this.#term) [this.#term, this.#checksumAt, this.#level] = [currentTerm, 0, 0]
    const mark = (isMain ? this.#checksum(replica) : null) ?? this.#raiseLevel(node, replica, neededLevel)
    return mark && { type: 'mark', mark }
  }

  #checksum({ checksum }: HostedReplica<unknown>): Mark | null {
    if (checksum === null || checksum.index <= this.#checksumAt) return null
    this.#checksumAt = checksum.index
    return { type: 'checksum', ...checksum }
  }

  /**
   * Raises the level to the highest that every member can apply. Waits while a membership change is in flight, because
   * the change may be rolled back.
   */
  #raiseLevel(node: RaftNode, replica: HostedReplica<unknown>, neededLevel: number): Mark | null {
    const { level, levels, policy } = replica
    if (isChangeInFlight(node)) return null
    if (policy.raisesLevelAtOnce && baseLevel(level) < baseLevel(levels.max)) {
      // The level locks older versions out for good, so the upgrade must work on the state after the whole log (O4b).
      if (replica.lastApplied < node.log.lastIndex || replica.cannotUpgrade) return null
    }
    const nextLevel = policy.raisesLevelAtOnce
      ? joinLevels(level, joinLevels(levels.max, neededLevel))
      : commonLevel(node, replica)
    if (nextLevel <= level || nextLevel <= this.#level) return null
    this.#level = nextLevel
    return { type: 'level', level: nextLevel }
  }
}

/** The highest level that this build and every member can apply. */
export function commonLevel(
  node: RaftNode,
  { levels, oldestLevel }: Pick<HostedReplica<unknown>, 'levels' | 'oldestLevel'>,
): number {
  return Math.min(
    levels.max,
    ...membersOf(configurationOf(node)).map((member) => Math.max(member.levels.max, oldestLevel)),
  )
}
