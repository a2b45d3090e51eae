/**
 * Actions that a scenario performs by itself, at moments that a user could not hit. The nodes' reactions are not
 * scripted.
 */
import type { Millis } from '../../../shared/raft/types.ts'
import type { ClusterFrame, UserAction } from '../../../shared/trace/types.ts'

/**
 * Actions and their moment. `settled` is the first frame in which all nodes follow a leader and have committed their
 * logs.
 */
export interface Cue {
  /** Checked at the time of the previous cue, and then after every event. Frames include the messages in flight. */
  readonly when: (now: ClusterFrame, settled: ClusterFrame) => boolean
  /** Whether the run is the intended one when the cue fires. If not, the search goes on to the next seed at once. */
  readonly expects?: (now: ClusterFrame, settled: ClusterFrame) => boolean
  /** A delay between the condition and the actions. */
  readonly afterMs?: Millis
  readonly actions?: (now: ClusterFrame, settled: ClusterFrame) => readonly UserAction[]
}

/** Cues fire in order. An action of the user cancels those that come after it. */
export interface Script {
  /** A seed that is known to work. The search starts there, so that the scenario opens quickly. */
  readonly seed: number
  /** What happens before the first frame. The scenario begins just after the last of these cues. */
  readonly prelude: readonly Cue[]
  /** What happens while the user watches. */
  readonly cues: readonly Cue[]
}

/** Marks an action as the script's, so that it can be told from the same action by the user. */
export function scripted(action: UserAction): UserAction & { readonly isScripted: true } {
  return { ...action, isScripted: true }
}

export function isScripted(action: UserAction): boolean {
  return 'isScripted' in action
}
