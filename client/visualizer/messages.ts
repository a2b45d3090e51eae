/** The kinds of messages that are drawn differently. */
import type { Flight, ClusterFrame } from '../../shared/trace/types.ts'

/** `edit`: one that a tab sends to the leader. */
export type MessageKind = 'entries' | 'beat' | 'stored' | 'ballot' | 'granted' | 'refused' | 'edit' | 'other'

export function kindOf({ type, yes, entries }: Pick<Flight, 'type' | 'yes' | 'entries'>): MessageKind {
  if (type === 'RequestVote') return 'ballot'
  if (type === 'RequestVoteReply') return yes === false ? 'refused' : 'granted'
  if (type === 'AppendEntries') return entries > 0 ? 'entries' : 'beat'
  if (type === 'AppendEntriesReply') return 'stored'
  return type === 'Propose' ? 'edit' : 'other'
}

const OF_LEADERS: readonly MessageKind[] = ['beat', 'entries', 'stored']

/** What the legend explains besides votes. It stays the same while messages come and go, except for rare ones. */
export function explained({ nodes, flights }: ClusterFrame): readonly MessageKind[] {
  const under = new Set(flights.map(kindOf))
  const isLed = nodes.some(({ state, role }) => state === 'up' && role === 'leader')
  const ofLeaders = isLed || OF_LEADERS.some((kind) => under.has(kind)) ? OF_LEADERS : []
  const last = (['other', 'edit'] as const).filter((kind) => under.has(kind))
  return [...ofLeaders, ...(last.length === 0 && isLed ? (['edit'] as const) : last)]
}
