/**
 * A node's journal in a model. In models with late writes it also holds the records. Restarts use the real replay code,
 * and `add` refuses an existing record number, as IndexedDB does.
 */
import type { Durable } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Entry, Index, NodeId } from '../../shared/raft/types.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import type { CreationRecord, SaveRecord, StartRecord } from '../../shared/wire/journal-record.ts'
import { beginStart } from '../../shared/wire/journal-replay.ts'
import type { Place } from './state.ts'

type Record = CreationRecord | StartRecord | SaveRecord

export interface Journal {
  readonly durable: Durable
  /** Record k is at position k - 1. Empty if the model has no late writes. */
  readonly records: readonly Record[]
  /** Writes of dead hosts that the browser has not yet performed or refused. */
  readonly late: readonly { readonly number: number; readonly save: Save }[]
  /** A late write was refused. */
  readonly hasCollided: boolean
}

const CLUSTER = '000102030405060708090a0b0c0d0e0f'

export function createJournal(node: NodeId, entries: readonly Entry[], keepsRecords: boolean): Journal {
  const durable: Durable = { currentTerm: 0, votedFor: null, entries, commitIndex: 1 }
  const { currentTerm: term, votedFor, commitIndex } = durable
  const first: CreationRecord = {
    kind: 'birth',
    cluster: CLUSTER,
    node,
    machine: 'm',
    createdAt: 0,
    incarnation: 1,
    nonce: 'a',
    term,
    votedFor,
    commitIndex,
    entries,
  }
  return { durable, records: keepsRecords ? [first] : [], late: [], hasCollided: false }
}

/** Appends a save. Null if the record number exists, which aborts the whole transaction. */
export function add(journal: Journal, number: number, save: Save): Journal | null {
  if (journal.records.length === 0) return { ...journal, durable: taken(journal.durable, save) }
  if (number <= journal.records.length) return null
  const { number: _, ...content } = save
  return {
    ...journal,
    durable: taken(journal.durable, save),
    records: [...journal.records, { kind: 'save', ...content }],
  }
}

/**
 * True if a commit hint is due. As in the host, that is a record with only `commitIndex`, never written during a save.
 */
export function isHintDue({ core, save, disk }: Place): boolean {
  return core !== null && save === null && core.commitIndex > disk.durable.commitIndex
}

export function hinted(journal: Journal, commitIndex: Index): Journal {
  return { ...journal, durable: { ...journal.durable, commitIndex } }
}

/** The journal after a restart has replayed it and appended its start record. Null if it is damaged. */
export function open(journal: Journal): Journal | null {
  if (journal.durable.commitIndex > journal.durable.entries.length) return null
  if (journal.records.length === 0) return journal
  const raw = journal.records.map((record, k) => ({ number: k + 1, bytes: encodeRecord(k + 1, record) }))
  const started = beginStart('a')(raw)
  if (!started.ok) return null
  const { records, state } = started.value
  const added = records.map((bytes, k) => {
    const read = decodeRecord(journal.records.length + k + 1, bytes)
    if (!read.ok) throw new Error('the start record cannot be decoded')
    return read.value as StartRecord
  })
  const { term: currentTerm, votedFor, entries, commitIndex } = state
  return {
    ...journal,
    durable: { currentTerm, votedFor, entries, commitIndex },
    records: [...journal.records, ...added],
  }
}

function taken(durable: Durable, { term, votedFor, commitIndex, from, entries }: Save): Durable {
  return { currentTerm: term, votedFor, commitIndex, entries: [...durable.entries.slice(0, from - 1), ...entries] }
}
