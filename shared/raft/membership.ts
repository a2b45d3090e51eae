/**
 * Single-server membership changes (dissertation 4.1, 4.2.2, with the 2015 correction). `shared/autopilot` decides
 * which change to make.
 */
import { configurationIndex, configurationOf, isChangeInFlight } from './node.ts'
import type { Progress, RaftNode } from './node.ts'
import { newProgress } from './election.ts'
import { isMember, isVoter, majorityOf, membersOf } from './quorum.ts'
import { appendAsLeader, becomeFollower, setProgress } from './step-context.ts'
import type { Leader, StepContext } from './step-context.ts'
import type { Configuration, Index, NodeId } from './types.ts'

/** How long a leader keeps replicating to a removed node, so that the node learns of its removal. */
const DEPARTING_MS = 5_000

/** Appends a configuration, which takes effect immediately. Does nothing if `isChangeAllowed` refuses it. */
export function changeConfiguration(turn: StepContext, at: Index, configuration: Configuration): void {
  const { node, moment } = turn
  if (node.role.name !== 'leader' || !isChangeAllowed(turn, at, configuration)) return
  appendAsLeader(turn, [{ type: 'configuration', configuration }])
  const { progress } = node.role
  const members = membersOf(configuration).map((member) => member.node)
  const next = new Map<NodeId, Progress>(progress)
  for (const member of members) {
    const known = next.get(member)
    if (member === node.id) continue
    const isBack = known !== undefined && known.departing !== null
    if (isBack) next.set(member, { ...known, departing: null, since: moment.now })
    else if (known === undefined) next.set(member, newProgress(node.settings, node.log.lastIndex, moment.now))
  }
  node.role = { ...node.role, progress: next }
  const departing = { index: node.log.lastIndex, until: moment.now + DEPARTING_MS }
  for (const [member, known] of next) if (!members.includes(member)) setProgress(turn, member, { ...known, departing })
}

/** Stops replicating to removed nodes that know of their removal, or after `DEPARTING_MS`. */
export function dropDeparted(turn: StepContext): void {
  const { node, moment } = turn
  if (node.role.name !== 'leader') return
  const gone = [...node.role.progress].filter(
    ([, { departing }]) => departing !== null && moment.now >= departing.until,
  )
  if (gone.length === 0) return
  const progress = new Map(node.role.progress)
  for (const [member] of gone) progress.delete(member)
  node.role = { ...node.role, progress }
}

/**
 * A leader that removed itself leads until the removal is committed, without counting itself, and then steps down
 * (dissertation 4.2.2).
 */
export function stepDownIfRemoved(turn: StepContext): void {
  const { node } = turn
  if (node.role.name !== 'leader' || isChangeInFlight(node) || isVoter(configurationOf(node), node.id)) return
  becomeFollower(turn, node.currentTerm, null)
}

/** True if the node is neither voter nor learner, and this can no longer be rolled back. */
export function isRemoved(node: RaftNode, member: NodeId): boolean {
  const inForce = configurationOf(node)
  return inForce.voters.length > 0 && !isMember(inForce, member) && !isChangeInFlight(node)
}

/**
 * True if every majority includes this node, in the latest committed configuration and in all later ones. Then no other
 * node can be elected, and nothing can commit without this one.
 */
export function isInEveryMajority({ id, configurations, commitIndex }: RaftNode): boolean {
  const settled = configurations.findLastIndex((placed) => placed.index <= commitIndex)
  return configurations.slice(Math.max(settled, 0)).every(({ configuration: { voters } }) => {
    return voters.some(({ node }) => node === id) && voters.length - 1 < majorityOf(voters.length)
  })
}

/**
 * Rules M3 to M8, M12 and M13. A leader that is in every majority may remove a voter while the previous change is still
 * uncommitted, because that change may be waiting for this very voter.
 */
function isChangeAllowed({ node }: StepContext, at: Index, next: Configuration): boolean {
  const inForce = configurationOf(node)
  const added = next.voters.filter((member) => !isVoter(inForce, member.node))
  const removed = inForce.voters.filter((member) => !isVoter(next, member.node))
  return (
    configurationIndex(node) === at &&
    (!isChangeInFlight(node) || (removed.length === 1 && isVoter(next, node.id) && isInEveryMajority(node))) &&
    node.log.termAt(node.commitIndex) === node.currentTerm &&
    (node.role as Leader).transfer === null &&
    added.length + removed.length <= 1 &&
    added.every((member) => member.votes && isMember(inForce, member.node)) &&
    next.voters.length > 0
  )
}
