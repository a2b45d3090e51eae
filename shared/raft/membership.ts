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

/**
 * Appends a configuration, which takes effect immediately. Does nothing if `isChangeAllowed` refuses it.
 * `expectedIndex` is the log index of the configuration to replace.
 */
export function changeConfiguration(ctx: StepContext, expectedIndex: Index, configuration: Configuration): void {
  const { node, moment } = ctx
  if (node.role.name !== 'leader' || !isChangeAllowed(ctx, expectedIndex, configuration)) return
  appendAsLeader(ctx, [{ type: 'configuration', configuration }])
  const { progress: oldProgressMap } = node.role
  const members = membersOf(configuration).map((member) => member.node)
  const progressMap = new Map<NodeId, Progress>(oldProgressMap)
  for (const member of members) {
    const progress = progressMap.get(member)
    if (member === node.id) continue
    const isRejoining = progress !== undefined && progress.departing !== null
    if (isRejoining) progressMap.set(member, { ...progress, departing: null, since: moment.now })
    else if (progress === undefined) progressMap.set(member, newProgress(node.settings, node.log.lastIndex, moment.now))
  }
  node.role = { ...node.role, progress: progressMap }
  const departing = { index: node.log.lastIndex, until: moment.now + DEPARTING_MS }
  for (const [id, progress] of progressMap) if (!members.includes(id)) setProgress(ctx, id, { ...progress, departing })
}

/** Stops replicating to removed nodes that know of their removal, or after `DEPARTING_MS`. */
export function dropDeparted(ctx: StepContext): void {
  const { node, moment } = ctx
  if (node.role.name !== 'leader') return
  const expiredDepartures = [...node.role.progress].filter(
    ([, { departing: departure }]) => departure !== null && moment.now >= departure.until,
  )
  if (expiredDepartures.length === 0) return
  const progressMap = new Map(node.role.progress)
  for (const [member] of expiredDepartures) progressMap.delete(member)
  node.role = { ...node.role, progress: progressMap }
}

/**
 * A leader that removed itself leads until the removal is committed, without counting itself, and then steps down
 * (dissertation 4.2.2).
 */
export function stepDownIfRemoved(ctx: StepContext): void {
  const { node } = ctx
  if (node.role.name !== 'leader' || isChangeInFlight(node) || isVoter(configurationOf(node), node.id)) return
  becomeFollower(ctx, node.currentTerm, null)
}

/** True if the node is neither voter nor learner, and this can no longer be rolled back. */
export function isRemoved(node: RaftNode, member: NodeId): boolean {
  const configuration = configurationOf(node)
  return configuration.voters.length > 0 && !isMember(configuration, member) && !isChangeInFlight(node)
}

/**
 * True if every majority includes this node, in the latest committed configuration and in all later ones. Then no other
 * node can be elected, and nothing can commit without this one.
 */
export function isInEveryMajority({ id, configurations, commitIndex }: RaftNode): boolean {
  const lastCommittedPosition = configurations.findLastIndex(
    (placedConfiguration) => placedConfiguration.index <= commitIndex,
  )
  return configurations.slice(Math.max(lastCommittedPosition, 0)).every(({ configuration: { voters } }) => {
    return voters.some(({ node }) => node === id) && voters.length - 1 < majorityOf(voters.length)
  })
}

/**
 * Rules M3 to M8, M12 and M13. A leader that is in every majority may remove a voter while the previous change is still
 * uncommitted, because that change may be waiting for this very voter.
 */
function isChangeAllowed({ node }: StepContext, expectedIndex: Index, newConfiguration: Configuration): boolean {
  const oldConfiguration = configurationOf(node)
  const addedVoters = newConfiguration.voters.filter((member) => !isVoter(oldConfiguration, member.node))
  const removedVoters = oldConfiguration.voters.filter((member) => !isVoter(newConfiguration, member.node))
  return (
    configurationIndex(node) === expectedIndex &&
    (!isChangeInFlight(node) ||
      (removedVoters.length === 1 && isVoter(newConfiguration, node.id) && isInEveryMajority(node))) &&
    node.log.termAt(node.commitIndex) === node.currentTerm &&
    (node.role as Leader).transfer === null &&
    addedVoters.length + removedVoters.length <= 1 &&
    addedVoters.every((member) => member.votes && isMember(oldConfiguration, member.node)) &&
    newConfiguration.voters.length > 0
  )
}
