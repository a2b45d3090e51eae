/**
 * Checks the safety properties of Figure 3 of the Raft paper after every step, across all nodes and restarts. It relies
 * only on node states, sent messages and durable records.
 */
import type { NodeId } from '../host/ports.ts'
import type { Message } from '../raft/messages.ts'
import { configurationOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { isQuorum, NO_CONFIGURATION } from '../raft/quorum.ts'
import type { Log } from '../raft/log.ts'
import type { Configuration, Entry, Index, Snapshot, Term } from '../raft/types.ts'
import type { Covered } from '../wire/snapshot.ts'
import { isSameEntry, formatEntry } from './entry-equality.ts'
import { DiskObserver } from './disk-observer.ts'
import type { OnDisk } from './disk-observer.ts'
import type { Simulation } from './simulation.ts'

/** The page that runs a node. */
interface NodeOwner {
  readonly name: string
}

interface LiveNode {
  readonly by: NodeOwner
  readonly node: RaftNode
}

interface Committed {
  readonly entry: Entry
  /** The term in which a node first knew the entry to be committed. */
  readonly knownIn: Term
}

interface SeenEntry {
  readonly entry: Entry
  readonly previousTerm: Term
}

interface Leadership {
  readonly node: NodeId
  readonly by: NodeOwner
  /** The leader's log at its election. */
  readonly log: Log
}

/** True if the log has the entry, or a snapshot covers its index: snapshots contain only committed entries. */
function hasEntry(log: Log, { index, term }: Entry): boolean {
  return index < log.base.index || log.termAt(index) === term
}

export class SafetyChecker {
  readonly journals: DiskObserver
  readonly #simulation: Simulation
  readonly #onCommit: (entry: Entry) => void
  /**
   * The running nodes by journal place, as are the votes below. A node has one place, unless its profile was cloned.
   */
  readonly #running = new Map<string, LiveNode>()
  /**
   * For each term and index, the entry and its predecessor's term. If these agree on all nodes, Log Matching follows by
   * induction.
   */
  readonly #entriesByTerm = new Map<Term, Map<Index, SeenEntry>>()
  readonly #committed: Committed[] = []
  /** Entries up to here were committed in a previous cluster, and `#committed` has placeholders for them. */
  #inheritedUpTo: Index = 0
  #configuration: Configuration = NO_CONFIGURATION
  /** The hash of the snapshot at each index. */
  readonly #snapshots = new Map<Index, number>()
  readonly #leaderships = new Map<Term, Leadership>()
  /** The node that sent AppendEntries in each term. */
  readonly #appendSenders = new Map<Term, NodeId>()
  readonly #votes = new Map<string, NodeId>()

  /** `onCommit` is called with every entry of the committed log, in order. */
  constructor(simulation: Simulation, onCommit: (entry: Entry) => void) {
    this.#simulation = simulation
    this.#onCommit = onCommit
    this.journals = new DiskObserver(
      simulation,
      (place, disk) => this.#onDisk(place, disk),
      (entries) => {
        for (const entry of entries) this.#learn(entry, entry.term)
      },
    )
  }

  /** Starts from the snapshot of a previous cluster. Everything that the snapshot covers counts as committed. */
  begin({ index, term, time, configuration }: Covered): void {
    for (let at = 1; at <= index; at++) {
      this.#committed.push({ entry: { index: at, term, time, body: { type: 'noop' } }, knownIn: term })
    }
    this.#configuration = configuration.configuration
    this.#inheritedUpTo = index
  }

  get lastCommitted(): Index {
    return this.#committed.length
  }

  /** The newest committed configuration. */
  get configuration(): Configuration {
    return this.#configuration
  }

  get electionCount(): number {
    return this.#leaderships.size
  }

  /** Checks all nodes of a page after a step. `mark` identifies the page's disk if that is a clone. */
  checkNodes(by: NodeOwner, nodes: readonly RaftNode[], mark = ''): void {
    for (const [place, running] of this.#running) {
      if (running.by === by && !nodes.some(({ id }) => id + mark === place)) this.#running.delete(place)
    }
    for (const node of nodes) {
      const place = node.id + mark
      const running = this.#running.get(place)
      if (running?.node === node) continue
      if (running !== undefined && running.by !== by) {
        this.#fail('one host a node', `${place} runs in ${running.by.name} and ${by.name}`)
      }
      this.#running.set(place, { by, node })
      this.checkStep(by, running?.by === by ? running.node : null, node)
    }
  }

  /** Forgets a dead page's nodes, so that they may start elsewhere. */
  forget(by: NodeOwner): void {
    for (const [id, running] of this.#running) if (running.by === by) this.#running.delete(id)
  }

  /**
   * Checks an outgoing message: what it promises must be durable, and no two messages of one term may contradict each
   * other.
   */
  sent(message: Message, mark = ''): void {
    const { type, from, to, term } = message
    const place = from + mark
    if (type === 'AppendEntries') this.#checkAppendSender(term, from)
    if (type === 'AppendEntriesReply' && message.result.success) {
      const { matchIndex } = message.result
      this.#mustBeDurable(place, message, ({ terms }) => terms.length >= matchIndex)
    }
    if (type === 'RequestVote' && !message.preVote) {
      const { lastLogIndex, lastLogTerm } = message
      this.#vote(place, term, from)
      // The log may have changed since the request, but only to one that is at least as up to date (§5.4.1). That does
      // not hold once the term has a leader: the node then follows that leader's log, and its own votes no longer
      // matter.
      const hasLeader = this.#leaderships.has(term)
      const isUpToDate = (terms: readonly Term[]): boolean =>
        hasLeader ||
        (terms.at(-1) ?? 0) > lastLogTerm ||
        ((terms.at(-1) ?? 0) === lastLogTerm && terms.length >= lastLogIndex)
      this.#mustBeDurable(place, message, ({ votedFor, terms }) => votedFor === from && isUpToDate(terms))
    }
    if (type === 'RequestVoteReply' && !message.preVote && message.granted) {
      this.#vote(place, term, to)
      this.#mustBeDurable(place, message, ({ votedFor }) => votedFor === to)
    }
  }

  /** Checks one node's change of state. `before` is null if the node is seen for the first time. */
  checkStep(by: NodeOwner, before: RaftNode | null, after: RaftNode): void {
    if (this.#simulation.isTracing) this.#describe(by, before, after)
    this.#checkEntries(before, after)
    if (after.snapshot !== null && after.snapshot !== before?.snapshot) this.#checkSnapshot(after, after.snapshot)
    const isElected =
      after.role.name === 'leader' && !(before?.role.name === 'leader' && before.currentTerm === after.currentTerm)
    if (isElected) this.#elected(by, after)
    if (after.abstains && after.role.name === 'leader') {
      this.#fail('who cannot apply leads nobody', `${after.id} in ${by.name}`)
    }
    // Entries up to the log's base were checked before they went into the snapshot: see `#checkSnapshot`.
    const known = this.lastCommitted
    for (
      let index = Math.max(before?.commitIndex ?? 0, after.log.base.index) + 1;
      index <= after.commitIndex;
      index++
    ) {
      this.#commit(after, index)
    }
    if (before === null || after.commitIndex <= before.commitIndex) return
    if (after.role.name === 'leader') this.#checkQuorum(after, configurationOf(after))
    // A follower that is the first to commit an entry counts with a committed configuration (R23).
    else if (after.commitIndex > known) this.#checkQuorum(after, this.#configuration)
  }

  #checkEntries(before: RaftNode | null, { id, log }: RaftNode): void {
    if (before?.log === log) return
    for (
      let index = before === null ? log.base.index + 1 : log.divergence(before.log);
      index <= log.lastIndex;
      index++
    ) {
      const entry = log.at(index)!
      const previousTerm = log.termAt(index - 1)!
      const entries = this.#entriesOf(entry.term)
      const known = entries.get(index)
      if (known === undefined) entries.set(index, { entry, previousTerm })
      else if (known.previousTerm !== previousTerm || !isSameEntry(known.entry, entry)) {
        const elsewhere = `${formatEntry(known.entry)} after term ${known.previousTerm}`
        return this.#fail(
          'Log Matching',
          `${id} at ${index}: ${formatEntry(entry)} after term ${previousTerm}; elsewhere ${elsewhere}`,
        )
      }
    }
  }

  /**
   * Checks that a snapshot covers only committed entries, ends at the stated index and term, and is identical on all
   * nodes (State Machine Safety).
   */
  #checkSnapshot({ id }: RaftNode, { index, term, hash }: Snapshot): void {
    if (this.#committed[index - 1]?.entry.term !== term) {
      this.#fail(
        'a snapshot holds what is committed',
        `${id} has one up to ${index} of term ${term}; ${this.lastCommitted} are committed`,
      )
    }
    const known = this.#snapshots.get(index) ?? hash
    this.#snapshots.set(index, known)
    if (known !== hash) this.#fail('equal snapshots', `${id} has another one up to ${index} than others`)
  }

  #entriesOf(term: Term): Map<Index, SeenEntry> {
    const known = this.#entriesByTerm.get(term)
    if (known !== undefined) return known
    const entries = new Map<Index, SeenEntry>()
    this.#entriesByTerm.set(term, entries)
    return entries
  }

  #elected(by: NodeOwner, { id, currentTerm, log }: RaftNode): void {
    const other = this.#leaderships.get(currentTerm)
    if (other !== undefined && (other.node !== id || other.by !== by)) {
      this.#fail('Election Safety', `term ${currentTerm}: ${other.node} in ${other.by.name}, and ${id} in ${by.name}`)
    }
    this.#leaderships.set(currentTerm, { node: id, by, log })
    const last = this.#committed.findLast(({ knownIn }) => knownIn < currentTerm)
    if (last !== undefined && !hasEntry(log, last.entry)) {
      this.#fail('Leader Completeness', `${id} leads term ${currentTerm} without ${last.entry.index}`)
    }
  }

  #commit(node: RaftNode, index: Index): void {
    const entry = node.log.at(index)!
    const known = this.#committed[index - 1]
    if (known !== undefined) {
      if (index <= this.#inheritedUpTo || isSameEntry(known.entry, entry)) return
      return this.#fail(
        'State Machine Safety',
        `${index} is ${formatEntry(known.entry)}, but ${node.id} has ${formatEntry(entry)}`,
      )
    }
    this.#learn(entry, node.currentTerm)
    for (const [term, { node: leader, log }] of this.#leaderships) {
      if (term > node.currentTerm && !hasEntry(log, entry)) {
        this.#fail(
          'Leader Completeness',
          `${leader} was elected in term ${term} without ${index}, committed in ${node.currentTerm}`,
        )
      }
    }
  }

  #learn(entry: Entry, knownIn: Term): void {
    this.#committed.push({ entry, knownIn })
    if (entry.body.type === 'configuration') this.#configured(entry.body.configuration)
    this.#onCommit(entry)
  }

  /**
   * Checks that one voter changes at a time, so that majorities of consecutive configurations overlap (dissertation
   * §4.1).
   */
  #configured(next: Configuration): void {
    const [before, after] = [this.#configuration.voters, next.voters].map((voters) => voters.map(({ node }) => node))
    const changed = [
      ...before!.filter((node) => !after!.includes(node)),
      ...after!.filter((node) => !before!.includes(node)),
    ]
    if (before!.length > 0 && changed.length > 1) this.#fail('one voter at a time', changed.join())
    this.#configuration = next
  }

  /** Checks that a node's commit index is on the disks of a majority of this configuration. */
  #checkQuorum({ commitIndex, log, id }: RaftNode, configuration: Configuration): void {
    const entry = { index: commitIndex, term: log.termAt(commitIndex)! }
    if (isQuorum(configuration, (voter) => this.journals.has(voter, entry))) return
    this.#fail('committed on a quorum', `${id} counts ${commitIndex} of term ${entry.term} as committed`)
  }

  /**
   * Fails unless the message's promise is on disk. A later term on disk makes the message obsolete, which also passes.
   */
  #mustBeDurable(place: string, { term, type }: Message, isOnDisk: (disk: OnDisk) => boolean): void {
    const disk = this.journals.of(place)
    if (disk !== null && (disk.term > term || (disk.term === term && isOnDisk(disk)))) return
    this.#fail(
      'nothing is said before it is durable',
      `${type} of ${place} in term ${term}; on disk: ${JSON.stringify(disk)}`,
    )
  }

  #onDisk(place: string, { term, votedFor }: OnDisk): void {
    if (votedFor !== null) this.#vote(place, term, votedFor)
  }

  #vote(place: string, term: Term, candidate: NodeId): void {
    const key = `${place} ${term}`
    const before = this.#votes.get(key)
    if (before === undefined) this.#votes.set(key, candidate)
    else if (before !== candidate) {
      this.#fail('one vote a term, in all its lives', `${place} in term ${term}: ${before}, then ${candidate}`)
    }
  }

  #checkAppendSender(term: Term, leader: NodeId): void {
    const known = this.#appendSenders.get(term) ?? leader
    this.#appendSenders.set(term, known)
    if (known !== leader) this.#fail('Election Safety', `${known} and ${leader} both speak as leaders of term ${term}`)
  }

  #describe(by: NodeOwner, before: RaftNode | null, after: RaftNode): void {
    const stateOf = ({ role, currentTerm, log, commitIndex, configurations, saves }: RaftNode): string => {
      const { voters, learners } = configurations.at(-1)?.configuration ?? { voters: [], learners: [] }
      const members = `${voters.map(({ node }) => node).join()}/${learners.map(({ node }) => node).join()}`
      return `${role.name} t${currentTerm} log ${log.lastIndex}@${log.lastTerm} disk ${saves.durable.lastIndex} commit ${commitIndex} {${members}}`
    }
    const [was, is] = [before === null ? null : stateOf(before), stateOf(after)]
    if (was !== is) this.#simulation.trace(`${by.name}/${after.id}`, is)
  }

  #fail(invariant: string, detail: string): void {
    this.#simulation.fail(invariant, detail)
  }
}
