/** Counts the elections that a tab has seen, from the states of its main node. */
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Millis, Term } from '../raft/types.ts'

export class Elections {
  /** The last known leader: its term, and when it was last heard. */
  #last: { readonly term: Term; readonly heardAt: Millis } | null = null
  #count = 0
  #lastMs: Millis | null = null

  /** How often the node's term rose. A rise by several terms counts once. */
  get count(): number {
    return this.#count
  }

  /** From the last message of a leader to the first of the next, in a newer term. Null before the first such change. */
  get lastMs(): Millis | null {
    return this.#lastMs
  }

  /** Called after every turn of the node. */
  look(before: RaftNode, after: RaftNode, now: Millis): void {
    if (after.currentTerm > before.currentTerm) this.#count++
    if (leaderOf(after) === null) return
    // A leader always hears itself.
    const heardAt = after.role.name === 'follower' ? after.role.heardAt : now
    const last = this.#last
    if (last !== null && after.currentTerm > last.term) this.#lastMs = heardAt - last.heardAt
    this.#last = { term: after.currentTerm, heardAt }
  }
}
