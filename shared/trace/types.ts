/** A recording of a cluster: events in the order of time, and the picture that they give at any moment. */
import type { Message } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Body, Index, Millis, NodeId, Term } from '../raft/types.ts'

/** One log entry as it is drawn. */
export interface Cell {
  readonly term: Term
  readonly kind: Body['type']
  /** The command's session and number. Null if nobody typed it. */
  readonly edit: string | null
  /** The command in a word or two. Empty if nobody typed it. */
  readonly text: string
}

/** What is drawn of a node. */
export interface NodeView {
  readonly role: RaftNode['role']['name']
  readonly term: Term
  readonly votedFor: NodeId | null
  readonly leader: NodeId | null
  /** The nodes that voted for this candidate. */
  readonly votes: readonly NodeId[]
  /** When it will campaign, by the recording's clock. Null for a leader. */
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
  /** Tells it from other messages of the same type, sender, receiver and term. */
  readonly key: string
  readonly entries: number
  /** For an answer: whether it is positive. */
  readonly yes: boolean | null
}

/** What a person does to a cluster. */
export type UserAction =
  | { readonly do: 'cut'; readonly some: readonly NodeId[]; readonly others: readonly NodeId[] }
  | { readonly do: 'mend' }
  | { readonly do: 'pause' | 'resume' | 'crash' | 'leave' | 'open'; readonly node: NodeId }
  | { readonly do: 'slow'; readonly node: NodeId; readonly by: Millis }
  | { readonly do: 'lose'; readonly share: number }
  | { readonly do: 'add'; readonly node: NodeId; readonly text: string }

export type Event = { readonly at: Millis } & (
  | {
      /** A turn of a node. `now` has only what changed. Its log has the entries from `first` on. */
      readonly is: 'turn'
      readonly node: NodeId
      readonly heard: readonly MessageSummary[]
      readonly said: readonly MessageSummary[]
      readonly now: Partial<NodeView>
    }
  | { readonly is: 'asked'; readonly node: NodeId; readonly edit: string; readonly text: string }
  | { readonly is: 'gone'; readonly node: NodeId }
  | { readonly is: 'deed'; readonly deed: UserAction }
)

export type TurnEvent = Extract<Event, { is: 'turn' }>

export interface Participant {
  readonly node: NodeId
  /** The person's id, from which the flag is drawn. */
  readonly person: string
  readonly name: string
}

export interface DrawnNode extends NodeView {
  readonly id: NodeId
  /** When the election timer was last started. */
  readonly timerSince: Millis
  readonly state: 'up' | 'paused' | 'gone'
}

export interface Flight extends MessageSummary {
  readonly left: Millis
  /** Null if it was lost. */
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
  /** The deeds that are still in effect. */
  readonly faults: readonly UserAction[]
}

export interface Recording {
  readonly version: 1
  readonly crew: readonly Participant[]
  /** The picture before the first event. */
  readonly from: ClusterFrame
  readonly events: readonly Event[]
}
