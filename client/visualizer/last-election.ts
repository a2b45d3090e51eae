/** Finds the beginning of the newest election in a recording, so that people who missed it can start there. */
import type { Millis } from '../../shared/raft/types.ts'
import type { Sentence } from './playback/narrator.ts'

/** Events this long before the new leader belong to its election: a closed tab, expired timers, split votes. */
const BEFORE: Millis = 2_000

/**
 * The moment of its first sentence. Null if there was no election. If nobody led for longer than `BEFORE`, it begins when the last leader
 * was lost.
 */
export function lastElection(told: readonly Sentence[]): Millis | null {
  const end = told.findLastIndex(({ kind }) => kind === 'elected')
  if (end < 0) return null
  const calm = told.findLastIndex((sentence, nth) => nth < end && isCalm(sentence))
  const first = told.find((sentence, nth) => !isCalm(sentence) && (nth > calm || sentence.at >= told[end]!.at - BEFORE))
  return first!.at
}

function isCalm({ kind }: Sentence): boolean {
  return kind === 'heartbeat' || kind === 'log'
}
