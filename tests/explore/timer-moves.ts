/** Timers as explicit moves. Deadlines never expire on their own (see keys.ts), and these functions make one expire. */
import type { Sent } from '../../shared/raft/flow-control.ts'
import type { Progress, RaftNode, Role } from '../../shared/raft/node.ts'
import type { Millis, NodeId } from '../../shared/raft/types.ts'

type Leader = Extract<Role, { name: 'leader' }>

/** Sets all of a node's deadlines to "never", so that only a move can trigger them (see keys.ts). */
export function withoutDeadlines(core: RaftNode, clock: Millis): RaftNode {
  const { role } = core
  const waits = { deadline: Infinity, graced: false }
  if (role.name === 'leader') {
    return {
      ...core,
      role: {
        ...role,
        ...waits,
        heartbeatDue: Infinity,
        rest: { ...role.rest, due: Infinity },
        stampedAt: clock,
        progress: sentLongAgo(role.progress),
      },
    }
  }
  if (role.name === 'follower') {
    return { ...core, role: { ...role, ...waits, heardAt: -Infinity, reason: 'timeout', matches: [] } }
  }
  return { ...core, role: { ...role, ...waits } }
}

/**
 * Backdates appends in flight, so that a refused one counts as lost immediately. This sends more than real time would,
 * never less.
 */
function sentLongAgo(progress: Leader['progress']): Leader['progress'] {
  const isFresh = ({ flow }: Progress): boolean => flow.underWay.some(({ sentAt }) => sentAt > -Infinity)
  if (![...progress.values()].some(isFresh)) return progress
  const underWay = ({ flow }: Progress): readonly Sent[] =>
    flow.underWay.map((sent) => ({ ...sent, sentAt: -Infinity }))
  return new Map(
    [...progress].map(([id, known]) => [id, { ...known, flow: { ...known.flow, underWay: underWay(known) } }]),
  )
}

/** Makes a leader's next heartbeat due, also for idle members. */
export function withHeartbeatDue({ role }: RaftNode): Role {
  return role.name === 'leader' ? { ...role, heartbeatDue: -Infinity, rest: { ...role.rest, due: -Infinity } } : role
}

/** Makes every member count as silent, as if its last ack were long ago. */
export function withSilentMembers(role: Role): Role {
  if (role.name !== 'leader') return role
  const silent = ([id, known]: [NodeId, Progress]): [NodeId, Progress] => [id, { ...known, ackedSentAt: -Infinity }]
  return { ...role, progress: new Map([...role.progress].map(silent)) }
}

/** True if this leader is waiting for a member's reply. */
export function awaitsReply({ role }: RaftNode): boolean {
  return (
    role.name === 'leader' &&
    [...role.progress.values()].some(({ state, flow }) => state === 'stream' && flow.underWay.length > 0)
  )
}
