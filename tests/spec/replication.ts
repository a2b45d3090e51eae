/** Actions for log replication and commitment: 5.3, 5.4.2, Figures 2 and 8. */
import { action } from './action.ts'
import type { ActionContext } from './action.ts'
import { FOLLOWING } from './elections.ts'
import { areEqual, configurationOf, inForce, isMajority, isSameEntry, membersOf, termAt } from './state.ts'
import type { AppendEntries, AppendEntriesReply, Entries, Entry, Id, InstallSnapshot, Server } from './state.ts'

export const clientRequest = action<{ readonly entry: Entry; readonly command: string }>(
  'ClientRequest',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'the entry is of its own term': ({ server }, { entry }) => entry.term === server.currentTerm,
    'a client asked for it': ({ cluster }, { command }) => cluster.commands.has(command),
    'the lead is not being handed over': ({ server }) => server.handingTo === null,
  },
  ({ server }, { entry }) => ({ log: [...server.log, entry] }),
)

/** An entry that the leader's state machine adds. */
export const mark = action<{ readonly entry: Entry }>(
  'Mark',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'the entry is of its own term': ({ server }, { entry }) => entry.term === server.currentTerm,
    'the lead is not being handed over': ({ server }) => server.handingTo === null,
  },
  ({ server }, { entry }) => ({ log: [...server.log, entry] }),
)

/** `mayEndWith`: the entry that a farewell may add to the log. */
export interface Append {
  readonly message: AppendEntries
  readonly mayEndWith: Entry | null
}

export const appendEntries = action<Append>(
  'AppendEntries',
  {
    'it leads the term it speaks for': ({ server }, { message }) =>
      server.role === 'leader' && server.currentTerm === message.term,
    'to a member, or to one that it removed': ({ server }, { message }) =>
      message.to !== server.id &&
      (membersOf(configurationOf(server)).includes(message.to) || server.departing.has(message.to)),
    'prevLogTerm is the term at prevLogIndex of its log': ({ server }, { message }) =>
      termAt(server.log, message.prevLogIndex) === message.prevLogTerm,
    'the entries are those of its log': ({ server }, { message, mayEndWith }) => {
      const log = mayEndWith === null ? server.log : [...server.log, mayEndWith]
      return message.entries.every((entry, k) => isSameEntry(entry, log[message.prevLogIndex + k]))
    },
    'it looks no further back than what is known to match': ({ server }, { message }) =>
      message.prevLogIndex >= (server.matchIndex.get(message.to) ?? 0),
    'leaderCommit is no more than it knows committed': ({ server }, { message }) =>
      message.leaderCommit <= server.commitIndex,
    'quiet is only what tells a commit index to one that stays': ({ server }, { message }) =>
      !message.quiet || (message.entries.length === 0 && !server.departing.has(message.to)),
    'leaderDurable is durable on the leader': ({ server }, { message: { leaderDurable } }) =>
      leaderDurable === undefined || isDurable(server, leaderDurable),
    'leaderDurable is sent only under a committed configuration': ({ server }, { message }) =>
      message.leaderDurable === undefined || inForce(server.log).index <= server.commitIndex,
    'leaderDurable is sent only to a member that forms a majority with the leader': ({ server }, { message }) =>
      message.leaderDurable === undefined ||
      isMajority(configurationOf(server), (voter) => voter === server.id || voter === message.to),
  },
  ({ server }, { message }) => ({
    sentAt: Math.max(server.sentAt, message.sentAt),
    durableSent: Math.max(server.durableSent, message.leaderDurable ?? 0),
  }),
)

/** Accepts the sender of a request in the current term as leader, whether or not its entries match (5.2). */
export const followLeader = action<AppendEntries | InstallSnapshot>(
  'HearLeader',
  {
    'the term is the current one': ({ server }, { term }) => term === server.currentTerm,
    'the receiver does not lead this very term': ({ server }) => server.role !== 'leader',
  },
  ({ server }, { from }) => ({ ...FOLLOWING, leader: from, leaderDurable: server.leaderDurable }),
)

interface Answered<R> {
  readonly append: AppendEntries
  readonly result: R
}

type Success = Extract<AppendEntriesReply['result'], { success: true }>
type Failure = Extract<AppendEntriesReply['result'], { success: false }>

export const acceptEntries = action<Answered<Success>>(
  'AcceptEntries',
  {
    'the term is the current one': ({ server }, { append }) => append.term === server.currentTerm,
    'the log has an entry of prevLogTerm at prevLogIndex': ({ server }, { append }) => isConsistent(server, append),
    'nothing that is committed here is contradicted': ({ server }, { append: { prevLogIndex, entries } }) =>
      entries.every(
        ({ term }, k) => prevLogIndex + k >= server.commitIndex || termAt(server.log, prevLogIndex + k + 1) === term,
      ),
    'it acknowledges what the message verified': (_, { append, result }) =>
      result.matchIndex === append.prevLogIndex + append.entries.length,
  },
  ({ server }, { append }) => {
    const verified = append.prevLogIndex + append.entries.length
    const commitIndex = Math.max(server.commitIndex, Math.min(append.leaderCommit, verified))
    const leaderDurable = Math.max(server.leaderDurable, Math.min(append.leaderDurable ?? 0, verified))
    return { log: merge(server.log, append), commitIndex, leaderDurable }
  },
)

export const rejectEntries = action<Answered<Failure>>('RejectEntries', {
  'the term is over, or the log has no such entry': ({ server }, { append }) =>
    append.term < server.currentTerm || !isConsistent(server, append),
  'the refusal names the message that it refuses': (_, { append, result }) =>
    append.prevLogIndex === result.prevLogIndex,
  "its hint is an entry of its log that may be the leader's too": ({ server }, { append, result }) =>
    result.hintIndex <= append.prevLogIndex &&
    result.hintTerm <= append.prevLogTerm &&
    termAt(server.log, result.hintIndex) === result.hintTerm,
})

export const countAck = action<AppendEntriesReply>(
  'CountAck',
  {
    'it leads the term of the answer': ({ server }, { term }) =>
      server.role === 'leader' && server.currentTerm === term,
    'nobody matches beyond its log': ({ server }, { result }) =>
      result.success && result.matchIndex <= server.log.length,
  },
  ({ server }, { from, result }) => {
    const matched = result.success ? result.matchIndex : 0
    return { matchIndex: new Map(server.matchIndex).set(from, Math.max(server.matchIndex.get(from) ?? 0, matched)) }
  },
)

export const advanceCommitIndex = action<{ readonly to: number }>(
  'AdvanceCommitIndex',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'the entry is of its own term (5.4.2)': ({ server }, { to }) => termAt(server.log, to) === server.currentTerm,
    'a majority of the voters in force has it, itself only what is durable': ({ server }, { to }) =>
      isMajority(configurationOf(server), (voter) =>
        voter === server.id ? isDurable(server, to) : (server.matchIndex.get(voter) ?? 0) >= to,
      ),
  },
  (_, { to }) => ({ commitIndex: to }),
)

/** R23: the leader and this follower are a majority, and both have stored the entry. */
export const commitAsFollower = action<{ readonly to: number }>(
  'CommitAsFollower',
  {
    'the leader of this term reported the entry as durable': ({ server }, { to }) => to <= server.leaderDurable,
    'the entry is of the current term (5.4.2)': ({ server }, { to }) => termAt(server.log, to) === server.currentTerm,
    'the entry is durable here': ({ server }, { to }) => isDurable(server, to),
  },
  (_, { to }) => ({ commitIndex: to }),
)

/** Committed entries are given to the state machine once and in order (5.3), and are the same everywhere (Figure 3). */
export const apply = action<{ readonly entries: Entries }>(
  'Apply',
  {
    'what is committed and was not yet handed out, in order': ({ server }, { entries }) =>
      areEqual(entries, server.log.slice(server.applied, server.commitIndex)),
    'State Machine Safety: nobody has another entry committed there': (context, { entries }) =>
      isAgreed(context, entries),
  },
  ({ cluster, server }, { entries }) => {
    entries.forEach((entry, k) => (cluster.committed[server.applied + k] ??= entry))
    return { applied: server.applied + entries.length }
  },
)

export const handleApplied = action<{ readonly index: number }>(
  'HearApplied',
  { 'it was handed out': ({ server }, { index }) => index <= server.applied },
  ({ server }, { index }) => ({ machine: Math.max(server.machine, index) }),
)

function isConsistent({ log }: Server, { prevLogIndex, prevLogTerm }: AppendEntries): boolean {
  return termAt(log, prevLogIndex) === prevLogTerm
}

/** True if the server's log is durable up to this index. */
export function isDurable({ log, disk }: Server, index: number): boolean {
  return disk.log.length >= index && isSameEntry(disk.log[index - 1], log[index - 1])
}

/** Figure 2, receiver steps 3 and 4: only a conflict removes entries. */
function merge(log: Entries, { prevLogIndex, entries }: AppendEntries): Entries {
  const first = entries.findIndex(({ term }, k) => termAt(log, prevLogIndex + k + 1) !== term)
  return first === -1 ? log : [...log.slice(0, prevLogIndex + first), ...entries.slice(first)]
}

function isAgreed({ cluster, server }: ActionContext, entries: Entries): boolean {
  return entries.every((entry, k) => {
    const known = cluster.committed[server.applied + k]
    return known === undefined || isSameEntry(known, entry)
  })
}

/** The nodes to which a leader sends: the members of its configuration, and those that it removed. */
export function replicationTargets(server: Server): readonly Id[] {
  return [...membersOf(configurationOf(server)), ...server.departing].filter((id) => id !== server.id)
}
