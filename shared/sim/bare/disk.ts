/** The disk of a server, as values: records in order, each number written once (J1). */
import { Log } from '../../raft/log.ts'
import type { Durable } from '../../raft/node.ts'
import type { Save } from '../../raft/saves.ts'
import type { Compaction, Index, NodeId, Term } from '../../raft/types.ts'

export class BareDisk {
  /** The number of the newest record. */
  number = 0
  #term: Term = 0
  #votedFor: NodeId | null = null
  #log: Log = Log.empty
  #commitIndex: Index = 0
  #compaction: Compaction | null = null

  /** Returns false if the number exists. The write is then aborted as a whole. */
  add(number: number, save: Save): boolean {
    if (number !== this.number + 1) return false
    this.number = number
    this.#term = save.term
    this.#votedFor = save.votedFor
    const { compaction, from, entries } = save
    this.#log = compaction === null ? this.#log.truncate(from - 1).append(entries) : Log.of(entries, compaction.base)
    this.#compaction = compaction ?? this.#compaction
    this.#commitIndex = save.commitIndex
    return true
  }

  get durable(): Durable {
    const [currentTerm, votedFor, commitIndex, compaction] = [this.#term, this.#votedFor, this.#commitIndex, this.#compaction]
    return { currentTerm, votedFor, entries: this.#log.slice(1), commitIndex, compaction }
  }
}
