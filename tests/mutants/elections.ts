/** Mutants for bugs in terms, votes and timers. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'
import { TIMERS, CANDIDATES } from './timers.ts'

const election = inFile('election')
const stepContext = inFile('stepContext')
const quorum = inFile('quorum')

const TERMS_COMPARED = 'if (candidate.lastLogTerm !== log.lastTerm) return candidate.lastLogTerm > log.lastTerm'
const INDEXES_COMPARED = 'return candidate.lastLogIndex >= log.lastIndex'
const VOTE_OF_ROUND = "role.name === 'candidate' && !reply.preVote && reply.asked === node.currentTerm"

const VOTES: readonly Mutant[] = [
  mutant(
    'the last terms are not compared (5.4.1)',
    'yldio/skiff lib/states/base.js:157',
    election(TERMS_COMPARED, '', 'isUpToDate'),
  ),
  mutant(
    'a vote is refused only to a candidate whose last term and last index are both behind',
    'openraft a48a3282',
    election(
      `${TERMS_COMPARED}\n  ${INDEXES_COMPARED}`,
      'return candidate.lastLogTerm >= log.lastTerm || candidate.lastLogIndex >= log.lastIndex',
      'isUpToDate',
    ),
  ),
  mutant(
    'every candidate gets a vote, however short its log (5.4.1)',
    'kanaka/raft.js base.js:581',
    election(INDEXES_COMPARED, 'return true', 'isUpToDate'),
  ),
  mutant(
    "a voter compares a candidate's log with its committed entries, not with all stored ones",
    'shosti/wraft worker.rs:175',
    election("{ log }: Pick<RaftNode, 'log'>", '{ log, commitIndex }: RaftNode', 'isUpToDate'),
    election(INDEXES_COMPARED, 'return candidate.lastLogIndex >= commitIndex', 'isUpToDate'),
  ),
  mutant(
    'a newer term keeps the vote of the older one',
    'Figure 2',
    stepContext('node.currentTerm = term\n    node.votedFor = null', 'node.currentTerm = term', 'becomeFollower'),
  ),
  mutant(
    'a vote is forgotten within its term',
    'Figure 2',
    stepContext(
      'node.votedFor = null\n  }\n  const needsNewDeadline',
      '  }\n  node.votedFor = null\n  const needsNewDeadline',
      'becomeFollower',
    ),
  ),
  mutant(
    'two votes in a term',
    'Figure 2',
    election(
      "return (node.votedFor === null && node.role.name !== 'leader') || node.votedFor === request.from",
      "return node.role.name !== 'leader'",
      'mayGrantVote',
    ),
  ),
  mutant(
    'a node that voted does not repeat its vote to the same candidate',
    'ours',
    election('|| node.votedFor === request.from', '', 'mayGrantVote'),
  ),
  mutant(
    'a vote is given in a term that is over',
    'ours',
    election(
      'if (request.term < node.currentTerm) return false\n  if (request.preVote &&',
      'if (request.preVote &&',
      'mayGrantVote',
    ),
  ),
  mutant(
    'a vote given leaves the timer as it was',
    'thesis 3.4',
    election(
      "if (node.role.name !== 'leader') node.role = { ...node.role, deadline: freshDeadline(ctx), graced: false }\n  }\n  sendVoteReply",
      '}\n  sendVoteReply',
      'handleRequestVote',
    ),
  ),
  mutant(
    'a candidate sends its current term as the term of its last entry',
    'ours',
    election(
      'lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm',
      'lastLogIndex: log.lastIndex, lastLogTerm: term - 1',
      'voteRequest',
    ),
  ),
]

const COUNTING: readonly Mutant[] = [
  mutant(
    'a late answer to a pre-vote counts as a vote',
    'openraft 511f33c7',
    election(VOTE_OF_ROUND, "role.name === 'candidate' && reply.asked === node.currentTerm", 'handleVoteReply'),
  ),
  mutant(
    'a vote of an earlier term counts',
    'openraft 511f33c7',
    election(VOTE_OF_ROUND, "role.name === 'candidate' && !reply.preVote", 'handleVoteReply'),
  ),
  mutant(
    'a pre-vote of an earlier round counts',
    'openraft 511f33c7',
    election(
      "role.name === 'pre-candidate' && reply.preVote && reply.asked === node.currentTerm + 1",
      "role.name === 'pre-candidate' && reply.preVote",
      'handleVoteReply',
    ),
  ),
  mutant(
    'votes of one pre-vote round count in the next',
    'etcd 8edd37a',
    election(
      'granted: new Set(), reason, deadline',
      "granted: node.role.name === 'pre-candidate' ? node.role.granted : new Set(), reason, deadline",
      'startPreVote',
    ),
    election('if (couldWin(node, new Set())) return', 'if (couldWin(node, node.role.granted)) return', 'startPreVote'),
  ),
  mutant(
    'votes of one term count in the next',
    'etcd 8edd37a',
    election(
      "node.role = { name: 'candidate', granted: new Set(),",
      "node.role = { name: 'candidate', granted: node.role.name === 'candidate' ? node.role.granted : new Set(),",
      'campaignNow',
    ),
    election(
      'if (node.settings.preVote) startPreVote',
      "if (node.settings.preVote && role.name !== 'candidate') startPreVote",
      'campaignIfDue',
    ),
  ),
  mutant(
    'votes are a number: a removed node counts itself',
    'ours',
    election(
      'return isQuorum(configurationOf(node), (voter) => (voter === id ? isOwnVoteDurable : role.granted.has(voter)))',
      'return role.granted.size + (isOwnVoteDurable ? 1 : 0) > configurationOf(node).voters.length / 2',
      'hasWon',
    ),
  ),
  mutant(
    'half of an even number is a majority',
    'ours',
    quorum('Math.floor(voterCount / 2) + 1', 'Math.ceil(voterCount / 2)', 'majorityOf'),
  ),
  mutant(
    'a candidate that learns a newer term campaigns in that term',
    'openraft b06cbb37',
    election(
      'becomeFollower(ctx, reply.term, null)\n    return',
      'node.currentTerm = reply.term\n    return',
      'handleVoteReply',
    ),
  ),
  mutant(
    'a refused pre-vote with a newer term is ignored',
    'etcd 3c7359d',
    election(
      'reply.term > node.currentTerm && !(reply.preVote && reply.granted)',
      'reply.term > node.currentTerm && !reply.preVote',
      'handleVoteReply',
    ),
  ),
  mutant(
    'a leader ignores a newer term in an answer',
    'hashicorp replication.go heartbeat',
    inFile('replication')(
      'if (reply.term > node.currentTerm) return becomeFollower(ctx, reply.term, null)',
      'if (reply.term > node.currentTerm) return',
    ),
  ),
]

const PRE_VOTES: readonly Mutant[] = [
  mutant(
    'nodes campaign without a pre-vote',
    'thesis 9.6',
    election(
      'if (node.settings.preVote) startPreVote',
      'if (node.settings.preVote && moment.now < 0) startPreVote',
      'campaignIfDue',
    ),
  ),
  mutant(
    'asking whether it could win raises the term',
    'thesis 9.6',
    election(
      "node.role = { name: 'pre-candidate',",
      "node.currentTerm++\n  node.votedFor = null\n  node.role = { name: 'pre-candidate',",
      'startPreVote',
    ),
  ),
  mutant(
    'being asked for a pre-vote raises the term',
    'thesis 9.6',
    election(
      'if (!request.preVote && request.term > node.currentTerm) becomeFollower',
      'if (request.term > node.currentTerm) becomeFollower',
      'handleRequestVote',
    ),
  ),
  mutant(
    'a pre-vote given is a vote given',
    'thesis 9.6',
    election('if (isGranted && !request.preVote) {', 'if (isGranted) {', 'handleRequestVote'),
  ),
  mutant(
    'a node that hears a leader grants pre-votes against it',
    'decentralizedthoughts.github.io, 2020-12-12',
    election(
      "return node.role.name === 'follower' && moment.now",
      "return node.role.name === 'candidate' && moment.now",
      'isRefusedByStickiness',
    ),
    election(
      'moment.now - node.role.heardAt < paced(node, node.settings.electionMin)',
      'moment.now < 0',
      'isRefusedByStickiness',
    ),
  ),
  mutant(
    'a leader grants pre-votes against itself',
    'decentralizedthoughts.github.io, 2020-12-12',
    election(
      "if (node.role.name === 'leader') return request.preVote",
      "if (node.role.name === 'leader') return false",
      'isRefusedByStickiness',
    ),
  ),
  mutant(
    'a leader ignores real vote requests too',
    'decentralizedthoughts.github.io, 2020-12-12',
    election(
      "if (node.role.name === 'leader') return request.preVote",
      "if (node.role.name === 'leader') return true",
      'isRefusedByStickiness',
    ),
  ),
  mutant(
    'the stickiness of voters blocks a candidate that was asked to lead',
    'dragonboat 1c7ebd3',
    election("if (request.reason !== 'timeout') return false", '', 'isRefusedByStickiness'),
  ),
  mutant(
    'a candidate of an old term does not learn the newer one',
    'ours',
    election(
      'if (request.term < node.currentTerm || !node.settings.preVote) return false',
      'if (!node.settings.preVote) return false',
      'isRefusedByStickiness',
    ),
  ),
  mutant(
    'after a hint that the leader is gone, stickiness is ignored for ever',
    'ours',
    election(
      "const reason = role.name === 'follower' ? role.reason : 'timeout'",
      "const reason = role.name === 'candidate' ? 'leader-gone' : role.reason",
      'campaignIfDue',
    ),
  ),
]

export const ELECTIONS: readonly Mutant[] = [...VOTES, ...COUNTING, ...PRE_VOTES, ...TIMERS, ...CANDIDATES]
