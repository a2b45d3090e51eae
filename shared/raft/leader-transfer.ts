/** Leadership transfer (dissertation 3.10). */
import { configurationOf, paced } from './node.ts'
import { isVoter } from './quorum.ts'
import { send } from './step-context.ts'
import type { StepContext } from './step-context.ts'
import type { NodeId } from './types.ts'

/**
 * Starts a leadership transfer, during which proposals are refused. A new target replaces the current one. The current
 * target, this node and non-voters are ignored.
 */
export function beginTransfer({ node, moment }: StepContext, to: NodeId): void {
  const { role } = node
  if (role.name !== 'leader' || to === node.id || role.transfer?.to === to || !isVoter(configurationOf(node), to)) {
    return
  }
  node.role = { ...role, transfer: { to, until: moment.now + paced(node, node.settings.electionMax), asked: false } }
}

/**
 * Sends TimeoutNow once the target's log is complete. Gives up after an election timeout, or if the target is no longer
 * a voter.
 */
export function advanceTransfer(ctx: StepContext): void {
  const { node, moment } = ctx
  const { role } = node
  if (role.name !== 'leader' || role.transfer === null) return
  const { to, until: deadline, asked: isTimeoutNowSent } = role.transfer
  if (moment.now >= deadline || !isVoter(configurationOf(node), to)) {
    node.role = { ...role, transfer: null }
    return
  }
  if (isTimeoutNowSent || role.progress.get(to)?.matchIndex !== node.log.lastIndex) return
  send(ctx, { type: 'TimeoutNow', to, term: node.currentTerm, from: node.id })
  node.role = { ...role, transfer: { ...role.transfer, asked: true } }
}
