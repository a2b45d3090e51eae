/** Types for cluster recordings: events in time order, and the frame that they yield at any moment. */
import type { Message, RefusalReason } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Body, Index, Millis, NodeId, Term } from '../raft/types.ts'

/** One log entry as it is drawn. */
export interface Cell {
  readonly term: Term
  readonly kind: Body['type']
  /** The command's session and sequence number. Null if the entry is not a command. */
  readonly edit: string | null
  /** A short label for the command. Empty if the entry is not a command. */
  readonly text: string
}

/** The visualizer's view of a node. */
export interface NodeView {
  readonly role: RaftNode['role']['name']
  readonly term: Term
  readonly votedFor: NodeId | null
  readonly leader: NodeId | null
  /** The nodes that voted for this candidate. */
  readonly votes: readonly NodeId[]
  /** The election deadline, by the recording's clock. Null for a leader. */
  readonly deadline: Millis | null
  /** The newest entries. `first` is the index of the first of them. */
  readonly log: { readonly first: Index; readonly cells: readonly Cell[] }
  readonly commitIndex: Index
  readonly voters: readonly NodeId[]
  /** Only practice records this field and the next two. Tabs do not send them to each other. */
  readonly lastApplied?: Index
  /** The last index that the node's snapshot covers; 0 without a snapshot. */
  readonly snapshotIndex?: Index
  /** What a leader knows about each other member. Empty for other roles. */
  readonly progress?: readonly FollowerProgress[]
}

export interface FollowerProgress {
  readonly node: NodeId
  readonly nextIndex: Index
  readonly matchIndex: Index
}

/** A log entry in a message. */
export interface SentEntry extends Cell {
  readonly index: Index
}

/**
 * The fields of a message, under the paper's names (Figures 2 and 13) where it has one. Each type of message has only
 * its own.
 */
export interface MessageFields {
  readonly term: Term
  readonly candidateId?: NodeId
  readonly lastLogIndex?: Index
  readonly lastLogTerm?: Term
  /** Present only in a pre-vote and its reply. */
  readonly preVote?: true
  readonly voteGranted?: boolean
  readonly leaderId?: NodeId
  readonly prevLogIndex?: Index
  readonly prevLogTerm?: Term
  readonly entries?: readonly SentEntry[]
  readonly leaderCommit?: Index
  readonly success?: boolean
  /** In a successful reply: how far the follower's log matches. */
  readonly matchIndex?: Index
  /** In a rejection: the follower's newest entry that could still match the leader's log. */
  readonly hintIndex?: Index
  readonly hintTerm?: Term
  readonly lastIncludedIndex?: Index
  readonly lastIncludedTerm?: Term
  /** In bytes: where the chunk begins, or in a reply how much of the snapshot the follower has. */
  readonly offset?: number
  /** The size of the chunk in bytes. An empty chunk asks how much the follower has. */
  readonly data?: number
  readonly done?: boolean
  /** Propose: a label for each command. */
  readonly commands?: readonly { readonly text: string }[]
  /** ProposeRefused. */
  readonly reason?: RefusalReason
  /** ReadIndexReply, unless it is a refusal. */
  readonly readIndex?: Index
  /** Farewell of a leader: the nodes that should campaign, in order. */
  readonly successors?: readonly NodeId[]
}

/** A message, described in the same way by the sender and by the receiver. */
export interface MessageSummary {
  readonly type: Message['type']
  readonly from: NodeId
  readonly to: NodeId
  readonly term: Term
  /** Distinguishes messages with the same type, sender, receiver and term. */
  readonly key: string
  readonly entries: number
  /** For a reply: whether it is positive. */
  readonly yes: boolean | null
  /** Only practice records the fields. Tabs do not send them to each other. */
  readonly fields?: MessageFields
}

/** What the user can do to a cluster in the visualizer. `isScripted`: a practice scenario did it instead. */
export type UserAction = { readonly isScripted?: true } & (
  | { readonly do: 'cut'; readonly some: readonly NodeId[]; readonly others: readonly NodeId[] }
  | { readonly do: 'mend' }
  | { readonly do: 'pause' | 'resume' | 'crash' | 'leave' | 'open'; readonly node: NodeId }
  | { readonly do: 'slow'; readonly node: NodeId; readonly by: Millis }
  | { readonly do: 'lose'; readonly share: number }
  | { readonly do: 'add'; readonly node: NodeId; readonly text: string }
)

export type Event = { readonly at: Millis } & (
  | {
      /** One step of a node. `now` holds only the fields that changed; its log holds the entries from `first` on. */
      readonly is: 'turn'
      readonly node: NodeId
      readonly heard: readonly MessageSummary[]
      readonly said: readonly MessageSummary[]
      readonly now: Partial<NodeView>
    }
  | { readonly is: 'asked'; readonly node: NodeId; readonly edit: string; readonly text: string }
  | { readonly is: 'gone'; readonly node: NodeId }
  /** The recording tab has not met the node, so it cannot tell what the node does, or whether it runs. */
  | { readonly is: 'unknown'; readonly node: NodeId }
  | { readonly is: 'deed'; readonly deed: UserAction }
)

export type StepEvent = Extract<Event, { is: 'turn' }>

export interface Participant {
  readonly node: NodeId
  /** The user's id, from which their flag is drawn. */
  readonly person: string
  readonly name: string
}

export interface DrawnNode extends NodeView {
  readonly id: NodeId
  /** When the election timer was last started. */
  readonly timerSince: Millis
  readonly state: 'up' | 'paused' | 'gone' | 'unknown'
}

export interface Flight extends MessageSummary {
  readonly left: Millis
  /** The arrival time, or null if none is recorded. That alone does not mean that the message was lost (V8). */
  readonly arrives: Millis | null
}

export interface Edit {
  readonly id: string
  readonly text: string
  readonly askedOf: NodeId
  /** The node where it was submitted knows that it is committed. */
  readonly agreed: boolean
}

/** Everything that is drawn for one moment. */
export interface ClusterFrame {
  readonly at: Millis
  readonly nodes: readonly DrawnNode[]
  readonly flights: readonly Flight[]
  readonly edits: readonly Edit[]
  /** The user actions that are still in effect. */
  readonly faults: readonly UserAction[]
}

export interface Recording {
  readonly version: 1
  /** The participants. Recording files store this name. */
  readonly crew: readonly Participant[]
  /** The frame before the first event. */
  readonly from: ClusterFrame
  readonly events: readonly Event[]
}
