/** Counts the elections that a tab has seen and measures the last failover, from the states of its main node. */
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Millis, Term } from '../raft/types.ts'

export class ElectionStats {
  /** The last known leader's term, and the time of its last message. */
  #last: { readonly term: Term; readonly heardAt: Millis } | null = null
  #count = 0
  #lastMs: Millis | null = null

  /** How often the node's term rose. A rise by several terms counts once. */
  get count(): number {
    return this.#count
  }

  /**
   * The last failover time: from the old leader's last message to the new leader's first. Null before the first
   * failover.
   */
  get lastMs(): Millis | null {
    return this.#lastMs
  }

  /** Call after every step of the main node. */
  update(before: RaftNode, after: RaftNode, now: Millis): void {
    if (after.currentTerm > before.currentTerm) this.#count++
    if (leaderOf(after) === null) return
    // A leader counts as in contact with itself.
    const heardAt = after.role.name === 'follower' ? after.role.heardAt : now
    const last = this.#last
    if (last !== null && after.currentTerm > last.term) this.#lastMs = heardAt - last.heardAt
    this.#last = { term: after.currentTerm, heardAt }
  }
}
