/** How long silence means nothing while the cluster rests (rest.ts), or has many members. */
import { configurationOf, paced, type Progress, type RaftNode, type Rest } from './node.ts'
import type { Millis } from './types.ts'

/** The least election timeout of a member that rests: it bears two lost heartbeats. */
const REST_PACE: Millis = 15_000
/** Timeouts are one pace long for every so many other members. Many tabs may keep a leader busy, and an election adds to the load (E31). */
const MEMBERS_A_PACE = 10

/** A time of the settings after which somebody who says nothing is missed: as it is at the pace in force, or at rest. */
export function patient(node: RaftNode, time: Millis): Millis {
  const { settings, pace, rests } = node
  return paced({ settings, pace: rests ? REST_PACE : pace * Math.max(1, otherMembers(node) / MEMBERS_A_PACE) }, time)
}

/** How many members a leader of this configuration sends to. */
export function otherMembers(node: RaftNode): number {
  const { voters, learners } = configurationOf(node)
  return voters.length + learners.length - 1
}

/** Until when a member is known to have been there: who answered the last heartbeat of a rest, until that ended. */
export function thereUntil({ rest }: { readonly rest: Rest }, { ackedSentAt }: Progress): Millis {
  return ackedSentAt >= rest.answered ? Math.max(ackedSentAt, rest.endedAt) : ackedSentAt
}
