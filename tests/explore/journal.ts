/**
 * The journal of a node in a small world. In worlds with late writes it also has the records. Starts use the product's own code
 * (wire/replay). `add` refuses a number that exists, as IndexedDB does.
 */
import type { Durable } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Entry, Index, NodeId } from '../../shared/raft/types.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import type { Birth, SaveRecord, Start } from '../../shared/wire/journal-record.ts'
import { beginStart } from '../../shared/wire/journal-replay.ts'
import type { Place } from './state.ts'

type Record = Birth | Start | SaveRecord

export interface Journal {
  readonly durable: Durable
  /** Record k is at position k - 1. Empty if the world has no late writes. */
  readonly records: readonly Record[]
  /** Writes of dead hosts that the browser has not made or refused yet. */
  readonly late: readonly { readonly number: number; readonly save: Save }[]
  /** One of them was refused. */
  readonly hasCollided: boolean
}

const CLUSTER = '000102030405060708090a0b0c0d0e0f'

export function birth(node: NodeId, entries: readonly Entry[], keepsRecords: boolean): Journal {
  const durable: Durable = { currentTerm: 0, votedFor: null, entries, commitIndex: 1 }
  const { currentTerm: term, votedFor, commitIndex } = durable
  const first: Birth = {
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

/** Null if the number exists: the transaction is aborted as a whole. */
export function add(journal: Journal, number: number, save: Save): Journal | null {
  if (journal.records.length === 0) return { ...journal, durable: taken(journal.durable, save) }
  if (number <= journal.records.length) return null
  const { number: _, ...content } = save
  return { ...journal, durable: taken(journal.durable, save), records: [...journal.records, { kind: 'save', ...content }] }
}

/** As in the host: a record with only commitIndex, never beside a save. */
export function isHintDue({ core, save, disk }: Place): boolean {
  return core !== null && save === null && core.commitIndex > disk.durable.commitIndex
}

export function hinted(journal: Journal, commitIndex: Index): Journal {
  return { ...journal, durable: { ...journal.durable, commitIndex } }
}

/** The journal after a start has read it and taken its number. Null if it is damaged. */
export function open(journal: Journal): Journal | null {
  if (journal.durable.commitIndex > journal.durable.entries.length) return null
  if (journal.records.length === 0) return journal
  const raw = journal.records.map((record, k) => ({ number: k + 1, bytes: encodeRecord(k + 1, record) }))
  const started = beginStart('a')(raw)
  if (!started.ok) return null
  const { records, state } = started.value
  const added = records.map((bytes, k) => {
    const read = decodeRecord(journal.records.length + k + 1, bytes)
    if (!read.ok) throw new Error('a start writes what can be read')
    return read.value as Start
  })
  const { term: currentTerm, votedFor, entries, commitIndex } = state
  return { ...journal, durable: { currentTerm, votedFor, entries, commitIndex }, records: [...journal.records, ...added] }
}

function taken(durable: Durable, { term, votedFor, commitIndex, from, entries }: Save): Durable {
  return { currentTerm: term, votedFor, commitIndex, entries: [...durable.entries.slice(0, from - 1), ...entries] }
}
