/**
 * Creates nodes: the first node of a cluster, or one that joins. Each is persisted and added to the registry before it
 * runs.
 */
import { createEmptyNode, store } from '../host/node-start.ts'
import type { OpenedNode, NodeIdentity } from '../host/node-start.ts'
import type { Disk, MachineId, NodeId, Result, SaveError } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { hashOf } from '../raft/hash.ts'
import { BEGINNING } from '../raft/log.ts'
import type { Entry, Member } from '../raft/types.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { rewrite } from '../wire/journal-rewrite.ts'
import type { CommittedLog } from '../wire/log-transfer.ts'
import { nodeLock, type HeldLocks } from './held-locks.ts'
import type { SupervisorOptions } from './options.ts'

/**
 * Stores the only voter of a new cluster, seeded with `replica`: that of a new room, or of a list that has lost its
 * majority. The node is durable before any peer learns of it. The old cluster is not changed; its members merge their
 * logs later. Returns null if the replica has stopped or applied nothing. `tail`: the last applied entries, whose
 * commands stay in the log.
 */
export async function createSeededNode(
  disk: Disk,
  identity: NodeIdentity,
  replica: HostedReplica<unknown>,
  tail: readonly Entry[] = [],
): Promise<Result<OpenedNode, SaveError> | null> {
  const bytes = replica.snapshot()
  if (bytes === null || replica.lastApplied === 0) return null
  const { node, machine, at: createdAt } = identity
  const firstVoter: Member = { node, machine, levels: replica.offeredLevels, votes: true }
  const last = { index: replica.lastApplied, term: 1, time: Math.floor(replica.time) }
  const configuration = { index: last.index, configuration: { voters: [firstVoter], learners: [] } }
  const levelEntry: Entry = {
    ...last,
    index: last.index + 1,
    body: { type: 'level', level: replica.offeredLevels.max },
  }
  const coveredEntries = tail.map(({ index, body }): Entry => ({
    ...last,
    index,
    body: body.type === 'command' ? body : { type: 'noop' },
  }))
  const base = { ...last, index: last.index - coveredEntries.length }
  const compaction = { snapshot: { ...last, configuration, bytes, hash: hashOf(bytes) }, base }
  const initial = {
    term: 1,
    votedFor: node,
    commitIndex: levelEntry.index,
    compaction,
    entries: [...coveredEntries, levelEntry],
  }
  return store(disk, node, rewrite({ ...identity, createdAt, incarnation: 1, ...initial }, 1))
}

type Browser = Pick<SupervisorOptions, 'clock' | 'disk' | 'locks' | 'randomId' | 'registry' | 'room'>

/**
 * Generates ids for a cluster's first node, stores it through `create`, and adds it to the registry. Null if `create`
 * stored nothing, and for guests. `epoch`: see `NodeRecord`; absent for the first cluster.
 */
export async function storeFirstNode(
  { clock, locks, randomId, registry, room }: Browser,
  { cluster, epoch }: { readonly cluster: ClusterId; readonly epoch?: number },
  create: (identity: NodeIdentity) => Promise<Result<OpenedNode, SaveError> | null>,
): Promise<Result<NodeId, SaveError> | null> {
  const [node, machine] = [randomId(), await registry.machine()]
  const lock = await locks?.take(nodeLock(node), 0)
  if (!lock) return null
  try {
    const initial = await create({ node, machine, cluster, nonce: randomId(), at: Math.round(clock.wall()) })
    if (initial?.ok !== true) return initial
    initial.value.journal.close()
    const { commitIndex: lastIndex } = initial.value.saved
    const clusterFields = epoch === undefined ? {} : { cluster, epoch }
    await registry.putNode({ node, room, lastTerm: 1, lastIndex, incarnation: 1, retired: false, ...clusterFields })
    return { ok: true, value: node }
  } finally {
    lock.release()
  }
}

/**
 * Creates and registers a node that will join an existing cluster. `log`: what a peer has committed, or null to start
 * empty (I10).
 */
export async function createJoiningNode(
  options: SupervisorOptions,
  held: HeldLocks,
  machine: MachineId,
  cluster: ClusterId,
  log: CommittedLog | null,
): Promise<Result<OpenedNode, SaveError>> {
  const { disk, locks, registry, room, randomId, clock, epoch } = options
  const node = randomId()
  if (locks !== null && !(await held.take(nodeLock(node), 0))) throw new Error('could not take the lock of a new node')
  const identity = { node, machine, cluster, nonce: randomId(), at: clock.wall() }
  const created = await (log === null ? createEmptyNode(disk, identity) : createNodeFrom(disk, identity, log))
  if (!created.ok) return created
  const clusterFields = epoch === undefined ? {} : { cluster, epoch }
  const { term: lastTerm, commitIndex: lastIndex } = created.value.saved
  if (locks !== null) {
    await registry.putNode({ node, room, lastTerm, lastIndex, incarnation: 1, retired: false, ...clusterFields })
  }
  return created
}

function createNodeFrom(
  disk: Disk,
  identity: NodeIdentity,
  { snapshot, entries }: CommittedLog,
): Promise<Result<OpenedNode, SaveError>> {
  const { index: commitIndex, term } = entries.at(-1) ?? snapshot ?? BEGINNING
  const compaction = snapshot && { snapshot, base: snapshot }
  const initial = { term, votedFor: null, commitIndex, compaction, entries }
  return store(disk, identity.node, rewrite({ ...identity, createdAt: identity.at, incarnation: 1, ...initial }, 1))
}
