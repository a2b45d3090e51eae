/**
 * Detects that this tab's history differs from its leader's, as it does after a disk was restored from a backup (G10).
 * The core compares log entries (R17, R22). This file covers what entries cannot show: a snapshot or log that lacks
 * commands known here to be committed (G14), and a state whose hash differs from the leader's (C23).
 */
import { TIMES } from '../limits.ts'
import { leaderOf, type RaftNode } from '../raft/node.ts'
import type { Step } from '../raft/step.ts'
import type { Index, Snapshot, Term } from '../raft/types.ts'
import { isSameHash, type Checksum } from '../replica/checksum.ts'
import { decodeChecksum, encodeChecksum } from '../wire/checksum-frame.ts'
import type { HostContext } from './host-context.ts'
import type { Millis, TabId } from './ports.ts'

type CommandNumber = readonly [session: string, seq: number]

interface ChecksumRequest extends Checksum {
  readonly leader: TabId
  readonly at: Millis
}

export class DivergenceDetector {
  readonly #host: HostContext
  readonly #onMismatch: (index: Index) => void
  /** The newest state hash computed here, cached because every follower asks the leader for it. */
  #ownChecksum: Checksum | null = null
  #request: ChecksumRequest | null = null
  #verifiedRequest: ChecksumRequest | null = null
  #appliedAtLastTick: Index = 0
  /** The newest term whose leader's log was seen to match that of the main node. */
  #matchedTerm: Term = 0

  /** `onMismatch`: the state after the entry at this index differs from the leader's. */
  constructor(host: HostContext, onMismatch: (index: Index) => void) {
    this.#host = host
    this.#onMismatch = onMismatch
  }

  /** True if this step would continue from, or install, a history that lacks entries committed here. */
  isDiverged(before: RaftNode, { node, output }: Step): boolean {
    if (this.#host.options.recovery === undefined) return false
    if (node.isContradicted) return true
    if (node.id !== this.#host.main?.id) return false
    const removedCommands = this.#committedButRemoved(before, node)
    return output.restore === null ? removedCommands.length > 0 : this.#lacksCommands(output.restore, removedCommands)
  }

  /** Call for every step that takes effect. */
  record({ node, output }: Step): void {
    if (this.#matchedTerm === node.currentTerm || node.id !== this.#host.main?.id) return
    const hasMatched = output.send.some(
      ({ message }) => message.type === 'AppendEntriesReply' && message.result.success,
    )
    if (hasMatched) this.#matchedTerm = node.currentTerm
  }

  /**
   * False until the leader's log is known to match. Commands may depend on entries that a diverged leader lacks: it
   * would reject them, and their seqs would be used up.
   */
  mayPropose({ role, commitIndex, currentTerm }: RaftNode): boolean {
    return (
      this.#host.options.recovery === undefined ||
      role.name === 'leader' ||
      commitIndex === 0 ||
      this.#matchedTerm === currentTerm
    )
  }

  /**
   * Call periodically. Asks a leader for its checksum once after meeting it, and whenever the cluster has gone idle
   * after a change.
   */
  tick(): void {
    const { main, cluster, options, frames } = this.#host
    const { lastApplied } = options.replica
    // Two states can be compared only at the same index, so wait for a pause between entries.
    const isQuiet = lastApplied === main?.log.lastIndex && (lastApplied === this.#appliedAtLastTick || main.rests)
    this.#appliedAtLastTick = lastApplied
    const leader = main !== null && isQuiet && options.recovery !== undefined ? this.#leaderTab(main) : null
    if (leader === null || cluster === null) return
    const isVerified =
      this.#verifiedRequest?.leader === leader && (this.#verifiedRequest.index === lastApplied || !main!.rests)
    const now = options.clock.now()
    if (isVerified || now - (this.#request?.at ?? -Infinity) < TIMES.resend) return
    const checksum = this.#checksum()
    if (checksum === null) return
    this.#request = { ...checksum, leader, at: now }
    frames.send(leader, encodeChecksum({ cluster, index: checksum.index, hash: null }))
  }

  /**
   * Handles a checksum request or reply. A leader that has applied more in the meantime does not reply, and the
   * follower asks again.
   */
  handleFrame(tab: TabId, bytes: Uint8Array): void {
    const { cluster, options, frames } = this.#host
    const decoded = decodeChecksum(bytes)
    if (!decoded.ok) return frames.count('checksum')
    if (decoded.value.cluster !== cluster) return
    const { index, hash } = decoded.value
    if (hash === null) {
      const checksum = index === options.replica.lastApplied ? this.#checksum() : null
      if (checksum !== null) frames.send(tab, encodeChecksum({ cluster, ...checksum }))
      return
    }
    const request = this.#request
    if (request === null || request.leader !== tab || request.index !== index) return
    this.#request = null
    if (isSameHash(request.hash, hash)) this.#verifiedRequest = request
    else this.#onMismatch(index)
  }

  /** The other tab that hosts the leader. Null if there is none. */
  #leaderTab(main: RaftNode): TabId | null {
    const { routes } = this.#host
    const leader = leaderOf(main)
    return leader === null ? null : routes.tabOf(leader)
  }

  /** Null if the replica has stopped. */
  #checksum(): Checksum | null {
    const { replica } = this.#host.options
    if (this.#ownChecksum?.index === replica.lastApplied) return this.#ownChecksum
    const hash = replica.stateHash()
    this.#ownChecksum = hash === null ? null : { index: replica.lastApplied, hash }
    return this.#ownChecksum
  }

  /** The commands beyond the commit index that are known to be committed, and that are no longer in the log. */
  #committedButRemoved({ log, commitIndex }: RaftNode, after: RaftNode): readonly CommandNumber[] {
    if (log.lastIndex <= commitIndex || after.log.termAt(log.lastIndex) === log.lastTerm) return []
    const { replica } = this.#host.options
    return log
      .slice(commitIndex + 1)
      .flatMap(({ index, term, body }) =>
        body.type === 'command' && after.log.termAt(index) !== term && replica.wasCommitted(body.command.bytes)
          ? [[body.command.header.session, body.command.header.seq] as const]
          : [],
      )
  }

  /**
   * A snapshot replaces the log, so no entries are left to compare. But its session table must cover every command
   * applied here, and the `removedCommands`.
   */
  #lacksCommands({ bytes }: Snapshot, removedCommands: readonly CommandNumber[]): boolean {
    const { replica, recovery } = this.#host.options
    const sessions = [...replica.table.sessions, ...removedCommands]
    if (sessions.length === 0) return false
    const snapshotReplica = recovery!.emptyReplica()
    return (
      snapshotReplica.restore(bytes) &&
      sessions.some(
        ([session, lastSeq]) => snapshotReplica.lastSeq(session) < lastSeq && !snapshotReplica.isExpired(session),
      )
    )
  }
}
