/**
 * What to save is computed by comparing the node with the last save, so that no rule can forget to persist something
 * (S1).
 */
import { assert } from '../assert.ts'
import type { StepContext } from './step-context.ts'
import type { Compaction, Entry, Index, NodeId, SaveNumber, Term } from './types.ts'

export interface Save {
  readonly number: SaveNumber
  readonly term: Term
  readonly votedFor: NodeId | null
  /** A hint for the next startup. No message waits for it to be durable. */
  readonly commitIndex: Index
  /** `entries` replace the log from this index on. */
  readonly from: Index
  readonly entries: readonly Entry[]
  /**
   * Set if there is a new snapshot. `entries` then hold the whole log after its base, and all earlier records may be
   * deleted.
   */
  readonly compaction: Compaction | null
}

/** True if term, vote or log differ from the newest save issued. */
function hasUnsavedChanges({ node }: StepContext): boolean {
  const { issued } = node.saves
  return node.currentTerm !== issued.term || node.votedFor !== issued.votedFor || node.log !== issued.log
}

/**
 * The number of the save that will make the node's current state durable, or null if it already is. A duplicate
 * AppendEntries or RequestVote changes nothing, but its reply must still wait for a save in flight.
 */
export function requiredSave(turn: StepContext): SaveNumber | null {
  const { issued, inFlight } = turn.node.saves
  if (hasUnsavedChanges(turn)) return issued.number + 1
  return inFlight?.number ?? null
}

/** Issues a save if none is in flight. Otherwise the changes wait and go together into the next one (group commit). */
export function issueSave(turn: StepContext): Save | null {
  const { node } = turn
  const { issued, inFlight, durable } = node.saves
  if (inFlight !== null || !hasUnsavedChanges(turn)) return null
  const number = issued.number + 1
  const { currentTerm: term, votedFor, log, commitIndex, snapshot } = node
  const differs = log.divergence(issued.log)
  const compaction = snapshot === null || snapshot === issued.snapshot ? null : { snapshot, base: log.base }
  const from = compaction === null ? differs : log.base.index + 1
  node.saves = {
    issued: { number, term, votedFor, log, snapshot },
    inFlight: { number, term, votedFor, lastIndex: log.lastIndex },
    durable: { ...durable, lastIndex: Math.min(durable.lastIndex, differs - 1) },
  }
  return { number, term, votedFor, commitIndex, from, entries: log.slice(from), compaction }
}

/** Records what save `number` made durable. Later changes are not covered by it. */
export function saveDone({ node }: StepContext, number: SaveNumber): void {
  const { inFlight } = node.saves
  assert(inFlight?.number === number, 'saves finish in order, each once')
  const { term, votedFor, lastIndex } = inFlight
  node.saves = { ...node.saves, inFlight: null, durable: { term, votedFor, lastIndex } }
}

/**
 * Marks truncated entries as not durable, even if a save in flight contains them: an entry with the same index and term
 * may be appended again (Figure 8).
 */
export function forgetDurable({ node }: StepContext, lastIndex: Index): void {
  const { inFlight, durable } = node.saves
  node.saves = {
    ...node.saves,
    inFlight: inFlight && { ...inFlight, lastIndex: Math.min(inFlight.lastIndex, lastIndex) },
    durable: { ...durable, lastIndex: Math.min(durable.lastIndex, lastIndex) },
  }
}
