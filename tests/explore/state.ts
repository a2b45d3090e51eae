/** A whole cluster as one immutable value, which the explorer visits. */
import type { Message } from '../../shared/raft/messages.ts'
import type { RaftNode, Settings } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Outgoing } from '../../shared/raft/step.ts'
import type { Configuration, Entry, Millis, NodeId, Term } from '../../shared/raft/types.ts'
import type { Journal } from './journal.ts'

/** One node: the running core, messages that it holds back, and its disk. */
export interface Place {
  readonly id: NodeId
  /** Null while it is down. */
  readonly core: RaftNode | null
  /** Messages that wait for a save. */
  readonly held: readonly Outgoing[]
  /** The save in flight. */
  readonly save: Save | null
  readonly disk: Journal
  /** The number of the newest record that this host has written or read. */
  readonly record: number
  /** The node's clock. Only the world's ticks move it. */
  readonly clock: Millis
  /** The text of this node in each naming of the world's symmetry. Computed when needed. */
  readonly keys: string[]
}

/** A message under way. Equal messages are the same object within one exploration. */
export interface Flying {
  readonly message: Message
  readonly keys: readonly string[]
}

/** A committed entry, and the term in which a node first knew that. */
export interface Agreed {
  readonly entry: Entry
  readonly since: Term
}

/** What an observer remembers who never crashes. Only what the laws need, because it is a part of the state. */
export interface Past {
  /** Bit t is set if term t had a leader. */
  readonly led: number
  /** From index 1. */
  readonly agreed: readonly Agreed[]
}

/** How often each of these may still happen. */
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
  /** How often a leader is told that nobody does anything. Whoever rests may be roused at any moment. */
  readonly rests: number
}

export const NOTHING: Bounds = {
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
  readonly flight: readonly Flying[]
  readonly past: Past
  readonly left: Bounds
}

export interface Model {
  readonly name: string
  readonly ids: readonly NodeId[]
  /** The configuration at index 1, which all nodes have stored and know to be committed. */
  readonly voters: readonly NodeId[]
  readonly learners?: readonly NodeId[]
  /** Nodes that are interchangeable. Not for worlds in which leaders leave, because they order their successors. */
  readonly alike?: readonly NodeId[]
  readonly bounds: Partial<Bounds>
  /** How far a tick moves the clock of one node. */
  readonly tickMs?: number
  /** Nobody campaigns beyond this term. */
  readonly termMax: Term
  readonly settings?: Partial<Settings>
  /** The search is cut off at this many states. A test checks that it reaches them. */
  readonly statesMax: number
  readonly statesMin: number
  /** The moves before the exploration begins, see `Story`. */
  readonly before?: readonly string[]
  /** Changes that a leader may make besides those of its autopilot. */
  readonly changes?: (leader: RaftNode, place: Place) => readonly Configuration[]
  /** A save in flight at a crash may land after the next start. Journals are then kept as records. */
  readonly lateWrites?: boolean
  /** Returns false for moves that cannot happen in this world. */
  readonly may?: (move: Move, state: State) => boolean
  /** The events that this world is about. Each must occur in some state. */
  readonly events: Readonly<Record<string, (state: State) => boolean>>
  /** Whether somebody must be able to commit from every state, with all nodes back. */
  readonly asksProgress?: boolean
  /** Whether it is a violation if a living majority waits for a node that is gone (U1 to U3). */
  readonly forbidsWaiting?: boolean
  /** Whether such states exist. */
  readonly knowsWaiting?: boolean
}

export type Move =
  | { readonly type: 'deliver'; readonly flying: Flying }
  | { readonly type: 'copy'; readonly flying: Flying }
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
  if (found?.entry.body.type !== 'configuration') throw new Error('the first entry is a configuration')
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
