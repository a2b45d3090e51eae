/**
 * Prevents a sole voter from reusing a term (G11). It elects itself without other votes, and cannot tell whether its
 * disk was restored from a backup. Continuing from the stored term could write different entries at indexes and terms
 * that its followers already have.
 */
import { configurationsIn } from '../raft/node.ts'
import { membersOf } from '../raft/quorum.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { configurationIn } from './stored-log.ts'
import type { SupervisorOptions } from './options.ts'

/**
 * Two starts from the same backup pick the same term with probability 1 / SKIP_MAX. Divergence detection covers that
 * case (R22, C23).
 */
const SKIP_MAX = 2 ** 16

/** How many terms a stored node skips when it starts. */
export function termsToSkip(saved: Replayed, { clock, device }: Pick<SupervisorOptions, 'clock' | 'device'>): number {
  const { voters } = configurationIn(saved)
  const isSoleVoter = voters.length === 1 && voters[0]!.node === saved.node
  // A cluster's first node has sent no messages before its first election.
  if (!isSoleVoter || saved.term <= 1) return 0
  // A list that has never left this browser has no followers elsewhere. Keep its terms small, for users who watch
  // elections.
  if (device !== 'server' && !wasShared(saved)) return 0
  return 1 + Math.floor(clock.random() * SKIP_MAX)
}

/** True if the log names another machine, or is compacted and may have named one. */
function wasShared({ entries, compaction, machine }: Replayed): boolean {
  const members = configurationsIn(entries).flatMap(({ configuration }) => membersOf(configuration))
  return compaction !== null || members.some((member) => member.machine !== machine)
}
