/**
 * Replays a journal into a node's durable state, and builds the records that a start adds (J3, J4). Pure and
 * synchronous.
 */
import { LIMITS } from '../limits.ts'
import { unreachable } from '../assert.ts'
import { hashOf } from '../raft/hash.ts'
import { BEGINNING } from '../raft/log.ts'
import type { Entry, Index, MachineId, NodeId, Position, Term } from '../raft/types.ts'
import type { ClusterId } from './fields.ts'
import {
  decodeRecord,
  encodeRecord,
  looksCompacted,
  type BaseRecord,
  type CreationRecord,
  type CompactedRecord,
  type RecordError,
  type SaveRecord,
} from './journal-record.ts'
import { accept, reject, type Result } from './result.ts'
import { rewrite, type JournalState } from './journal-rewrite.ts'

interface RawRecord {
  readonly number: number
  readonly bytes: Uint8Array
}

/** The state that a journal describes. Its commitIndex is at most the last index. */
export interface Replayed extends JournalState {
  /** How many records were read. */
  readonly records: number
  /** The number of the last record. */
  readonly last: number
}

/**
 * Why a journal cannot be trusted. The id of the node is then retired: it is never used again with an empty journal.
 */
export type Damage =
  | { readonly type: 'empty' }
  /** A record is missing between others, or the first one is neither a `birth` record nor a rewrite. */
  | { readonly type: 'gap'; readonly expected: number; readonly got: number }
  | { readonly type: 'unreadable'; readonly number: number; readonly error: RecordError }
  /** Each record is valid, but no correct node writes them in this order. */
  | { readonly type: 'contradiction'; readonly number: number; readonly why: string }
  /**
   * The journal is valid, but older than an incarnation in the registry. The node would have forgotten its votes and
   * acks since then.
   */
  | { readonly type: 'rolled-back'; readonly incarnation: number; readonly remembered: number }
  /** The node was removed for good. */
  | { readonly type: 'retired'; readonly number: number; readonly why: string }

/**
 * Replays records in order of number, at about 10 microseconds per single-entry record. Records before the newest
 * compaction are ignored: it deleted them, so any that remain are late writes of a dead host or the first record of
 * that start.
 */
export function replay(stored: readonly RawRecord[]): Result<Replayed, Damage> {
  const records = stored.slice(
    Math.max(
      stored.findLastIndex(({ bytes }) => looksCompacted(bytes)),
      0,
    ),
  )
  const [first] = records
  if (first === undefined) return reject({ type: 'empty' })
  const opened = open(first)
  if (!opened.ok) return opened
  const state = opened.value
  for (let k = 1; k < records.length; k++) {
    const { number, bytes } = records[k]!
    if (number !== first.number + k) return reject({ type: 'gap', expected: first.number + k, got: number })
    const damage = advance(state, number, bytes)
    if (damage !== null) return reject(damage)
  }
  const last = first.number + records.length - 1
  if (isRewriteIncomplete(state)) {
    return reject({ type: 'contradiction', number: last, why: 'a rewrite without its end' })
  }
  const { owed: _, base: __, installing: ___, ...rest } = state
  const commitIndex = Math.max(Math.min(state.commitIndex, lastIndex(state)), state.compaction?.snapshot.index ?? 0)
  return accept({ ...rest, commitIndex, records: records.length, last })
}

/** The state during replay. Its entries are changed in place; everything else is replaced. */
interface ReplayState {
  readonly cluster: ClusterId
  readonly node: NodeId
  readonly machine: MachineId
  readonly createdAt: number
  incarnation: number
  nonce: string
  term: Term
  votedFor: NodeId | null
  commitIndex: Index
  /** The position before the first entry. */
  readonly base: Position
  /** Null until all bytes of the snapshot were read. */
  compaction: JournalState['compaction']
  readonly installing: PartialSnapshot | null
  readonly entries: Entry[]
  /**
   * The last index that a rewrite announced. The saves that follow must reach it before any other record. 0 once they
   * have; the log may then be truncated as usual.
   */
  owed: Index
}

interface PartialSnapshot {
  readonly record: CompactedRecord
  readonly bytes: Uint8Array
  filled: number
}

function lastIndex({ base, entries }: ReplayState): Index {
  return base.index + entries.length
}

/** True while a rewrite is incomplete. */
function isRewriteIncomplete(state: ReplayState): boolean {
  return lastIndex(state) < state.owed || isSnapshotIncomplete(state)
}

function isSnapshotIncomplete({ installing, compaction }: ReplayState): boolean {
  return installing !== null && compaction === null
}

function open({ number, bytes }: RawRecord): Result<ReplayState, Damage> {
  const read = decodeRecord(number, bytes)
  if (!read.ok) return reject({ type: 'unreadable', number, error: read.error })
  const content = read.value
  switch (content.kind) {
    case 'birth':
      return number === 1
        ? accept(stateOf(content, 0))
        : reject({ type: 'contradiction', number, why: 'a birth that is not the first record' })
    case 'base':
      return accept(stateOf(content, content.lastIndex))
    case 'compacted':
      return accept(stateOf(content, content.lastIndex))
    case 'retired':
      return reject({ type: 'retired', number, why: content.why })
    case 'piece':
    case 'start':
    case 'save':
    case 'hint':
      return reject({ type: 'gap', expected: 1, got: number })
    default:
      return unreachable(content)
  }
}

function stateOf(content: CreationRecord | BaseRecord | CompactedRecord, rewriteEnd: Index): ReplayState {
  const { cluster, node, machine, createdAt, incarnation, nonce, term, votedFor, commitIndex } = content
  const isCompacted = content.kind === 'compacted'
  const base = isCompacted ? content.base : BEGINNING
  const installing = isCompacted ? { record: content, bytes: new Uint8Array(content.size), filled: 0 } : null
  const entries = isCompacted ? [] : [...content.entries]
  const identity = { cluster, node, machine, createdAt, incarnation, nonce }
  const state = {
    ...identity,
    term,
    votedFor,
    commitIndex,
    base,
    compaction: null,
    installing,
    entries,
    owed: rewriteEnd,
  }
  checkRewriteEnd(state)
  return state
}

function advance(state: ReplayState, number: number, bytes: Uint8Array): Damage | null {
  const read = decodeRecord(number, bytes)
  if (!read.ok) return { type: 'unreadable', number, error: read.error }
  const content = read.value
  const isNext = content.kind === (isSnapshotIncomplete(state) ? 'piece' : 'save')
  if (isRewriteIncomplete(state) && !isNext) return { type: 'contradiction', number, why: 'a rewrite without its end' }
  switch (content.kind) {
    case 'piece': {
      const problem = addChunk(state, content.bytes)
      return problem === null ? null : { type: 'contradiction', number, why: problem }
    }
    case 'birth':
    case 'base':
    case 'compacted':
      return { type: 'contradiction', number, why: `a ${content.kind} after other records` }
    case 'start':
      if (content.incarnation !== state.incarnation + 1) {
        return { type: 'contradiction', number, why: 'an incarnation that does not follow' }
      }
      state.incarnation = content.incarnation
      state.nonce = content.nonce
      return null
    case 'hint':
      state.commitIndex = content.commitIndex
      return null
    case 'retired':
      return { type: 'retired', number, why: content.why }
    case 'save': {
      const problem = validateSave(state, content)
      if (problem !== null) return { type: 'contradiction', number, why: problem }
      applySave(state, content)
      return null
    }
    default:
      return unreachable(content)
  }
}

function validateSave(state: ReplayState, save: SaveRecord): string | null {
  const { entries, base } = state
  if (save.term < state.term) return 'the term falls'
  if (save.term === state.term && state.votedFor !== null && save.votedFor !== state.votedFor) {
    return 'two votes in one term'
  }
  if (save.from > lastIndex(state) + 1) return 'entries are missing'
  if (save.from <= base.index) return 'entries from before the snapshot'
  if (isRewriteIncomplete(state) && save.from !== lastIndex(state) + 1) return 'a rewrite without its end'
  const before = save.from === base.index + 1 ? base : entries[save.from - base.index - 2]
  const first = save.entries[0]
  if (before !== undefined && first !== undefined && first.term < before.term) return 'a term in the log falls'
  // Committed entries are never replaced. Writing the same ones again is allowed.
  const committed = Math.min(state.commitIndex, lastIndex(state))
  if (save.from + save.entries.length - 1 < committed) return 'a committed entry is dropped'
  for (let index = save.from; index <= committed; index++) {
    if (save.entries[index - save.from]!.term !== entries[index - base.index - 1]!.term) {
      return 'a committed entry is replaced'
    }
  }
  return null
}

function applySave(state: ReplayState, save: SaveRecord): void {
  state.term = save.term
  state.votedFor = save.votedFor
  state.commitIndex = save.commitIndex
  state.entries.length = save.from - state.base.index - 1
  for (const entry of save.entries) state.entries.push(entry)
  checkRewriteEnd(state)
}

function checkRewriteEnd(state: ReplayState): void {
  if (lastIndex(state) >= state.owed) state.owed = 0
}

/** Adds the next bytes of the snapshot. Returns what is wrong with them, or null. */
function addChunk(state: ReplayState, piece: Uint8Array): string | null {
  const { installing } = state
  if (installing === null || state.compaction !== null) return 'a piece of no snapshot'
  const { record, bytes } = installing
  if (piece.length === 0 || installing.filled + piece.length > bytes.length) return 'a snapshot of another size'
  bytes.set(piece, installing.filled)
  installing.filled += piece.length
  if (installing.filled < bytes.length) return null
  if (hashOf(bytes) !== record.hash) return 'a snapshot of another hash'
  state.compaction = { snapshot: { ...record.covered, bytes, hash: record.hash }, base: record.base }
  return null
}

/** The records that a start adds (a `JournalStart` of the Disk port), and the state from which the node starts. */
export interface Started {
  readonly records: readonly Uint8Array[]
  readonly replace: boolean
  readonly state: Replayed
}

/**
 * For `Disk.open`: replays the journal and adds a start with incarnation + 1 and this nonce. After more than
 * LIMITS.journalRecordsBeforeRewrite records it rewrites the whole journal instead. `termsToSkip` may raise the term in
 * the same transaction (G11).
 */
export function beginStart(
  nonce: string,
  remembered = 0,
  termsToSkip: (saved: Replayed) => number = () => 0,
): (records: readonly RawRecord[]) => Result<Started, Damage> {
  return (stored) => {
    const replayed = replay(stored)
    if (!replayed.ok) return replayed
    // Check before writing, because a new start record would hide that earlier ones are missing.
    const { incarnation } = replayed.value
    if (incarnation < remembered) return reject({ type: 'rolled-back', incarnation, remembered })
    const skipped = termsToSkip(replayed.value)
    const vote = skipped === 0 ? {} : { term: replayed.value.term + skipped, votedFor: null }
    const state = { ...replayed.value, ...vote, incarnation: incarnation + 1, nonce }
    const number = state.last + 1
    const replace = state.records > LIMITS.journalRecordsBeforeRewrite
    const records = replace
      ? [...rewrite(state, number)]
      : [encodeRecord(number, { kind: 'start', incarnation: state.incarnation, nonce })]
    if (skipped > 0 && !replace) records.push(termRecord(number + 1, state))
    return accept({
      records,
      replace,
      state: {
        ...state,
        records: replace ? records.length : stored.length + records.length,
        last: state.last + records.length,
      },
    })
  }
}

/** A save that changes only term and vote. */
function termRecord(number: number, { term, votedFor, commitIndex, entries, compaction }: Replayed): Uint8Array {
  const lastIndex = (entries.at(-1) ?? compaction?.base ?? BEGINNING).index
  return encodeRecord(number, { kind: 'save', term, votedFor, commitIndex, from: lastIndex + 1, entries: [] })
}
