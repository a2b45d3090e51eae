/** The state transitions of a tab's nodes, as one typed stream for observers. Raft does not depend on this. */
import type { Farewell, Message } from '../raft/messages.ts'
import { Log } from '../raft/log.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Input, Output } from '../raft/step.ts'
import { LIMITS } from '../limits.ts'
import type { Entry, Index, NodeId, SaveNumber } from '../raft/types.ts'
import { bytesToHex } from '../wire/hash.ts'

interface NodeRef {
  readonly node: NodeId
  readonly incarnation: number
}

export type Transition =
  /** The node started from its journal. */
  | (NodeRef & { readonly type: 'started'; readonly after: RaftNode })
  /** One step of the core. Messages that need no save have been sent. */
  | (NodeRef & {
      readonly type: 'stepped'
      readonly before: RaftNode
      /** The inputs as the core received them, after admission. */
      readonly inputs: readonly Input[]
      readonly output: Output
      readonly after: RaftNode
    })
  /** A save is durable, and the messages that waited for it were sent. The core learns of it in a later step. */
  | (NodeRef & { readonly type: 'saved'; readonly number: SaveNumber; readonly sent: readonly Message[] })
  /** This node sent the farewell for all nodes of its tab. `stopped` follows for each of them. */
  | { readonly type: 'left'; readonly node: NodeId; readonly said: readonly Farewell[] }
  | (NodeRef & { readonly type: 'stopped'; readonly why: 'left' | 'storage' | 'broken' | 'copied' | 'disagrees' })

/**
 * The JSON form of a value: bytes as hexadecimal text, a snapshot's bytes as their length, maps as pairs, sets as
 * arrays, a log as its last position, infinity as the largest number.
 */
export type Plain<T> = T extends Uint8Array
  ? string
  : T extends Log
    ? Pick<Log, 'lastIndex' | 'lastTerm'>
    : T extends ReadonlyMap<infer K, infer V>
      ? readonly (readonly [K, Plain<V>])[]
      : T extends ReadonlySet<infer V>
        ? readonly V[]
        : T extends object
          ? { readonly [K in keyof T]: Plain<T[K]> }
          : T

type WithLog<T extends { readonly after: RaftNode }> = Plain<Omit<T, 'before'>> & {
  /** The log after this step: the old log up to `from - 1`, then `entries`. */
  readonly log: { readonly from: Index; readonly entries: readonly Plain<Entry>[] }
}

/** A transition for other windows, files and tests. It has the new state of the node and the new part of its log. */
export type PlainTransition =
  | WithLog<Extract<Transition, { type: 'started' }>>
  | WithLog<Extract<Transition, { type: 'stepped' }>>
  | Plain<Extract<Transition, { type: 'saved' | 'left' | 'stopped' }>>

export function plainTransition(transition: Transition): PlainTransition {
  if (transition.type !== 'started' && transition.type !== 'stepped') return plain(transition)
  const { log } = transition.after
  const from = transition.type === 'started' ? log.base.index + 1 : log.divergence(transition.before.log)
  const logChange = { from, entries: plain(log.slice(from)) }
  if (transition.type === 'started') return { ...plain(transition), log: logChange }
  const { before: _, ...rest } = transition
  return { ...plain(rest), log: logChange }
}

/** The entries that this step added to the log. They may have replaced others. */
export function entriesAppended(transition: Transition): readonly Entry[] {
  if (transition.type !== 'stepped') return []
  const { log } = transition.after
  return log === transition.before.log ? [] : log.slice(log.divergence(transition.before.log))
}

// The result has the type that `Plain` computes: both handle the same kinds in the same order.
function plain<T>(value: T): Plain<T> {
  return plainOf(value) as Plain<T>
}

function plainOf(value: unknown): unknown {
  if (typeof value === 'number') return Math.max(-Number.MAX_VALUE, Math.min(Number.MAX_VALUE, value))
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Uint8Array && value.length > LIMITS.entryBytes) return `${value.length} bytes`
  if (value instanceof Uint8Array) return bytesToHex(value)
  if (value instanceof Log) return { lastIndex: value.lastIndex, lastTerm: value.lastTerm }
  if (value instanceof Map || value instanceof Set || Array.isArray(value)) {
    return Array.from(value as Iterable<unknown>, plainOf)
  }
  const result: Record<string, unknown> = {}
  for (const [key, field] of Object.entries(value)) result[key] = plainOf(field)
  return result
}
