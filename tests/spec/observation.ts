/** What can be observed of a server from outside. These are the checker's only inputs. */
import type { Configuration, Entries, Entry, Id, Message, Server } from './state.ts'

/** The last entry that a transferred or installed snapshot covers. */
export interface SnapshotEnd {
  readonly index: number
  readonly lastTerm: number
}

export type ObservedInput =
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'wake' }
  | { readonly type: 'proposal'; readonly commands: readonly string[] }
  | { readonly type: 'read'; readonly id: number }
  | { readonly type: 'saved'; readonly number: number }
  | { readonly type: 'applied'; readonly index: number }
  | { readonly type: 'snapshot'; readonly index: number }
  | ({ readonly type: 'lent' } & SnapshotEnd)
  | { readonly type: 'change'; readonly at: number; readonly entry: Pick<Entry, 'body' | 'configuration'> }
  | { readonly type: 'mark'; readonly body: string }
  | { readonly type: 'transfer'; readonly to: Id }
  | { readonly type: 'abstain' }
  | { readonly type: 'gone' }
  | { readonly type: 'suspended' }
  | { readonly type: 'rest' | 'rouse' }

export interface View {
  readonly currentTerm: number
  readonly votedFor: Id | null
  readonly role: Server['role']
  readonly leader: Id | null
  readonly commitIndex: number
  readonly configuration: Configuration
  readonly votes: readonly Id[]
  readonly matchIndex: readonly (readonly [Id, number])[]
  readonly nextIndex: readonly (readonly [Id, number])[]
  readonly handingTo: Id | null
  /** The last index that the server's snapshot covers, or 0 if it has none. */
  readonly snapshot: number
}

interface NodeIncarnation {
  readonly node: Id
  readonly incarnation: number
}

export interface Started extends NodeIncarnation {
  readonly type: 'started'
  readonly currentTerm: number
  readonly votedFor: Id | null
  /** The remaining log. Earlier entries are in a snapshot. */
  readonly log: Entries
  readonly compacted: number
  /** The index of the server's snapshot, whose entries an earlier incarnation applied. */
  readonly applied: number
  readonly commitIndex: number
  readonly asksFirst: boolean
}

/** One step: the inputs that were processed together, and the result. */
export interface Stepped extends NodeIncarnation {
  readonly type: 'stepped'
  readonly inputs: readonly ObservedInput[]
  readonly after: View
  /** The log after the step: the old log up to `from - 1`, then `entries`. */
  readonly log: { readonly from: number; readonly entries: Entries }
  readonly save: {
    readonly number: number
    readonly currentTerm: number
    readonly votedFor: Id | null
    readonly from: number
    readonly entries: Entries
    /** The index of the snapshot in this save. 0 without one. */
    readonly snapshot: number
  } | null
  /** Sent messages in order. `after` is the save that a message waits for, or null if it is sent immediately. */
  readonly sent: readonly { readonly message: Message; readonly after: number | null }[]
  /** The index of the snapshot from which the state machine started. Null if it did not. */
  readonly restored: number | null
  readonly applied: Entries
  /** Local reads that are confirmed and had not been answered before this step. */
  readonly confirmed: readonly { readonly id: number; readonly index: number }[]
  /** The confirmed reads that may be answered now. */
  readonly answered: readonly { readonly id: number; readonly index: number }[]
}

export type Observation =
  | Started
  | Stepped
  | (NodeIncarnation & { readonly type: 'saved'; readonly number: number; readonly sent: readonly Message[] })
  /** A tab with several nodes sends its farewell once, from one of them. */
  | { readonly type: 'left'; readonly node: Id; readonly said: readonly Extract<Message, { type: 'Farewell' }>[] }
  | (NodeIncarnation & { readonly type: 'stopped' })
