/** The state of a tab as one value: the stable result of `flotilla.status()`. */
import { bytesUnderWay } from '../raft/flow-control.ts'
import { configurationOf, leaderOf } from '../raft/node.ts'
import type { Progress, RaftNode } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { Index, Millis } from '../raft/types.ts'
import type { Host } from './host.ts'
import type { NodeId, TabId } from './ports.ts'

/** A member of the current configuration, as the tab's main node sees it. */
export interface MemberStatus {
  readonly node: NodeId
  /** False for a learner. */
  readonly voter: boolean
  /**
   * The leader's replication progress for this member. Null for the main node itself, and while it is not the leader.
   */
  readonly progress: ProgressStatus | null
}

export interface ProgressStatus {
  /**
   * `probe`: looking for the last entry that both logs share. `stream`: sending entries ahead of their acks.
   * `snapshot`: sending a snapshot, because the log no longer has the entries.
   */
  readonly state: 'probe' | 'stream' | 'snapshot'
  /** The member's log matches the leader's and is durable up to this index. */
  readonly matchIndex: Index
  /** The index of the next entry to send to the member. */
  readonly nextIndex: Index
  /** Unacknowledged AppendEntries with entries. While probing, 1 if a probe is in flight. */
  readonly inFlight: number
  /** Approximate size of the entries in flight. */
  readonly bytesInFlight: number
  /** How many bytes may be in flight. Adapts to the latency of acks. */
  readonly windowBytes: number
  /** Smoothed round-trip time, which may include the member's disk write. Null before the first reply. */
  readonly roundTripMs: Millis | null
}

export interface Status {
  readonly tab: TabId
  /** The tab's main node. Null if it has none. */
  readonly id: NodeId | null
  /** A pre-candidate counts as a follower, because it has not started a new term. */
  readonly role: 'follower' | 'candidate' | 'leader'
  readonly term: number
  readonly leader: NodeId | null
  readonly voters: readonly NodeId[]
  readonly learners: readonly NodeId[]
  /** The voters, then the learners. */
  readonly members: readonly MemberStatus[]
  /** The newest snapshot covers the log up to this index. 0 without one. */
  readonly snapshotIndex: Index
  /**
   * The index of the first entry in the log, or of the next one if the log is empty. Earlier entries are in the
   * snapshot.
   */
  readonly firstIndex: Index
  /** The index of the last entry in the log, committed or not. `firstIndex - 1` if the log is empty. */
  readonly lastIndex: Index
  readonly commitIndex: Index
  readonly lastApplied: Index
  readonly hosted: readonly NodeId[]
  /** The connected tabs. */
  readonly peers: readonly { readonly tab: TabId; readonly nodes: readonly NodeId[] }[]
  /** True if this tab and the connected ones host a majority of the voters. */
  readonly majority: boolean
  readonly signaling: 'up' | 'down'
  /** The number of own commands that are not agreed yet. */
  readonly pending: number
  /** Bytes of frames to and from other tabs, for all nodes here, since the page opened. */
  readonly bytes: { readonly sent: number; readonly received: number }
  /**
   * Mean number of entries per non-empty AppendEntries sent to other tabs since the page opened. Null before the first.
   */
  readonly entriesPerMessage: number | null
  /** How often the term of the main node rose since the page opened. */
  readonly elections: number
  /**
   * The last failover time: from the old leader's last message to the new leader's first. Null before the first
   * failover.
   */
  readonly electionMs: Millis | null
}

export function statusOf(host: Host): Status {
  const { main, hosted, routes, signaling, frames, elections } = host
  const { tab, replica, proposals } = host.options
  const peers = routes.peers.map(({ tab: peer, hello }) => ({ tab: peer, nodes: hello.hosted.map(({ node }) => node) }))
  const configuration = main === null ? null : configurationOf(main)
  const role = main?.role.name ?? 'follower'
  return {
    tab,
    id: main?.id ?? null,
    role: role === 'pre-candidate' ? 'follower' : role,
    term: main?.currentTerm ?? 0,
    leader: main === null ? null : leaderOf(main),
    voters: configuration?.voters.map(({ node }) => node) ?? [],
    learners: configuration?.learners.map(({ node }) => node) ?? [],
    members: main === null ? [] : membersOf(main),
    snapshotIndex: main?.snapshot?.index ?? 0,
    firstIndex: (main?.log.base.index ?? 0) + 1,
    lastIndex: main?.log.lastIndex ?? 0,
    commitIndex: main?.commitIndex ?? 0,
    lastApplied: replica.lastApplied,
    hosted: hosted.map(({ id }) => id),
    peers,
    majority:
      configuration !== null &&
      isQuorum(configuration, (voter) => hosted.some(({ id }) => id === voter) || routes.tabOf(voter) !== null),
    signaling,
    pending: proposals.count,
    bytes: frames.bytes,
    entriesPerMessage: frames.entriesPerMessage,
    elections: elections?.count ?? 0,
    electionMs: elections?.lastMs ?? null,
  }
}

function membersOf(main: RaftNode): readonly MemberStatus[] {
  const { voters, learners } = configurationOf(main)
  const statusOfMember = (node: NodeId, voter: boolean): MemberStatus => {
    const progress = main.role.name === 'leader' ? main.role.progress.get(node) : undefined
    return { node, voter, progress: progress === undefined ? null : progressOf(progress) }
  }
  return [
    ...voters.map(({ node }) => statusOfMember(node, true)),
    ...learners.map(({ node }) => statusOfMember(node, false)),
  ]
}

function progressOf({ state, sending, matchIndex, nextIndex, flow, measured }: Progress): ProgressStatus {
  return {
    state: sending === null ? state : 'snapshot',
    matchIndex,
    nextIndex,
    inFlight: flow.underWay.length,
    bytesInFlight: bytesUnderWay(flow),
    windowBytes: flow.window,
    roundTripMs: measured?.roundTrip ?? null,
  }
}
