/** Mutants for bugs in idle mode. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const rest = inFile('idle')
const replication = inFile('replication')
const election = inFile('election')
const farewell = inFile('farewell')
const gone = inFile('failureHints')

export const REST: readonly Mutant[] = [
  mutant(
    'a leader rests though an entry is not committed',
    'ours',
    rest('node.commitIndex < lastIndex ||', '', 'isBusy'),
  ),
  mutant(
    'a silent member prevents idle mode',
    'ours',
    rest('&& hasRepliedRecently(progress)', ' && hasRepliedRecently({ ...progress, ackedSentAt: Infinity })', 'isBusy'),
  ),
  mutant(
    'a leader that is given something to do rests on',
    'ours',
    rest('if (node.rests && node.role.name', 'if (!node.rests && node.role.name', 'leaveIdleIfBusy'),
  ),
  mutant(
    'a leader that is roused sends its next heartbeat when it was due',
    'ours',
    rest('heartbeatDue: now, rest: { due: now', 'rest: { due: now', 'leaveIdle'),
  ),
  mutant(
    'after a rest all members count as silent',
    'ours',
    rest(
      '{ due: now, answered: aliveCutoff, endedAt: now }',
      '{ due: now, answered: aliveCutoff + Infinity, endedAt: now }',
      'leaveIdle',
    ),
  ),
  mutant('a follower that is roused waits as long as before', 'ours', rest('deadline, graced', 'graced', 'leaveIdle')),
  mutant(
    'members that rest are sent heartbeats as ever',
    'ours',
    replication('if (progress.rests && !includesIdleMembers) continue', '', 'heartbeatIfDue'),
  ),
  mutant(
    'a follower campaigns at once when its idle leader is silent',
    'ours',
    election('if (node.rests) return leaveIdle(ctx)', '', 'campaignIfDue'),
  ),
  mutant('a vote request does not end idle mode', 'ours', election('leaveIdle(ctx, true)', '', 'handleRequestVote')),
  mutant(
    'a leader that rests has no successors',
    'ours',
    farewell('(node.rests ? IDLE_HEARTBEAT : 0)', '0 * IDLE_HEARTBEAT', 'successorsOf'),
  ),
  mutant(
    'a leaderless node goes idle before it has asked for votes',
    'ours',
    rest(
      '!roleAllowsIdle || leaderOf(nodeBefore)',
      '(!roleAllowsIdle && false) || leaderOf(nodeBefore)',
      'enterIdleWithoutLeader',
    ),
  ),
  mutant(
    'a leaderless node waits a whole timeout after idle mode',
    'ours',
    rest('freshDeadline(ctx) - paced(node, node.settings.electionMin)', 'freshDeadline(ctx)', 'leaveIdle'),
  ),
  mutant('a leader that rests owes heartbeats', 'ours', gone('leaveIdle(ctx)', '', 'handleGone')),
]
