/**
 * Checks the safety properties of the Raft paper's Figure 3 after every step of a scripted cluster, over its whole
 * history including crashes.
 */
import { assert } from '../../shared/assert.ts'
import type { Message } from '../../shared/raft/messages.ts'
import type { Durable, RaftNode } from '../../shared/raft/node.ts'
import { configurationIndex, configurationOf } from '../../shared/raft/node.ts'
import { isQuorum, isVoter } from '../../shared/raft/quorum.ts'
import type { Input } from '../../shared/raft/step.ts'
import type { Entry, Index, NodeId, Term } from '../../shared/raft/types.ts'

export class Invariants {
  /**
   * For each index and term that was ever in a log: the entry and the preceding term. If these agree everywhere, Log
   * Matching holds.
   */
  readonly #entries = new Map<string, string>()
  readonly #committed = new Map<Index, { readonly term: Term; readonly print: string }>()
  readonly #leaderships = new Map<Term, string>()
  readonly #votes = new Map<string, NodeId>()
  #lastCommitted = 0
  /** For each read, the highest commit index on any node when the read was first requested. */
  readonly #readFloors = new Map<string, Index>()

  /**
   * `start` counts how often the node was started, so that leading the same term before and after a crash counts as two
   * leaders.
   */
  checkStep(
    before: RaftNode,
    after: RaftNode,
    start: number,
    running: Iterable<RaftNode>,
    disk: (id: NodeId) => Durable,
  ): void {
    checkCluster(running)
    if (after.log !== before.log) this.#checkLogMatching(before, after)
    this.#checkCommits(before, after, disk)
    if (after.role.name === 'leader' && (before.role.name !== 'leader' || before.currentTerm !== after.currentTerm)) {
      this.#checkNewLeader(after, start)
    }
  }

  /** Linearizability: a read must see every entry that any node knew to be committed when the read was requested. */
  checkReads(
    id: NodeId,
    inputs: readonly Input[],
    answers: readonly { readonly id: number; readonly index: Index }[],
  ): void {
    for (const input of inputs) {
      if (input.type !== 'read') continue
      const name = `${id} ${input.id}`
      this.#readFloors.set(name, this.#readFloors.get(name) ?? this.#lastCommitted)
    }
    for (const answer of answers) {
      const asked = this.#readFloors.get(`${id} ${answer.id}`)
      assert(
        asked !== undefined && answer.index >= asked,
        `Linearizability: read ${answer.id} of ${id} sees ${answer.index}, not ${asked}`,
      )
    }
  }

  /** Registers a log that was not built step by step, but comes from a diagram or a disk. */
  register(node: RaftNode): void {
    for (const entry of node.log.slice(1)) this.#recordEntry(node, entry)
    for (const entry of node.log.slice(1, node.commitIndex)) this.#recordCommitted(entry)
    if (node.role.name === 'leader') this.#leaderships.set(node.currentTerm, `${node.id}#0`)
    if (node.votedFor !== null) this.#votes.set(`${node.id} in ${node.currentTerm}`, node.votedFor)
  }

  /** Checks an outgoing message: a node grants one vote per term, even across a crash. */
  checkSent(message: Message): void {
    if (message.type !== 'RequestVoteReply' || message.preVote || !message.granted) return
    const vote = `${message.from} in ${message.term}`
    const other = this.#votes.get(vote)
    assert(other === undefined || other === message.to, `one vote a term, also across a crash: ${vote}`)
    this.#votes.set(vote, message.to)
  }

  #checkLogMatching(before: RaftNode, after: RaftNode): void {
    for (const entry of after.log.slice(after.log.divergence(before.log))) this.#recordEntry(after, entry)
  }

  #recordEntry({ log }: RaftNode, entry: Entry): void {
    const key = `${entry.index} of term ${entry.term}`
    const print = `${log.termAt(entry.index - 1)} ${fingerprintOf(entry)}`
    const known = this.#entries.get(key)
    assert(known === undefined || known === print, `Log Matching: entry ${key}`)
    this.#entries.set(key, print)
  }

  #checkCommits(before: RaftNode, after: RaftNode, disk: (id: NodeId) => Durable): void {
    if (after.commitIndex === before.commitIndex) return
    const isFirst = after.commitIndex > this.#lastCommitted
    for (const entry of after.log.slice(before.commitIndex + 1, after.commitIndex)) this.#recordCommitted(entry)
    const hasCounted = after.role.name === 'follower' && isFirst && after.commitIndex <= after.role.leaderDurable
    if (after.role.name !== 'leader' && !hasCounted) return
    const { term } = after.log.at(after.commitIndex)!
    const { configuration } = hasCounted ? after.configurations[0]! : { configuration: configurationOf(after) }
    const stored = isQuorum(configuration, (id) => isStored(disk(id), after.commitIndex, term))
    assert(stored, `entry ${after.commitIndex} is durable on a majority before ${after.id} calls it committed`)
  }

  #recordCommitted(entry: Entry): void {
    const known = this.#committed.get(entry.index)
    assert(
      known === undefined || known.print === fingerprintOf(entry),
      `State Machine Safety: entry ${entry.index} is committed as another`,
    )
    this.#committed.set(entry.index, { term: entry.term, print: fingerprintOf(entry) })
    this.#lastCommitted = Math.max(this.#lastCommitted, entry.index)
  }

  #checkNewLeader({ id, currentTerm, log }: RaftNode, start: number): void {
    const who = `${id}#${start}`
    const other = this.#leaderships.get(currentTerm)
    assert(other === undefined, `Election Safety: ${other} led term ${currentTerm} before ${who}`)
    this.#leaderships.set(currentTerm, who)
    for (let index = 1; index <= this.#lastCommitted; index++) {
      const committed = this.#committed.get(index)
      const isCovered = index < log.base.index
      assert(
        isCovered || committed === undefined || log.termAt(index) === committed.term,
        `Leader Completeness: ${id} lacks entry ${index}`,
      )
    }
  }
}

/** True if the entry is in the stored log or covered by the snapshot, which has only committed entries. */
function isStored({ entries, compaction }: Durable, index: Index, term: Term): boolean {
  return index <= (compaction?.snapshot.index ?? 0) || entries[index - 1 - (compaction?.base.index ?? 0)]?.term === term
}

const fingerprintOf = ({ term, time, body }: Entry): string => {
  return `${term} ${time} ${JSON.stringify(body, (_key, value: unknown) => (value instanceof Uint8Array ? latin1(value) : value))}`
}

/** One character per byte, for speed: megabyte entries are fingerprinted thousands of times. */
const latin1 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1')

/** Election Safety (Figure 3) at one moment: at most one leader per term. */
export function checkCluster(nodes: Iterable<RaftNode>): void {
  const termsWithLeader = new Set<Term>()
  for (const node of nodes) {
    if (node.role.name !== 'leader') continue
    assert(!termsWithLeader.has(node.currentTerm), `Election Safety: one leader in term ${node.currentTerm}`)
    termsWithLeader.add(node.currentTerm)
    assert(isVoter(configurationOf(node), node.id) || configurationIndex(node) > 0, 'a leader was a member')
  }
}
