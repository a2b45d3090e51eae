/** Types for cluster recordings: events in time order, and the frame that they yield at any moment. */
import type { Message } from '../raft/messages.ts'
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
}

/** What the user can do to a cluster in the visualizer. */
export type UserAction =
  | { readonly do: 'cut'; readonly some: readonly NodeId[]; readonly others: readonly NodeId[] }
  | { readonly do: 'mend' }
  | { readonly do: 'pause' | 'resume' | 'crash' | 'leave' | 'open'; readonly node: NodeId }
  | { readonly do: 'slow'; readonly node: NodeId; readonly by: Millis }
  | { readonly do: 'lose'; readonly share: number }
  | { readonly do: 'add'; readonly node: NodeId; readonly text: string }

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
  /** The arrival time, or null if the message was lost. */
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
  readonly crew: readonly Participant[]
  /** The frame before the first event. */
  readonly from: ClusterFrame
  readonly events: readonly Event[]
}
