/**
 * The three ways to start a node: `createEmptyNode`, `create` with an initial log, or `reopen` from its journal. They
 * are separate functions so that a caller cannot confuse them.
 */
import { encodeRecord } from '../wire/journal-record.ts'
import { beginStart, replay } from '../wire/journal-replay.ts'
import type { Damage, Replayed } from '../wire/journal-replay.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Disk, Journal, MachineId, NodeId, OpenError, Result, SaveError } from './ports.ts'

export interface OpenedNode {
  readonly saved: Replayed
  readonly journal: Journal
}

export interface NodeIdentity {
  readonly node: NodeId
  readonly machine: MachineId
  readonly cluster: ClusterId
  readonly nonce: string
  /** Creation time, by the wall clock. */
  readonly at: number
}

/** What a node has at its first start. */
export type InitialState = Pick<Replayed, 'term' | 'votedFor' | 'commitIndex' | 'entries'>

/** Creates a node with an empty log, to join an existing cluster as a learner. */
export function createEmptyNode(disk: Disk, identity: NodeIdentity): Promise<Result<OpenedNode, SaveError>> {
  return create(disk, identity, { term: 0, votedFor: null, commitIndex: 0, entries: [] })
}

/**
 * Reopens a stored node as a new incarnation. The caller must hold the node's lock. `knownIncarnation` is the newest
 * incarnation in the registry.
 */
export async function reopen(
  disk: Disk,
  node: NodeId,
  nonce: string,
  knownIncarnation: number,
  termsToSkip?: (saved: Replayed) => number,
): Promise<Result<OpenedNode, OpenError<Damage>>> {
  let saved: Replayed | null = null
  const opened = await disk.open(node, (records) => {
    const started = beginStart(nonce, knownIncarnation, termsToSkip)(records)
    if (started.ok) saved = started.value.state
    return started
  })
  if (!opened.ok) return opened
  return { ok: true, value: { saved: saved!, journal: opened.value.journal } }
}

/** Creates a node with an initial term and log, persisted in one record. */
export function create(
  disk: Disk,
  identity: NodeIdentity,
  initial: InitialState,
): Promise<Result<OpenedNode, SaveError>> {
  const { node, machine, cluster, nonce, at: createdAt } = identity
  return store(disk, node, [
    encodeRecord(1, { kind: 'birth', incarnation: 1, node, machine, cluster, nonce, createdAt, ...initial }),
  ])
}

export async function store(
  disk: Disk,
  node: NodeId,
  records: readonly Uint8Array[],
): Promise<Result<OpenedNode, SaveError>> {
  const created = await disk.create(node, ...records)
  if (!created.ok) return created
  const replayed = replay(records.map((bytes, k) => ({ number: 1 + k, bytes })))
  if (!replayed.ok) throw new Error(`the records of a new node cannot be replayed: ${JSON.stringify(replayed.error)}`)
  return { ok: true, value: { saved: replayed.value, journal: created.value } }
}
