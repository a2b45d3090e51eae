/** Mutants for bugs in idle mode. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const rest = inFile('idle')
const replication = inFile('replication')
const election = inFile('election')
const farewell = inFile('farewell')
const gone = inFile('failureHints')

export const REST: readonly Mutant[] = [
  mutant('a leader rests though an entry is not committed', 'ours', rest('node.commitIndex < lastIndex ||', '', 'isBusy')),
  mutant(
    'a silent member keeps all awake',
    'ours',
    rest(' && repliedRecently(known)', ' && repliedRecently({ ...known, ackedSentAt: Infinity })', 'isBusy'),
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
    rest('{ due: now, answered, endedAt: now }', '{ due: now, answered: answered + Infinity, endedAt: now }', 'leaveIdle'),
  ),
  mutant('a follower that is roused waits as long as before', 'ours', rest('deadline, graced', 'graced', 'leaveIdle')),
  mutant(
    'members that rest are sent heartbeats as ever',
    'ours',
    replication('    if (known.rests && !isRestDue) continue\n', '', 'heartbeatIfDue'),
  ),
  mutant(
    'who misses a leader that rests campaigns at once',
    'ours',
    election('  if (node.rests) return leaveIdle(turn)\n', '', 'campaignIfDue'),
  ),
  mutant('who rests is not woken by being asked for a vote', 'ours', election('  leaveIdle(turn, true)\n', '', 'handleRequestVote')),
  mutant(
    'a leader that rests has no successors',
    'ours',
    farewell('(node.rests ? IDLE_HEARTBEAT : 0)', '0 * IDLE_HEARTBEAT', 'successorsOf'),
  ),
  mutant(
    'whoever knows no leader rests before it has asked for votes',
    'ours',
    rest('!hasAsked || leaderOf(before)', '(!hasAsked && false) || leaderOf(before)', 'enterIdleWithoutLeader'),
  ),
  mutant(
    'whoever knows no leader waits a whole timeout after its rest',
    'ours',
    rest('freshDeadline(turn) - paced(node, node.settings.electionMin)', 'freshDeadline(turn)', 'leaveIdle'),
  ),
  mutant('a leader that rests owes heartbeats', 'ours', gone('  leaveIdle(turn)\n', '', 'handleGone')),
]
