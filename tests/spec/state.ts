/**
 * The state of a whole cluster as in the paper (Figure 2, dissertation 4). What is durable is separate from what is
 * only in memory. Nothing here uses the product's code.
 */

export type Id = string

export interface Configuration {
  readonly voters: readonly Id[]
  readonly learners: readonly Id[]
  /** The members that are guests, which may never vote. */
  readonly guests: readonly Id[]
}

/** A log entry. Its index is its position in the log, starting at 1. */
export interface Entry {
  readonly term: number
  /** The entry's contents as text. Equal strings mean equal bodies. */
  readonly body: string
  readonly configuration: Configuration | null
}

export type Entries = readonly Entry[]

interface Addressed {
  readonly from: Id
  readonly to: Id
  readonly term: number
}

export type RequestVote = Addressed & {
  readonly type: 'RequestVote'
  readonly preVote: boolean
  readonly reason: 'timeout' | 'transfer' | 'leader-gone'
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

export type RequestVoteReply = Addressed & {
  readonly type: 'RequestVoteReply'
  readonly preVote: boolean
  readonly granted: boolean
  readonly asked: number
}

export type AppendEntries = Addressed & {
  readonly type: 'AppendEntries'
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: Entries
  readonly leaderCommit: number
  /** The leader's log is durable up to here, and the leader and the receiver are a majority (R23). */
  readonly leaderDurable?: number | undefined
  /** The send time by the leader's clock. The reply echoes it. */
  readonly sentAt: number
  /** A follower that accepts a quiet message does not reply. */
  readonly quiet: boolean
}

export type AppendEntriesReply = Addressed & {
  readonly type: 'AppendEntriesReply'
  readonly sentAt: number
  readonly commitIndex: number
  readonly result:
    | { readonly success: true; readonly matchIndex: number }
    | { readonly success: false; readonly prevLogIndex: number; readonly hintIndex: number; readonly hintTerm: number }
}

export type Farewell = Addressed & {
  readonly type: 'Farewell'
  readonly nodes: readonly Id[]
  readonly successors: readonly Id[]
  readonly append: AppendEntries | null
}

/** Figure 13. A snapshot is what is committed up to `index`. */
export type InstallSnapshot = Addressed & {
  readonly type: 'InstallSnapshot'
  readonly index: number
  readonly lastTerm: number
  readonly hash: number
  readonly offset: number
  readonly bytes: string
}

export type InstallSnapshotReply = Addressed & {
  readonly type: 'InstallSnapshotReply'
  readonly index: number
  readonly offset: number
}

export type TimeoutNow = Addressed & { readonly type: 'TimeoutNow' }
export type Propose = Addressed & { readonly type: 'Propose'; readonly commands: readonly string[] }
export type ProposeRefused = Addressed & { readonly type: 'ProposeRefused' }
export type ReadIndex = Addressed & { readonly type: 'ReadIndex'; readonly id: number }
export type ReadIndexReply = Addressed & {
  readonly type: 'ReadIndexReply'
  readonly id: number
  readonly index: number | null
}

export type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | Farewell
  | TimeoutNow
  | Propose
  | ProposeRefused
  | ReadIndex
  | ReadIndexReply
  | InstallSnapshot
  | InstallSnapshotReply

/** What one record of a journal makes durable. */
export interface Stored {
  readonly currentTerm: number
  readonly votedFor: Id | null
  readonly log: Entries
}

export interface Server extends Stored {
  readonly id: Id
  readonly incarnation: number
  /** False after the server left or stopped. A crash becomes visible only at the restart. */
  readonly runs: boolean
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
  readonly leader: Id | null
  readonly commitIndex: number
  /** Used only by a follower: the highest verified `leaderDurable` of this term. */
  readonly leaderDurable: number
  /** Used only by a leader: the highest `leaderDurable` that it has sent. */
  readonly durableSent: number
  /** The last index given to the state machine. */
  readonly applied: number
  /** The last index that the state machine has applied. */
  readonly machine: number
  /** The votes received in the current election or pre-vote, excluding the server's own. */
  readonly votes: ReadonlySet<Id>
  /** Used only by a leader. */
  readonly matchIndex: ReadonlyMap<Id, number>
  /** Members that this leader removed and still replicates to. */
  readonly departing: ReadonlySet<Id>
  readonly handingTo: Id | null
  /** When the server last sent AppendEntries. */
  readonly sentAt: number
  /**
   * A leader's pending reads, by node and id: the last send time before the read arrived, the members that have
   * confirmed it since, and `durableSent` at its arrival.
   */
  readonly asked: ReadonlyMap<
    string,
    { readonly after: number; readonly vouched: ReadonlySet<Id>; readonly awaited: number }
  >
  /** Local reads, each with its confirmed index. */
  readonly confirmed: ReadonlySet<string>
  /** Uses pre-vote (dissertation 9.6). */
  readonly asksFirst: boolean
  readonly disk: Stored
  /** The contents of the latest issued save. */
  readonly issued: Stored & { readonly number: number }
  readonly isSaving: boolean
  /** Messages that wait for a save. */
  readonly held: readonly { readonly message: Message; readonly after: number }[]
}

export interface Cluster {
  readonly servers: Map<Id, Server>
  /**
   * Every message ever sent. A server may receive any of them at any time or never, which models loss, duplication and
   * delay.
   */
  readonly network: Set<string>
  /** All commands that clients submitted. */
  readonly commands: Set<string>
  /** For each read, the highest index that any server knew to be committed when the read was first issued. */
  readonly reads: Map<string, number>
  /** The leader of each term. */
  readonly leaders: Map<number, Id>
  /** The entries that any server has known to be committed. */
  readonly committed: Entry[]
  isFounded: boolean
}

export function emptyCluster(): Cluster {
  return {
    servers: new Map(),
    network: new Set(),
    commands: new Set(),
    reads: new Map(),
    leaders: new Map(),
    committed: [],
    isFounded: false,
  }
}

const NO_MEMBERS: Configuration = { voters: [], learners: [], guests: [] }

/** The newest configuration in a log, committed or not, with its index (dissertation 4.1). */
export function inForce(
  log: Entries,
  before: number = log.length + 1,
): { readonly index: number; readonly configuration: Configuration } {
  for (let index = Math.min(before - 1, log.length); index > 0; index--) {
    const { configuration } = log[index - 1]!
    if (configuration !== null) return { index, configuration }
  }
  return { index: 0, configuration: NO_MEMBERS }
}

export function configurationOf({ log }: { readonly log: Entries }): Configuration {
  return inForce(log).configuration
}

export function membersOf({ voters, learners }: Configuration): readonly Id[] {
  return [...voters, ...learners]
}

/** More than half of the voters. False where there are no voters. */
export function isMajority({ voters }: Configuration, has: (voter: Id) => boolean): boolean {
  return voters.length > 0 && voters.filter(has).length * 2 > voters.length
}

/** Dissertation 4.2.2: a voter, or a node that only its own uncommitted log removes. */
export function mayCampaign({ id, log, commitIndex }: Server): boolean {
  const { index, configuration } = inForce(log)
  if (configuration.voters.includes(id)) return true
  return index > commitIndex && inForce(log, index).configuration.voters.includes(id)
}

/** The term at an index; 0 before the first entry, null beyond the last. */
export function termAt(log: Entries, index: number): number | null {
  return index === 0 ? 0 : (log[index - 1]?.term ?? null)
}

export function lastTerm(log: Entries): number {
  return log.at(-1)?.term ?? 0
}

/** The election restriction (5.4.1): true if the candidate's log is at least as up to date as `log`. */
export function isUpToDate(asked: Pick<RequestVote, 'lastLogIndex' | 'lastLogTerm'>, log: Entries): boolean {
  return asked.lastLogTerm > lastTerm(log) || (asked.lastLogTerm === lastTerm(log) && asked.lastLogIndex >= log.length)
}

export function isSameEntry(one: Entry | undefined, other: Entry | undefined): boolean {
  return one === other || (one !== undefined && one.term === other?.term && one.body === other.body)
}

/** True if both logs are equal in this range, both ends included. */
export function areEqual(
  one: Entries,
  other: Entries,
  from = 1,
  to: number = Math.max(one.length, other.length),
): boolean {
  if (one === other) return true
  for (let index = from; index <= to; index++) if (!isSameEntry(one[index - 1], other[index - 1])) return false
  return true
}

export function isSameStored(one: Stored, other: Stored): boolean {
  return one.currentTerm === other.currentTerm && one.votedFor === other.votedFor && areEqual(one.log, other.log)
}

/** A key for a message. Messages with the same key are equivalent in the specification. */
export function messageKey(message: Message): string {
  return `${message.type} ${message.from} ${message.to} ${message.term} ${contentOf(message)}`
}

function contentOf(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return `${message.preVote} ${message.reason} ${message.lastLogIndex} ${message.lastLogTerm}`
    case 'RequestVoteReply':
      return `${message.preVote} ${message.granted} ${message.asked}`
    case 'AppendEntries':
      return `${message.quiet ? 'quiet ' : ''}${message.sentAt} ${message.prevLogIndex} ${message.prevLogTerm} ${message.leaderCommit} ${message.leaderDurable ?? 0} ${message.entries.map(({ term, body }) => `${term} ${body}`).join(' ')}`
    case 'AppendEntriesReply': {
      const { sentAt, commitIndex, result } = message
      const { success } = result
      return `${sentAt} ${commitIndex} ${success ? result.matchIndex : `no ${result.prevLogIndex} ${result.hintIndex} ${result.hintTerm}`}`
    }
    case 'Farewell':
      return `${message.nodes.join()} ${message.successors.join()} ${message.append === null ? '' : messageKey(message.append)}`
    case 'Propose':
      return message.commands.join()
    case 'InstallSnapshot':
      return `${message.index} ${message.lastTerm} ${message.hash} ${message.offset} ${message.bytes}`
    case 'InstallSnapshotReply':
      return `${message.index} ${message.offset}`
    case 'ReadIndex':
      return `${message.id}`
    case 'ReadIndexReply':
      return `${message.id} ${message.index}`
    case 'TimeoutNow':
    case 'ProposeRefused':
      return ''
  }
}
