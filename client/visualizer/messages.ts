/** Classifies messages into the kinds that the diagram draws differently. */
import type { Flight, ClusterFrame } from '../../shared/trace/types.ts'
import { UNRECEIVED_MS } from './playback/timeline.ts'

/** `edit` is a proposal that a tab forwards to the leader. */
export type MessageKind =
  | 'entries'
  | 'beat'
  | 'stored'
  | 'ballot'
  | 'granted'
  | 'refused'
  | 'edit'
  | 'snapshot'
  | 'other'

export function kindOf({ type, yes, entries }: Pick<Flight, 'type' | 'yes' | 'entries'>): MessageKind {
  if (type === 'RequestVote') return 'ballot'
  if (type === 'RequestVoteReply') return yes === false ? 'refused' : 'granted'
  if (type === 'AppendEntries') return entries > 0 ? 'entries' : 'beat'
  if (type === 'AppendEntriesReply' || type === 'InstallSnapshotReply') return 'stored'
  if (type === 'InstallSnapshot') return 'snapshot'
  return type === 'Propose' ? 'edit' : 'other'
}

/** The fraction of its path that a lost message travels before it becomes a cross. */
export const LOST_SHARE = 0.45

/** The fraction of its path that a message has travelled at a moment. */
export function progressOf({ left, arrives }: Flight, at: number): number {
  if (arrives === null) return Math.min(1, (at - left) / UNRECEIVED_MS)
  return arrives <= left ? 1 : Math.min(1, Math.max(0, (at - left) / (arrives - left)))
}

export function isCross(flight: Flight, at: number, isLost: (flight: Flight) => boolean): boolean {
  return progressOf(flight, at) >= LOST_SHARE && isLost(flight)
}

const REPLICATION_KINDS: readonly MessageKind[] = ['beat', 'entries', 'stored']

/**
 * The message kinds in the legend, apart from votes. Common kinds stay listed, so that the legend does not flicker. An
 * edit that is not in flight gives its place to a rarer kind, or to the cross.
 */
export function legendKinds({ nodes, flights }: ClusterFrame, hasCross = false): readonly MessageKind[] {
  const inFlight = new Set(flights.map(kindOf))
  const hasLeader = nodes.some(({ state, role }) => state === 'up' && role === 'leader')
  const replication = hasLeader || REPLICATION_KINDS.some((kind) => inFlight.has(kind)) ? REPLICATION_KINDS : []
  const last = (['snapshot', 'other', 'edit'] as const).filter((kind) => inFlight.has(kind))
  return [...replication, ...(last.length === 0 && hasLeader && !hasCross ? (['edit'] as const) : last)]
}
