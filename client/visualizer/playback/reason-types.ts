/** Why a receiver accepted or rejected a message, and what a reply made it do. */
import type { Index, NodeId, Term } from '../../../shared/raft/types.ts'

/**
 * All values are the receiver's. A request with a pre-vote has the same reasons as a real one; `isPreVote` tells them
 * apart.
 */
export type Reason =
  | { readonly is: 'lost' }
  /** The message has not arrived at the displayed time. */
  | { readonly is: 'in-flight' }
  /** The recording does not hold enough to tell. */
  | { readonly is: 'unknown' }
  /** Any request: rejected, because its term is below `currentTerm`. */
  | { readonly is: 'stale-term'; readonly currentTerm: Term }
  // RequestVote
  | { readonly is: 'granted' }
  | { readonly is: 'already-voted'; readonly votedFor: NodeId }
  /** The candidate's log is less up to date than the receiver's, which ends with this entry. */
  | { readonly is: 'log-behind'; readonly lastLogIndex: Index; readonly lastLogTerm: Term }
  /** The receiver heard from a leader recently, or is the leader. */
  | { readonly is: 'has-leader' }
  // AppendEntries
  /** The receiver's log ends at `lastLogIndex`, before `prevLogIndex`. */
  | { readonly is: 'no-entry'; readonly prevLogIndex: Index; readonly lastLogIndex: Index }
  /** The receiver's entry at `prevLogIndex` has `term`, which is not prevLogTerm. */
  | { readonly is: 'other-term'; readonly prevLogIndex: Index; readonly term: Term }
  | { readonly is: 'heartbeat' }
  /** The entries `from` to `to` were new. */
  | { readonly is: 'appended'; readonly from: Index; readonly to: Index }
  /** The receiver deleted its entries from index `from` on, and stored the leader's up to `to`. */
  | { readonly is: 'overwrote'; readonly from: Index; readonly to: Index }
  | { readonly is: 'had-entries' }
  // InstallSnapshot
  | { readonly is: 'snapshot-installed'; readonly lastIncludedIndex: Index }
  /** The receiver already has the snapshot's last entry. */
  | { readonly is: 'snapshot-not-needed' }
  /** The follower has `offset` bytes so far. For InstallSnapshotReply: the leader continues from there. */
  | { readonly is: 'snapshot-incomplete'; readonly offset: number }
  | ReplyReason
  // Other messages
  /** Propose or ReadIndex: the receiver answered with a refusal. */
  | { readonly is: 'refused' }
  /** TimeoutNow: the receiver started an election. */
  | { readonly is: 'campaigned' }
  /** The message arrived, and involves no decision of the paper. A Propose that the leader took is `appended`. */
  | { readonly is: 'received' }

/** What a reply made its leader or candidate do. */
export type ReplyReason =
  /** The reply has a later term. The receiver adopted it and is a follower now. */
  | { readonly is: 'stepped-down'; readonly term: Term }
  /** The reply belongs to an election or a leadership that is over, or a newer reply has overtaken it. */
  | { readonly is: 'outdated' }
  | { readonly is: 'vote-refused' }
  /** The candidate has `votes`, with its own, and that is not a majority yet. */
  | { readonly is: 'vote-counted'; readonly votes: number; readonly needed: number }
  /** The vote completed a majority: a candidate became leader, or after a pre-vote the election began. */
  | { readonly is: 'majority'; readonly votes: number }
  /** The leader now knows that the follower's log matches up to `matchIndex`. */
  | { readonly is: 'matched'; readonly matchIndex: Index }
  /** As `matched`, and the leader's commitIndex rose. */
  | { readonly is: 'committed'; readonly matchIndex: Index; readonly commitIndex: Index }
  /**
   * As `matched`, and a majority has the entry at `matchIndex`. It is not committed, because it is from the earlier
   * `term` (5.4.2).
   */
  | { readonly is: 'earlier-term'; readonly matchIndex: Index; readonly term: Term }
  /** The leader already knew `matchIndex`. The reply shows only that the follower is alive. */
  | { readonly is: 'confirmed'; readonly matchIndex: Index }
  /** After a rejection, the leader continues from `nextIndex`. */
  | { readonly is: 'stepped-back'; readonly nextIndex: Index }
  /** After a rejection, the leader did not step back: entries or a snapshot are already on their way. */
  | { readonly is: 'rejection-ignored' }
