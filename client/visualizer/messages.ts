/** Classifies messages into the kinds that the diagram draws differently. */
import type { Flight, ClusterFrame } from '../../shared/trace/types.ts'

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

const REPLICATION_KINDS: readonly MessageKind[] = ['beat', 'entries', 'stored']

/** The message kinds in the legend, apart from votes. Common kinds stay listed, so that the legend does not flicker. */
export function legendKinds({ nodes, flights }: ClusterFrame): readonly MessageKind[] {
  const inFlight = new Set(flights.map(kindOf))
  const hasLeader = nodes.some(({ state, role }) => state === 'up' && role === 'leader')
  const replication = hasLeader || REPLICATION_KINDS.some((kind) => inFlight.has(kind)) ? REPLICATION_KINDS : []
  const last = (['snapshot', 'other', 'edit'] as const).filter((kind) => inFlight.has(kind))
  return [...replication, ...(last.length === 0 && hasLeader ? (['edit'] as const) : last)]
}
