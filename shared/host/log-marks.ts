/** Entries that a leader adds for the state machine, without a client's command: checksums and levels (C10, C12). */
import { configurationOf, isChangeInFlight } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { membersOf } from '../raft/quorum.ts'
import type { Input } from '../raft/step.ts'
import type { Index, Levels, Mark, Term } from '../raft/types.ts'
import type { HostedReplica } from './hosted-replica.ts'

export class LogMarks {
  #term: Term = 0
  #checksumAt: Index = 0
  #level = 0

  /**
   * The next such entry, each once a term. Those of earlier leaders were either applied or lost. Only the main node's log is applied
   * here. `isLevelNeeded`: a command waits for the newest level.
   */
  due(node: RaftNode, isMain: boolean, replica: HostedReplica<unknown>, isLevelNeeded = false): Input | null {
    const { role, currentTerm } = node
    // A node whose state machine has stopped still stores and votes, but it must not lead.
    if (replica.stop !== null) return node.abstains ? null : { type: 'abstain' }
    if (!isMain || role.name !== 'leader' || role.transfer !== null) return null
    if (currentTerm !== this.#term) [this.#term, this.#checksumAt, this.#level] = [currentTerm, 0, 0]
    const mark = this.#checksum(replica) ?? this.#raise(node, replica, isLevelNeeded)
    return mark && { type: 'mark', mark }
  }

  #checksum({ checksum }: HostedReplica<unknown>): Mark | null {
    if (checksum === null || checksum.index <= this.#checksumAt) return null
    this.#checksumAt = checksum.index
    return { type: 'checksum', ...checksum }
  }

  /**
   * Raises the level to what every member can apply, this one included. Not while a change is in flight: it may be rolled back, and then
   * the members are others.
   */
  #raise(node: RaftNode, { level, levels, completing, onDemand }: HostedReplica<unknown>, isNeeded: boolean): Mark | null {
    if (isChangeInFlight(node)) return null
    const common = Math.min(commonLevel(node, levels), isNeeded ? Infinity : (onDemand?.eagerLevel ?? Infinity))
    // Where the leader completes the commands, a newer one goes first, and the others are asked to reload.
    const next = completing === undefined ? common : levels.max
    if (next <= level || next <= this.#level) return null
    this.#level = next
    return { type: 'level', level: next }
  }
}

/** The highest level that this build and every member can apply. */
export function commonLevel(node: RaftNode, levels: Levels): number {
  return Math.min(levels.max, ...membersOf(configurationOf(node)).map((member) => member.levels.max))
}
