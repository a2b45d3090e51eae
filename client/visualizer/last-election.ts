/** Finds the start of the latest election in a recording, so that the user can replay it. */
import type { Millis } from '../../shared/raft/types.ts'
import type { Sentence } from './playback/narrator.ts'

/** Events this long before the new leader belong to its election: a closed tab, expired timers, split votes. */
const LEAD_IN_MS: Millis = 2_000

/**
 * The time of the latest election's first sentence, or null if there was none. If the cluster was leaderless for longer
 * than `LEAD_IN_MS`, the election starts when the previous leader was lost.
 */
export function lastElection(sentences: readonly Sentence[]): Millis | null {
  const end = sentences.findLastIndex(({ kind }) => kind === 'elected')
  if (end < 0) return null
  const lastSteady = sentences.findLastIndex((sentence, nth) => nth < end && isSteadyState(sentence))
  const first = sentences.find(
    (sentence, nth) => !isSteadyState(sentence) && (nth > lastSteady || sentence.at >= sentences[end]!.at - LEAD_IN_MS),
  )
  return first!.at
}

function isSteadyState({ kind }: Sentence): boolean {
  return kind === 'heartbeat' || kind === 'log'
}
