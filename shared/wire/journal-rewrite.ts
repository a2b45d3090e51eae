/** Rewrites a journal as a few records that describe the same state. */
import { unreachable } from '../assert.ts'
import type { Compaction, Entry, Index, MachineId, NodeId, Term } from '../raft/types.ts'
import type { ClusterId } from './fields.ts'
import { encodeRecord, type RecordContent } from './journal-record.ts'

/** Keeps records well below 1 MiB, because cloning a larger one would stall the page. */
const CHUNK_BYTES = 512 * 1024

/** Everything that a journal describes. */
export interface JournalState {
  readonly cluster: ClusterId
  readonly node: NodeId
  readonly machine: MachineId
  readonly createdAt: number
  readonly incarnation: number
  readonly nonce: string
  readonly term: Term
  readonly votedFor: NodeId | null
  readonly commitIndex: Index
  /** The snapshot that replaced the first entries of the log. Null if the log is complete. */
  readonly compaction: Compaction | null
  /** The entries after the base of the compaction. */
  readonly entries: readonly Entry[]
}

/** The records of a rewritten journal, numbered from `number`. They are valid only together. */
export function rewrite(state: JournalState, number: number): readonly Uint8Array[] {
  const all = chunks(state.entries)
  const { term, votedFor, commitIndex } = state
  const head =
    state.compaction === null ? [baseRecord(state, all.shift() ?? [])] : snapshotRecords(state, state.compaction)
  const saves = all.map((entries): RecordContent => ({
    kind: 'save',
    term,
    votedFor,
    commitIndex,
    from: entries[0]!.index,
    entries,
  }))
  return [...head, ...saves].map((content, k) => encodeRecord(number + k, content))
}

function baseRecord(state: JournalState, entries: readonly Entry[]): RecordContent {
  return { ...state, kind: 'base', lastIndex: state.entries.length, entries }
}

function snapshotRecords(state: JournalState, { snapshot, base }: Compaction): readonly RecordContent[] {
  const { bytes, hash, ...covered } = snapshot
  const lastIndex = base.index + state.entries.length
  const first: RecordContent = { ...state, kind: 'compacted', lastIndex, base, covered, size: bytes.length, hash }
  const pieces: RecordContent[] = []
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    pieces.push({ kind: 'piece', bytes: bytes.subarray(at, at + CHUNK_BYTES) })
  }
  return [first, ...pieces]
}

function chunks(entries: readonly Entry[]): Entry[][] {
  const all: Entry[][] = []
  let bytes = CHUNK_BYTES
  for (const entry of entries) {
    const size = sizeOf(entry)
    if (bytes + size > CHUNK_BYTES) {
      all.push([])
      bytes = 0
    }
    bytes += size
    all.at(-1)!.push(entry)
  }
  return all
}

/** An upper bound for the size of the packed entry. */
function sizeOf({ body }: Entry): number {
  switch (body.type) {
    case 'command':
      return 100 + body.command.bytes.length
    case 'configuration':
      return 100 + 100 * (body.configuration.voters.length + body.configuration.learners.length)
    case 'noop':
    case 'level':
    case 'checksum':
      return 100
    default:
      return unreachable(body)
  }
}
