/** The state of a tab as one value: the stable result of `flotilla.status()`. */
import { bytesUnderWay } from '../raft/flow-control.ts'
import { configurationOf, leaderOf } from '../raft/node.ts'
import type { Progress, RaftNode } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { Index, Millis } from '../raft/types.ts'
import type { Host } from './host.ts'
import type { NodeId, TabId } from './ports.ts'

/** A member of the configuration in force, as the tab's main node sees it. */
export interface MemberStatus {
  readonly node: NodeId
  /** False for a learner. */
  readonly voter: boolean
  /** What the main node knows about it as leader. Null for the node itself, and while it does not lead. */
  readonly progress: ProgressStatus | null
}

export interface ProgressStatus {
  /**
   * `probe`: looking for the last entry that both logs share. `stream`: sending entries ahead of their acks. `snapshot`: sending a
   * snapshot, because the log no longer has the entries.
   */
  readonly state: 'probe' | 'stream' | 'snapshot'
  /** Its log matches the leader's up to here, and is durable. */
  readonly matchIndex: Index
  /** The next entry that it will be sent. */
  readonly nextIndex: Index
  /** AppendEntries with entries that are not acked yet. While probing, 1 if a probe is under way. */
  readonly inFlight: number
  /** About how many bytes of entries they have. */
  readonly bytesInFlight: number
  /** How many bytes may be under way. Adjusted by the time that acks take. */
  readonly windowBytes: number
  /** The smoothed time from sending to the answer. It may include a save of the member. Null before the first answer. */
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
  /** The index of the first entry in the log, or of the next one if the log is empty. Earlier entries are in the snapshot. */
  readonly firstIndex: Index
  /** The index of the last entry in the log, committed or not. `firstIndex - 1` if the log is empty. */
  readonly lastIndex: Index
  readonly commitIndex: Index
  readonly lastApplied: Index
  readonly hosted: readonly NodeId[]
  /** Tabs with a link that is up. */
  readonly peers: readonly { readonly tab: TabId; readonly nodes: readonly NodeId[] }[]
  /** True if this tab and the connected ones host a majority of the voters. */
  readonly majority: boolean
  readonly signaling: 'up' | 'down'
  /** The number of own commands that are not agreed yet. */
  readonly pending: number
  /** Bytes of frames to and from other tabs, for all nodes here, since the page opened. */
  readonly bytes: { readonly sent: number; readonly received: number }
  /** The mean over AppendEntries with entries to other tabs since the page opened. Null before the first. */
  readonly entriesPerMessage: number | null
  /** How often the term of the main node rose since the page opened. */
  readonly elections: number
  /**
   * How long the last change of leaders took: from the last message of the old one to the first of the next. Null before the first
   * change.
   */
  readonly electionMs: Millis | null
}

export function statusOf(host: Host): Status {
  const { main, hosted, routes, signaling, traffic, elections } = host
  const { tab, replica, proposals } = host.options
  const peers = routes.peers.map(({ tab: peer, hello }) => ({ tab: peer, nodes: hello.hosted.map(({ node }) => node) }))
  const inForce = main === null ? null : configurationOf(main)
  const role = main?.role.name ?? 'follower'
  return {
    tab,
    id: main?.id ?? null,
    role: role === 'pre-candidate' ? 'follower' : role,
    term: main?.currentTerm ?? 0,
    leader: main === null ? null : leaderOf(main),
    voters: inForce?.voters.map(({ node }) => node) ?? [],
    learners: inForce?.learners.map(({ node }) => node) ?? [],
    members: main === null ? [] : membersOf(main),
    snapshotIndex: main?.snapshot?.index ?? 0,
    firstIndex: (main?.log.base.index ?? 0) + 1,
    lastIndex: main?.log.lastIndex ?? 0,
    commitIndex: main?.commitIndex ?? 0,
    lastApplied: replica.lastApplied,
    hosted: hosted.map(({ id }) => id),
    peers,
    majority: inForce !== null && isQuorum(inForce, (voter) => hosted.some(({ id }) => id === voter) || routes.tabOf(voter) !== null),
    signaling,
    pending: proposals.count,
    bytes: traffic.bytes,
    entriesPerMessage: traffic.entriesPerMessage,
    elections: elections.count,
    electionMs: elections.lastMs,
  }
}

function membersOf(main: RaftNode): readonly MemberStatus[] {
  const { voters, learners } = configurationOf(main)
  const statusOfMember = (node: NodeId, voter: boolean): MemberStatus => {
    const known = main.role.name === 'leader' ? main.role.progress.get(node) : undefined
    return { node, voter, progress: known === undefined ? null : progressOf(known) }
  }
  return [...voters.map(({ node }) => statusOfMember(node, true)), ...learners.map(({ node }) => statusOfMember(node, false))]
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
