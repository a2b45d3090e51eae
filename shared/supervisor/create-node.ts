/** Creates nodes: the first one of a cluster, and one that joins. Each is durable and noted in this browser before it does anything. */
import { mint, store } from '../host/node-start.ts'
import type { OpenedNode, NodeIdentity } from '../host/node-start.ts'
import type { Disk, MachineId, NodeId, Result, SaveError } from '../host/ports.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { hashOf } from '../raft/hash.ts'
import type { Entry, Member } from '../raft/types.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { rewrite } from '../wire/journal-rewrite.ts'
import { nodeLock, type HeldLocks } from './held-locks.ts'
import type { SupervisorOptions } from './options.ts'

/**
 * Stores a node that begins with a state: that of a new room, or of a list that can no longer agree on anything. It is the only voter, and
 * durable before anybody learns of it. An old cluster does not change: what others still have of it is added later. Null if the state
 * machine has stopped or applied nothing. `tail`: the last entries that the state has applied. Their commands stay in the log.
 */
export async function beginWith(
  disk: Disk,
  minting: NodeIdentity,
  state: HostedReplica<unknown>,
  tail: readonly Entry[] = [],
): Promise<Result<OpenedNode, SaveError> | null> {
  const bytes = state.snapshot()
  if (bytes === null || state.lastApplied === 0) return null
  const { node, machine, at: createdAt } = minting
  const founder: Member = { node, machine, levels: state.levels, votes: true }
  const last = { index: state.lastApplied, term: 1, time: Math.floor(state.time) }
  const configuration = { index: last.index, configuration: { voters: [founder], learners: [] } }
  const highest = Math.min(state.levels.max, Math.max(state.level, state.onDemand?.eagerLevel ?? Infinity))
  const level: Entry = { ...last, index: last.index + 1, body: { type: 'level', level: highest } }
  const covered = tail.map(({ index, body }): Entry => ({ ...last, index, body: body.type === 'command' ? body : { type: 'noop' } }))
  const base = { ...last, index: last.index - covered.length }
  const compaction = { snapshot: { ...last, configuration, bytes, hash: hashOf(bytes) }, base }
  const born = { term: 1, votedFor: node, commitIndex: level.index, compaction, entries: [...covered, level] }
  return store(disk, node, rewrite({ ...minting, createdAt, incarnation: 1, ...born }, 1))
}

type Browser = Pick<SupervisorOptions, 'clock' | 'disk' | 'locks' | 'randomId' | 'registry' | 'room'>

/**
 * Gives the node its ids, lets `create` store it, and notes it in this browser. Null if `create` stored nothing, and for guests, who cannot.
 * `epoch`: see `NodeRecord`. Missing for the first cluster.
 */
export async function storeFounder(
  { clock, locks, randomId, registry, room }: Browser,
  { cluster, epoch }: { readonly cluster: ClusterId; readonly epoch?: number },
  create: (minting: NodeIdentity) => Promise<Result<OpenedNode, SaveError> | null>,
): Promise<Result<NodeId, SaveError> | null> {
  const [node, machine] = [randomId(), await registry.machine()]
  const lock = await locks?.take(nodeLock(node), 0)
  if (!lock) return null
  try {
    const born = await create({ node, machine, cluster, nonce: randomId(), at: Math.round(clock.wall()) })
    if (born?.ok !== true) return born
    born.value.journal.close()
    const { commitIndex: lastIndex } = born.value.saved
    const place = epoch === undefined ? {} : { cluster, epoch }
    await registry.putNode({ node, room, lastTerm: 1, lastIndex, incarnation: 1, retired: false, ...place })
    return { ok: true, value: node }
  } finally {
    lock.release()
  }
}

/** A node that joins an existing cluster. */
export async function mintMember(
  options: SupervisorOptions,
  held: HeldLocks,
  machine: MachineId,
  cluster: ClusterId,
): Promise<Result<OpenedNode, SaveError>> {
  const { disk, locks, registry, room, randomId, clock, epoch } = options
  const node = randomId()
  if (locks !== null && !(await held.take(nodeLock(node), 0))) throw new Error('no lock for a node that is new')
  const minted = await mint(disk, { node, machine, cluster, nonce: randomId(), at: clock.wall() })
  if (!minted.ok) return minted
  const place = epoch === undefined ? {} : { cluster, epoch }
  if (locks !== null) await registry.putNode({ node, room, lastTerm: 0, lastIndex: 0, incarnation: 1, retired: false, ...place })
  return minted
}
