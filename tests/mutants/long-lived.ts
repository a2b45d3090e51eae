/** Mutants that show only in clusters that have been running for long. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const members = inFile('memberHealth')
const proposal = inFile('proposal')

export const LONG_LIVED: readonly Mutant[] = [
  mutant(
    'the time of an ack is kept as 32 bits',
    'ours',
    members(
      'Math.max(peer.ackedSentAt, peer.since, asksSince)',
      'Math.max(peer.ackedSentAt | 0, peer.since | 0, asksSince | 0)',
      'lastContact',
    ),
  ),
  mutant(
    'a log that is all in a snapshot ends in term 0',
    'ours',
    inFile('log')(
      'this.lastIndex === this.base.index ? this.base.term',
      'this.lastIndex === this.base.index ? 0',
      'lastTerm',
    ),
  ),
  mutant(
    'a leader skips back by at most 64 entries',
    'ours',
    inFile('replication')(
      'rejection.prevLogIndex - 1), progress.matchIndex)',
      'rejection.prevLogIndex - 1), rejection.prevLogIndex - 64, progress.matchIndex)',
      'progressAfterRejection',
    ),
  ),
  mutant(
    "a proposal restarts its node's timer",
    'thesis 3.4',
    proposal(
      'const leader = leaderOf(node)',
      "const leader = leaderOf(node)\n  if (node.role.name === 'follower') node.role = { ...node.role, deadline: ctx.moment.now + node.settings.electionMax }",
      'propose',
    ),
  ),
  mutant(
    'a newcomer that reads of members before it takes itself for removed',
    'ours',
    inFile('hostedNodes')(
      'other !== main && (other === node.id || isEstablishedLeader)',
      '(other === node.id || isEstablishedLeader)',
      'removedNodes',
    ),
  ),
]
