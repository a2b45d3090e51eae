/** Mutants for bugs in how followers learn what is committed. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const replication = inFile('replication')

const ANNOUNCE = 'if (shouldAnnounce && committable > known.commitSent) sendAppend(turn, member, [], isQuiet(known))'
const AHEAD = 'return matchIndex < overtaken ? 0 : nextIndex - 1'
const ANSWERS = 'if (!append.quiet) acknowledge(turn, append, matchIndex)'
const QUIET = "return state === 'stream' && departing === null"

export const COMMIT_INDEX: readonly Mutant[] = [
  mutant(
    'a commit index is sent with the next heartbeat only',
    'ours',
    replication(ANNOUNCE, 'void [shouldAnnounce, known, committable, isQuiet]', 'replicate'),
  ),
  mutant(
    'a commit index is sent before an entry can carry it',
    'ours',
    replication(
      'const shouldAnnounce = node.commitIndex === turn.before.commitIndex ||',
      'const shouldAnnounce = true ||',
      'replicate',
    ),
  ),
  mutant(
    'a commit index waits for the ack of the entries it commits',
    'ours',
    replication(AHEAD, 'void nextIndex\n  return matchIndex < overtaken ? 0 : matchIndex', 'maxCommitToSend'),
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
      'commitSent: Math.min(known.commitSent, commitIndex)',
      'commitSent: Math.max(known.commitSent, 0 * commitIndex)',
      'mismatched',
    ),
  ),
  mutant(
    'a member that refused a commit index which overtook entries gets it again and again',
    'ours',
    replication('overtaken: known.nextIndex - 1', 'overtaken: known.matchIndex', 'mismatched'),
  ),
  mutant(
    'after a refusal, the leader assumes that the member knows the commit index',
    'ours',
    replication(
      'commitSent: Math.min(known.commitSent, commitIndex)',
      'commitSent: Math.min(known.commitSent, known.matchIndex + 0 * commitIndex)',
      'mismatched',
    ),
  ),
  mutant(
    'a message that waits for a slow disk counts as lost',
    'ours',
    inFile('flowControl')('underWay.find(({ last }) => last > index)', 'underWay.find(({ last }) => last > 0 * index)'),
  ),
  mutant(
    'a member answers a commit index although it agrees with it',
    'ours',
    replication(ANSWERS, 'acknowledge(turn, append, matchIndex)', 'handleAppendEntries'),
  ),
  mutant(
    'only messages with entries are answered',
    'ours',
    replication(ANSWERS, 'if (append.entries.length > 0) acknowledge(turn, append, matchIndex)', 'handleAppendEntries'),
  ),
  mutant(
    'a probe need not be answered',
    'ours',
    replication(QUIET, 'void state\n  return departing === null', 'isQuiet'),
  ),
  mutant(
    'a node that is about to be removed does not answer a commit index',
    'ours',
    replication(QUIET, "void departing\n  return state === 'stream'", 'isQuiet'),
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
    replication(' && node.log.termAt(stored) === node.currentTerm', '', 'commitAsFollower'),
  ),
  mutant(
    'follower commit: two nodes count as a majority of any number of voters',
    'ours',
    replication(
      'isQuorum(inForce, (voter) => voter === node.id || voter === member)',
      'isQuorum(inForce, () => true)',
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
    replication('counts !== true ||', '(counts !== true && false) ||', 'committableBy'),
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
    inFile('reads')('if (node.commitIndex < round.awaitedIndex) return', '', 'endRound'),
  ),
]
