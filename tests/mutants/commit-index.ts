/** Mutants for bugs in how followers learn what is committed. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const replication = inFile('replication')

const ANNOUNCE =
  'if (shouldSendCommit && committableIndex > progress.commitSent) sendAppend(ctx, member, [], maySkipReply(progress))'
const AHEAD = 'return matchIndex < overtakenIndex ? 0 : nextIndex - 1'
const ANSWERS = 'if (!request.quiet) acknowledge(ctx, request, matchIndex)'
const QUIET = "return state === 'stream' && departure === null"

export const COMMIT_INDEX: readonly Mutant[] = [
  mutant(
    'a commit index is sent with the next heartbeat only',
    'ours',
    replication(ANNOUNCE, 'void [shouldSendCommit, progress, committableIndex, maySkipReply]', 'replicate'),
  ),
  mutant(
    'a commit index is sent before an entry can carry it',
    'ours',
    replication(
      'const shouldSendCommit = node.commitIndex === ctx.before.commitIndex ||',
      'const shouldSendCommit = true ||',
      'replicate',
    ),
  ),
  mutant(
    'a commit index waits for the ack of the entries it commits',
    'ours',
    replication(AHEAD, 'void nextIndex\n  return matchIndex < overtakenIndex ? 0 : matchIndex', 'maxCommitToSend'),
  ),
  mutant(
    'a member that is still being probed is sent a commit index beyond its match index',
    'ours',
    replication("if (state === 'probe') return matchIndex", 'void state', 'maxCommitToSend'),
  ),
  mutant(
    'a member that refused a commit index which overtook entries gets it with a heartbeat only',
    'ours',
    replication(
      'commitSent: Math.min(progress.commitSent, memberCommit)',
      'commitSent: Math.max(progress.commitSent, 0 * memberCommit)',
      'progressAfterRejection',
    ),
  ),
  mutant(
    'a member that refused a commit index which overtook entries gets it again and again',
    'ours',
    replication('overtaken: progress.nextIndex - 1', 'overtaken: progress.matchIndex', 'progressAfterRejection'),
  ),
  mutant(
    'after a refusal, the leader assumes that the member knows the commit index',
    'ours',
    replication(
      'commitSent: Math.min(progress.commitSent, memberCommit)',
      'commitSent: Math.min(progress.commitSent, progress.matchIndex + 0 * memberCommit)',
      'progressAfterRejection',
    ),
  ),
  mutant(
    'a message that waits for a slow disk counts as lost',
    'ours',
    inFile('flowControl')(
      'inFlight.find(({ last: lastIndex }) => lastIndex > index)',
      'inFlight.find(({ last: lastIndex }) => lastIndex > 0 * index)',
    ),
  ),
  mutant(
    'a member answers a commit index although it agrees with it',
    'ours',
    replication(ANSWERS, 'acknowledge(ctx, request, matchIndex)', 'handleAppendEntries'),
  ),
  mutant(
    'only messages with entries are answered',
    'ours',
    replication(
      ANSWERS,
      'if (request.entries.length > 0) acknowledge(ctx, request, matchIndex)',
      'handleAppendEntries',
    ),
  ),
  mutant(
    'a probe need not be answered',
    'ours',
    replication(QUIET, 'void state\n  return departure === null', 'maySkipReply'),
  ),
  mutant(
    'a node that is about to be removed does not answer a commit index',
    'ours',
    replication(QUIET, "void departure\n  return state === 'stream'", 'maySkipReply'),
  ),
  mutant(
    'follower commit: the leader reports entries that it has not saved',
    'ours',
    replication('node.saves.durable.lastIndex', 'node.log.lastIndex', 'committableBy'),
  ),
  mutant(
    'follower commit: the follower counts entries that it has not saved',
    'ours',
    replication('node.saves.durable.lastIndex', 'node.log.lastIndex', 'commitAsFollower'),
  ),
  mutant(
    'follower commit: an entry of an older term is counted (5.4.2)',
    'ours',
    replication('&& node.log.termAt(newCommit) === node.currentTerm', '', 'commitAsFollower'),
  ),
  mutant(
    'follower commit: two nodes count as a majority of any number of voters',
    'ours',
    replication(
      'isQuorum(configuration, (voter) => voter === node.id || voter === member)',
      'isQuorum(configuration, () => true)',
      'committableBy',
    ),
  ),
  mutant(
    'follower commit: an uncommitted configuration is counted with',
    'ours',
    replication('isChangeInFlight(node)', '(isChangeInFlight(node) && false)', 'committableBy'),
  ),
  mutant(
    'follower commit: a leader whose reads do not wait reports its durable index',
    'ours',
    replication(' || node.settings.followerCommit !== true', '', 'committableBy'),
  ),
  mutant(
    'follower commit: a member of an older build is not sent the commit index',
    'ours',
    replication('canSelfCommit !== true ||', '(canSelfCommit !== true && false) ||', 'committableBy'),
  ),
  mutant(
    "follower commit: the previous leader's durable index is kept",
    'ours',
    inFile('follower')(' && term === node.currentTerm', '', 'handleLeaderContact'),
  ),
  mutant(
    'follower commit: a command of a level that only a follower has applied is refused as invalid',
    'ours',
    inFile('admission')(' && this.#levelIndex <= lastApplied', '', 'admit'),
  ),
  mutant(
    'follower commit: a read does not wait for what a follower may have committed',
    'ours',
    inFile('reads')('if (node.commitIndex < round.awaitedIndex) return', '', 'endRoundIfConfirmed'),
  ),
]
