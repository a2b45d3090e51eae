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
  const { issued: lastIssuedSave } = node.saves
  return (
    node.currentTerm !== lastIssuedSave.term ||
    node.votedFor !== lastIssuedSave.votedFor ||
    node.log !== lastIssuedSave.log
  )
}

/**
 * The number of the save that will make the node's current state durable, or null if it already is. A duplicate
 * AppendEntries or RequestVote changes nothing, but its reply must still wait for a save in flight.
 */
export function requiredSave(ctx: StepContext): SaveNumber | null {
  const { issued: lastIssuedSave, inFlight: saveInFlight } = ctx.node.saves
  if (hasUnsavedChanges(ctx)) return lastIssuedSave.number + 1
  return saveInFlight?.number ?? null
}

/** Issues a save if none is in flight. Otherwise the changes wait and go together into the next one (group commit). */
export function issueSave(ctx: StepContext): Save | null {
  const { node } = ctx
  const { issued: lastIssuedSave, inFlight: saveInFlight, durable: durableState } = node.saves
  if (saveInFlight !== null || !hasUnsavedChanges(ctx)) return null
  const saveNumber = lastIssuedSave.number + 1
  const { currentTerm: term, votedFor, log, commitIndex, snapshot } = node
  const divergenceIndex = log.divergence(lastIssuedSave.log)
  const compaction = snapshot === null || snapshot === lastIssuedSave.snapshot ? null : { snapshot, base: log.base }
  const fromIndex = compaction === null ? divergenceIndex : log.base.index + 1
  node.saves = {
    issued: { number: saveNumber, term, votedFor, log, snapshot },
    inFlight: { number: saveNumber, term, votedFor, lastIndex: log.lastIndex },
    durable: { ...durableState, lastIndex: Math.min(durableState.lastIndex, divergenceIndex - 1) },
  }
  return { number: saveNumber, term, votedFor, commitIndex, from: fromIndex, entries: log.slice(fromIndex), compaction }
}

/** Records what the save with `saveNumber` made durable. Later changes are not covered by it. */
export function saveDone({ node }: StepContext, saveNumber: SaveNumber): void {
  const { inFlight: saveInFlight } = node.saves
  assert(saveInFlight?.number === saveNumber, 'saves finish in order, each once')
  const { term, votedFor, lastIndex } = saveInFlight
  node.saves = { ...node.saves, inFlight: null, durable: { term, votedFor, lastIndex } }
}

/**
 * Marks truncated entries as not durable, even if a save in flight contains them: an entry with the same index and term
 * may be appended again (Figure 8).
 */
export function forgetDurable({ node }: StepContext, lastIndex: Index): void {
  const { inFlight: saveInFlight, durable: durableState } = node.saves
  node.saves = {
    ...node.saves,
    inFlight: saveInFlight && { ...saveInFlight, lastIndex: Math.min(saveInFlight.lastIndex, lastIndex) },
    durable: { ...durableState, lastIndex: Math.min(durableState.lastIndex, lastIndex) },
  }
}
