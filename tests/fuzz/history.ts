/**
 * Generates random valid journals, each with its expected state. That state is computed independently of the replay
 * code.
 */
import type { Entry, Index } from '../../shared/raft/types.ts'
import {
  encodeRecord,
  type BaseRecord,
  type CreationRecord,
  type RecordContent,
} from '../../shared/wire/journal-record.ts'
import { prng as prngOf, type Prng } from './prng.ts'
import { anyId, entriesAfter, times } from './values.ts'

export interface Written {
  readonly number: number
  readonly bytes: Uint8Array
}

export interface History {
  readonly contents: readonly RecordContent[]
  readonly records: readonly Written[]
  /** The state after all records. */
  readonly state: {
    readonly incarnation: number
    readonly nonce: string
    readonly term: number
    readonly votedFor: string | null
    readonly commitIndex: Index
    readonly entries: readonly Entry[]
  }
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

export function anyHistory(prng: Prng): History {
  const contents: RecordContent[] = []
  const begun = begin(prng, contents)
  const { state } = begun
  for (let left = prng.below(6); left > 0; left--) contents.push(next(prng, state))
  const records = contents.map((content, k) => ({
    number: begun.first + k,
    bytes: encodeRecord(begun.first + k, content),
  }))
  return { contents, records, state: { ...state, commitIndex: Math.min(state.commitIndex, state.entries.length) } }
}

/** Several journals, so that records can be exchanged between them. */
export function histories(seed: number, count: number): readonly History[] {
  const prng = prngOf(seed)
  return times(count, () => anyHistory(prng))
}

/** Adds the first records: a `birth` record, or a rewrite. */
function begin(
  prng: Prng,
  contents: RecordContent[],
): { readonly first: number; readonly state: Mutable<History['state']> } {
  const term = prng.below(5)
  const entries = entriesAfter(prng, 0, 0, term, prng.below(5))
  const identity = {
    cluster: Buffer.from(prng.bytes(16)).toString('hex'),
    node: anyId(prng),
    machine: anyId(prng),
    createdAt: prng.below(1e9),
  }
  const state = {
    incarnation: 1,
    nonce: anyId(prng),
    term,
    votedFor: prng.below(2) === 0 ? anyId(prng) : null,
    commitIndex: 0,
    entries,
  }
  state.commitIndex = prng.below(entries.length + 1)
  const { nonce, votedFor, commitIndex } = state
  const hard = { term, votedFor, commitIndex }
  if (prng.below(3) > 0) {
    contents.push({ kind: 'birth', incarnation: 1, ...identity, nonce, ...hard, entries } satisfies CreationRecord)
    return { first: 1, state }
  }
  state.incarnation += prng.below(9)
  const held = prng.below(entries.length + 1)
  const { incarnation } = state
  const base = {
    kind: 'base',
    ...identity,
    nonce,
    incarnation,
    ...hard,
    lastIndex: entries.length,
    entries: entries.slice(0, held),
  } satisfies BaseRecord
  contents.push(base)
  if (held < entries.length) contents.push({ kind: 'save', ...hard, from: held + 1, entries: entries.slice(held) })
  return { first: 2 + prng.below(1_000), state }
}

function next(prng: Prng, state: Mutable<History['state']>): RecordContent {
  const kind = prng.below(6)
  if (kind === 0) {
    state.incarnation++
    state.nonce = anyId(prng)
    return { kind: 'start', incarnation: state.incarnation, nonce: state.nonce }
  }
  if (kind === 1) {
    state.commitIndex = Math.max(state.commitIndex, prng.below(state.entries.length + 1))
    return { kind: 'hint', commitIndex: state.commitIndex }
  }
  const rises = prng.below(3) === 0 ? 1 + prng.below(3) : 0
  state.term += rises
  if (rises > 0) state.votedFor = null
  state.votedFor ??= prng.below(2) === 0 ? anyId(prng) : null
  const { entries } = state
  // Entries that are not known to be committed may be replaced.
  const from =
    Math.min(state.commitIndex, entries.length) +
    1 +
    prng.below(entries.length - Math.min(state.commitIndex, entries.length) + 1)
  const fresh = entriesAfter(prng, from - 1, entries[from - 2]?.term ?? 0, state.term, prng.below(3))
  state.entries = [...entries.slice(0, from - 1), ...fresh]
  // Advance the commit index to a random index within the log.
  state.commitIndex = Math.max(state.commitIndex, prng.below(state.entries.length + 1))
  const { term, votedFor, commitIndex } = state
  return { kind: 'save', term, votedFor, commitIndex, from, entries: fresh }
}
