/** Mutants for bugs in replication and commitment. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'
import { LOGS } from './logs.ts'

const replication = inFile('replication')
const election = inFile('election')
const quorum = inFile('quorum')
const step = inFile('step')

const COMMIT =
  'if (quorumMatch > node.commitIndex && log.termAt(quorumMatch) === currentTerm) node.commitIndex = quorumMatch'
const CONFLICT = 'entries.findIndex((entry) => node.log.termAt(entry.index) !== entry.term)'

const FOLLOWERS: readonly Mutant[] = [
  mutant(
    'every AppendEntries cuts the log off behind it',
    'openraft 9540c904',
    replication(
      'if (firstNewPosition === -1) return',
      'if (firstNewPosition === -1) { if (entries.length > 0) ctx.node.log = ctx.node.log.truncate(entries.at(-1)!.index); return }\n',
      'mergeEntries',
    ),
  ),
  mutant(
    'prevLogTerm is not compared (5.3)',
    'liferaft index.js:299',
    replication(
      'if (!isPrevCompacted && node.log.termAt(request.prevLogIndex) !== request.prevLogTerm)',
      'if (node.log.termAt(request.prevLogIndex) === null)',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'nothing before the entries is compared (5.3)',
    'liferaft index.js:299',
    replication(
      'if (!isPrevCompacted && node.log.termAt(request.prevLogIndex) !== request.prevLogTerm)',
      'if (request.prevLogIndex > node.log.lastIndex)',
      'handleAppendEntries',
    ),
    replication(
      'acknowledge(ctx, request, matchIndex)',
      'acknowledge(ctx, request, Math.min(matchIndex, node.log.lastIndex))',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'entries that the message does not cover are committed',
    'NuRaft 5214005',
    replication(
      'Math.min(request.leaderCommit, matchIndex)',
      'Math.min(request.leaderCommit, node.log.lastIndex)',
      'handleAppendEntries',
    ),
  ),
  mutant(
    "a follower takes over the leader's commit index, even beyond its matching entries",
    'NuRaft 5214005',
    replication('Math.min(request.leaderCommit, matchIndex)', 'request.leaderCommit', 'handleAppendEntries'),
  ),
  mutant(
    'the commit index follows the message, down too',
    'ours',
    replication(
      'node.commitIndex = Math.max(node.commitIndex, Math.min(request.leaderCommit, matchIndex))',
      'node.commitIndex = Math.min(request.leaderCommit, matchIndex)',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'an existing entry is kept, whatever its term',
    'ours',
    replication(CONFLICT, 'entries.findIndex((entry) => node.log.termAt(entry.index) === null)', 'mergeEntries'),
  ),
  mutant(
    'more than one entry that differs stops a follower',
    'wraft storage.rs:109',
    replication(
      'if (lastMatchingIndex < node.log.lastIndex) {',
      "  if (lastMatchingIndex < node.log.lastIndex - 1) throw new Error('more than one')\n  if (lastMatchingIndex < node.log.lastIndex) {",
      'mergeEntries',
    ),
  ),
  mutant(
    'a follower acknowledges its whole log, not only what the message covers',
    'NuRaft 5214005',
    replication(
      'acknowledge(ctx, request, matchIndex)',
      'acknowledge(ctx, request, node.log.lastIndex)',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'AppendEntries of an older term are taken',
    'ours',
    replication(
      'if (request.term < node.currentTerm) return respond(ctx, request, rejectionFor(node, request))',
      '',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'AppendEntries of an older term are not answered',
    'ours',
    replication(
      'if (request.term < node.currentTerm) return respond(ctx, request, rejectionFor(node, request))',
      'if (request.term < node.currentTerm) return',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'a message that contradicts committed entries is believed',
    'ours',
    replication('contradicts(node, entry)', 'contradicts(node, { ...entry, index: Infinity })', 'handleAppendEntries'),
  ),
  mutant(
    'a rejection has no backtracking hint (5.3)',
    'LogCabin fcbacbb',
    replication(
      'const hintIndex = log.lastIndexOfTermAtMost(prevLogTerm, prevLogIndex)',
      'const hintIndex = Math.max(Math.min(prevLogIndex - 1, log.lastIndex + prevLogTerm), 0)',
      'rejectionFor',
    ),
  ),
  mutant(
    'committed entries are applied again and again',
    'hashicorp 59ac4df',
    step('node.handedOut = node.commitIndex\n  pruneConfigurations', '  pruneConfigurations', 'finishStep'),
  ),
  mutant(
    'an entry is applied as soon as it is in the log',
    'ours',
    step(
      'node.log.slice(node.handedOut + 1, node.commitIndex) : []\n  node.handedOut = node.commitIndex',
      'node.log.slice(node.handedOut + 1) : []\n  node.handedOut = node.log.lastIndex',
      'finishStep',
    ),
    step(
      'const entriesToApply = node.commitIndex > node.handedOut',
      'const entriesToApply = node.log.lastIndex > node.handedOut',
      'finishStep',
    ),
    inFile('invariants')(' && after.handedOut <= after.commitIndex', ''),
  ),
]

const LEADERS: readonly Mutant[] = [
  mutant(
    'an older ack takes a match index back',
    'openraft cecb5de8, fbbf37b1',
    replication(
      'const matchIndex = Math.max(progress.matchIndex, ackedIndex)',
      'const matchIndex = progress.matchIndex < 0 ? progress.matchIndex : ackedIndex',
      'progressAfterAck',
    ),
  ),
  mutant(
    'an ack of an older term counts',
    'openraft cecb5de8, fbbf37b1',
    replication(
      "if (role.name !== 'leader' || reply.term < node.currentTerm) return",
      "if (role.name !== 'leader') return",
      'handleAppendReply',
    ),
  ),
  mutant(
    'a late refusal is taken for a log that was lost',
    'openraft 2bdfae5d (#1500)',
    replication('sentAt > matchedAt', 'sentAt >= 0 * matchedAt', 'hasLostAckedEntries'),
  ),
  mutant(
    'a member whose log was restored from a backup is never sent what it lost',
    'ours',
    replication('sentAt > matchedAt', 'sentAt > Infinity * matchedAt', 'hasLostAckedEntries'),
  ),
  mutant(
    'nextIndex falls to matchIndex or below',
    'etcd 6439482',
    replication(
      'Math.max(Math.min(probeIndex, rejection.prevLogIndex - 1), progress.matchIndex) + 1',
      'Math.max(Math.min(probeIndex, rejection.prevLogIndex - 1), 0) + 1',
      'progressAfterRejection',
    ),
    replication('if (isStale) return progress', 'void isStale', 'progressAfterRejection'),
  ),
  mutant(
    'match indexes are sorted as text',
    'kanaka/raft.js base.js',
    quorum('.sort((a, b) => b - a)', '.sort().reverse()', 'quorumIndex'),
  ),
  mutant(
    'match indexes are not sorted',
    'openraft f076cf6f (#1802)',
    quorum('.sort((a, b) => b - a)', '', 'quorumIndex'),
  ),
  mutant(
    'learners count towards a commit',
    'openraft d882e743, a10d9906',
    quorum('const indexes = configuration.voters.map(', 'const indexes = membersOf(configuration).map(', 'quorumIndex'),
  ),
  mutant(
    'if there are learners, every voter counts as having all entries',
    'openraft beb0302b',
    replication(
      '(role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if',
      'configurationOf(node).learners.length > 0 ? log.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if',
      'advanceCommitIndex',
    ),
  ),
  mutant(
    'the highest index that anybody has is committed',
    'ours',
    quorum(
      'return indexes[majorityOf(indexes.length) - 1] ?? 0',
      'return indexes[Math.min(majorityOf(indexes.length) - 1, 0)] ?? 0',
      'quorumIndex',
    ),
  ),
  mutant(
    'an entry of an older term is committed by counting (5.4.2)',
    'ours',
    replication(
      COMMIT,
      'if (quorumMatch > node.commitIndex && currentTerm > 0 && log.lastIndex > 0) node.commitIndex = quorumMatch',
      'advanceCommitIndex',
    ),
  ),
  mutant(
    'the first entry of an older term stops the commit',
    'wraft worker.rs:559',
    replication(
      COMMIT,
      'if (quorumMatch > node.commitIndex && log.termAt(node.commitIndex + 1) === currentTerm) node.commitIndex = quorumMatch',
      'advanceCommitIndex',
    ),
  ),
  mutant(
    'the entries of one message may have a gap before them',
    'LogCabin cf4a659 (#160)',
    replication(
      'return node.log.slice(progress.nextIndex, node.log.lastIndex',
      'return node.log.slice(progress.nextIndex + 1, node.log.lastIndex',
      'nextEntriesFor',
    ),
  ),
  mutant(
    'an entry is skipped between two messages',
    'LogCabin cf4a659 (#160)',
    replication(
      'progress.nextIndex : progress.nextIndex + entries.length,',
      'progress.nextIndex : Math.min(progress.nextIndex + entries.length + Math.sign(entries.length), node.log.lastIndex + 1),',
      'sendAppend',
    ),
  ),
  mutant(
    'hints are not used: one probe an entry',
    'LogCabin fcbacbb',
    replication(
      'Math.max(Math.min(probeIndex, rejection.prevLogIndex - 1), progress.matchIndex)',
      'Math.max(Math.min(probeIndex + log.lastIndex, rejection.prevLogIndex - 1), progress.matchIndex)',
      'progressAfterRejection',
    ),
  ),
  mutant(
    'a new leader appends no entry in its term',
    'openraft a9f696a9',
    election("appendAsLeader(ctx, [{ type: 'noop' }])", 'appendAsLeader(ctx, [])', 'becomeLeader'),
  ),
  mutant(
    'a leader that removed itself stops sending',
    'thesis 4.2.2',
    replication('|| !isVoter(configurationOf(node), node.id)', '|| false', 'replicate'),
  ),
  mutant(
    'a silent member is sent as much as before',
    'ours',
    replication(
      "const isSilent = progress.state === 'stream' && !isResponsive(node, node.role, progress, now)",
      "const isSilent = progress.state === 'stream' && !isResponsive(node, node.role, progress, -Infinity)",
      'heartbeatIfDue',
    ),
  ),
  mutant(
    'an ack beyond the log is believed',
    'ours',
    replication(
      'if (progress === undefined || (reply.result.success && reply.result.matchIndex > node.log.lastIndex)) return',
      'if (progress === undefined) return',
      'handleAppendReply',
    ),
  ),
  mutant(
    'the match indexes that are shown include entries that the leader has not stored',
    'ours',
    replication(
      'voter === id ? saves.durable.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  ])',
      'voter === id ? Math.max(saves.durable.lastIndex, node.log.lastIndex) : (role.progress.get(voter)?.matchIndex ?? 0),\n  ])',
      'matchesOf',
    ),
  ),
  mutant(
    'an ack counts as new as its arrival, not as the message that it answers',
    'ours',
    replication(
      'ackedSentAt: Math.max(progress.ackedSentAt, reply.sentAt)',
      'ackedSentAt: ctx.moment.now',
      'handleAppendReply',
    ),
  ),
]

export const REPLICATION: readonly Mutant[] = [...FOLLOWERS, ...LEADERS, ...LOGS]
