/** The model checker's types: a whole cluster as one immutable state, its moves, and the model that bounds them. */
import type { Message } from '../../shared/raft/messages.ts'
import type { RaftNode, Settings } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Outgoing } from '../../shared/raft/step.ts'
import type { Configuration, Entry, Millis, NodeId, Term } from '../../shared/raft/types.ts'
import type { Journal } from './journal.ts'

/** One node: the running core, messages that it holds back, and its disk. */
export interface Place {
  readonly id: NodeId
  /** Null while the node is down. */
  readonly core: RaftNode | null
  /** Messages that wait for a save. */
  readonly held: readonly Outgoing[]
  /** The save in flight. */
  readonly save: Save | null
  readonly disk: Journal
  /** The number of the newest record that this host has written or read. */
  readonly record: number
  /** The node's clock. Only `tick` moves advance it. */
  readonly clock: Millis
  /** This node's state key under each permutation of interchangeable nodes. Computed lazily. */
  readonly keys: string[]
}

/** A message in flight. Equal messages are the same object within one search. */
export interface InFlightMessage {
  readonly message: Message
  readonly keys: readonly string[]
}

/** A committed entry, and the term in which a node first knew it to be committed. */
export interface Agreed {
  readonly entry: Entry
  readonly since: Term
}

/** History variables, which survive crashes. They are part of the state, so they hold only what the invariants need. */
export interface StateHistory {
  /** Bit t is set if term t had a leader. */
  readonly led: number
  /** The committed log, from index 1. */
  readonly agreed: readonly Agreed[]
}

/** How many more times each kind of move may happen. */
export interface Bounds {
  readonly timeouts: number
  readonly heartbeats: number
  readonly proposals: number
  readonly crashes: number
  readonly leaves: number
  readonly changes: number
  readonly ticks: number
  /** How many messages may be delivered twice. Loss needs no limit: a message that is never delivered was lost. */
  readonly copies: number
  readonly transfers: number
  readonly hints: number
  /** How many times a node may be told to go idle. An idle node may be woken at any moment, without a bound. */
  readonly rests: number
}

export const ZERO_BOUNDS: Bounds = {
  timeouts: 0,
  heartbeats: 0,
  proposals: 0,
  crashes: 0,
  leaves: 0,
  changes: 0,
  ticks: 0,
  copies: 0,
  transfers: 0,
  hints: 0,
  rests: 0,
}

export interface State {
  readonly places: readonly Place[]
  readonly flight: readonly InFlightMessage[]
  readonly past: StateHistory
  readonly left: Bounds
}

export interface Model {
  readonly name: string
  readonly ids: readonly NodeId[]
  /** The configuration at index 1, which all nodes have stored and know to be committed. */
  readonly voters: readonly NodeId[]
  readonly learners?: readonly NodeId[]
  /** Interchangeable nodes, for symmetry reduction. Not valid if leaders leave, because they rank their successors. */
  readonly alike?: readonly NodeId[]
  readonly bounds: Partial<Bounds>
  /** How far a tick advances one node's clock. */
  readonly tickMs?: number
  /** No node campaigns beyond this term. */
  readonly termMax: Term
  readonly settings?: Partial<Settings>
  /** The search stops at `statesMax` states. A test checks that it visits at least `statesMin`. */
  readonly statesMax: number
  readonly statesMin: number
  /** A script of moves to play before the search begins (see initial-state.ts). */
  readonly before?: readonly string[]
  /** The configuration changes that a leader may make. */
  readonly changes?: (leader: RaftNode, place: Place) => readonly Configuration[]
  /** A save in flight at a crash may land after the next start. Journals are then kept as records. */
  readonly lateWrites?: boolean
  /** Returns false for moves that this model excludes. */
  readonly may?: (move: Move, state: State) => boolean
  /** Coverage conditions: each must hold in some visited state. */
  readonly events: Readonly<Record<string, (state: State) => boolean>>
  /** Whether to check that the cluster can commit from every state, once all nodes are back. */
  readonly asksProgress?: boolean
  /** Whether it is a violation if a running majority waits for a node that is gone (U1 to U3). */
  readonly forbidsWaiting?: boolean
  /** Whether the model is expected to have states in which a running majority waits for a node that is gone. */
  readonly knowsWaiting?: boolean
}

export type Move =
  | { readonly type: 'deliver'; readonly flying: InFlightMessage }
  | { readonly type: 'copy'; readonly flying: InFlightMessage }
  | {
      readonly type:
        | 'timeout'
        | 'heartbeat'
        | 'silence'
        | 'saved'
        | 'crash'
        | 'late'
        | 'restart'
        | 'land'
        | 'propose'
        | 'leave'
        | 'tick'
        | 'hint'
        | 'rest'
        | 'rouse'
      readonly at: number
    }
  | { readonly type: 'change'; readonly at: number; readonly configuration: Configuration }
  | { readonly type: 'transfer'; readonly at: number; readonly to: NodeId }

export const committedConfiguration = ({ past }: State): Configuration => {
  const found = past.agreed.findLast(({ entry }) => entry.body.type === 'configuration')
  if (found?.entry.body.type !== 'configuration') throw new Error('the committed log has no configuration')
  return found.entry.body.configuration
}

const SPENT: Partial<Record<Move['type'], keyof Bounds>> = {
  timeout: 'timeouts',
  heartbeat: 'heartbeats',
  silence: 'heartbeats',
  propose: 'proposals',
  crash: 'crashes',
  late: 'crashes',
  leave: 'leaves',
  change: 'changes',
  tick: 'ticks',
  copy: 'copies',
  transfer: 'transfers',
  hint: 'hints',
  rest: 'rests',
}

export function spend(left: Bounds, { type }: Move): Bounds {
  const bound = SPENT[type]
  return bound === undefined ? left : { ...left, [bound]: left[bound] - 1 }
}
