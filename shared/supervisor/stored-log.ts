/** Reads the log of a hosted or stored node, and replays it into a replica. */
import type { Disk, NodeId, Result } from '../host/ports.ts'
import { BEGINNING } from '../raft/log.ts'
import { configurationsIn } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { NO_CONFIGURATION } from '../raft/quorum.ts'
import type { Configuration, Entry, Snapshot } from '../raft/types.ts'
import { replay } from '../wire/journal-replay.ts'
import type { Damage, Replayed } from '../wire/journal-replay.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'

/** The log of a node: a snapshot, and entries that may begin before the snapshot's end. */
export interface StoredLog {
  readonly snapshot: Pick<Snapshot, 'bytes'> | null
  readonly entries: readonly Entry[]
}

export function logOf({ snapshot, log }: RaftNode): StoredLog {
  return { snapshot, entries: log.slice(log.base.index + 1) }
}

/** Reads a journal without writing to it, by returning an error from `begin`. */
export async function readJournal(
  disk: Disk,
  node: NodeId,
): Promise<Result<Replayed, Damage | 'missing' | 'unanswered'>> {
  const result = await disk.open(node, (records): Result<never, Result<Replayed, Damage>> => ({
    ok: false,
    error: replay(records),
  }))
  if (result.ok || result.error.type !== 'refused') {
    return { ok: false, error: !result.ok && result.error.type === 'missing' ? 'missing' : 'unanswered' }
  }
  return result.error.error
}

export function storedLog({ compaction, entries }: Replayed): StoredLog {
  return { snapshot: compaction?.snapshot ?? null, entries }
}

export function lastOf({ entries, compaction }: Replayed): { readonly lastTerm: number; readonly lastIndex: number } {
  const { index: lastIndex, term: lastTerm } = entries.at(-1) ?? compaction?.base ?? BEGINNING
  return { lastTerm, lastIndex }
}

/** The newest configuration that a stored log has. */
export function configurationIn({ entries, compaction }: Replayed): Configuration {
  return configurationsIn(entries, compaction?.snapshot).at(-1)?.configuration ?? NO_CONFIGURATION
}

/** The part of a stored log that is known to be committed, and so can be shown as agreed. */
export function agreedLog(replayed: Replayed): StoredLog {
  const { snapshot, entries } = storedLog(replayed)
  return { snapshot, entries: entries.filter(({ index }) => index <= replayed.commitIndex) }
}

/**
 * Applies the whole log to `replica`, which must be fresh. That includes entries not known to be committed, because
 * other tabs may have seen them agreed. Null if this build cannot apply the log, because a newer build wrote it.
 */
export function replayLog<M extends HostedReplica<unknown>>(replica: M, { snapshot, entries }: StoredLog): M | null {
  if (snapshot !== null && !replica.restore(snapshot.bytes)) return null
  const unapplied = entries.filter(({ index }) => index > replica.lastApplied)
  const batch = { first: unapplied[0]?.index ?? 0, last: unapplied.at(-1)?.index ?? 0 }
  for (const entry of unapplied) if (replica.stop === null) replica.apply(withoutChecksum(entry), batch)
  return replica.stop === null ? replica : null
}

/**
 * Replaces a checksum entry with a no-op. A diverged log fails its leader's checksums, yet it must be replayed to be
 * reconciled.
 */
function withoutChecksum(entry: Entry): Entry {
  return entry.body.type === 'checksum' ? { ...entry, body: { type: 'noop' } } : entry
}
