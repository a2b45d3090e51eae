/**
 * Proposals. All changes go through the leader (5.1, 8). The outcome is read from the log when the entry is applied.
 */
import type { Propose, RefusalReason } from './messages.ts'
import { leaderOf } from './node.ts'
import type { RaftNode } from './node.ts'
import { appendAsLeader, send } from './step-context.ts'
import type { StepContext } from './step-context.ts'
import type { Command, Header, Mark } from './types.ts'

/**
 * Handles commands from local clients. A leader appends them and a follower forwards them to its leader. Without a
 * known leader they are refused.
 */
export function propose(ctx: StepContext, commands: readonly Command[]): void {
  const { node } = ctx
  if (commands.length === 0) return
  const leader = leaderOf(node)
  if (leader !== null && leader !== node.id) {
    return send(ctx, { type: 'Propose', to: leader, term: node.currentTerm, commands, from: node.id })
  }
  const acceptedCount = appendCommands(ctx, commands)
  for (const { header } of commands.slice(acceptedCount)) {
    ctx.refused.push({ session: header.session, seq: header.seq, reason: refusalReason(node), expected: 0 })
  }
}

/** Handles commands forwarded by another node. They are never forwarded again, which prevents loops. */
export function handlePropose(ctx: StepContext, { from, commands }: Propose): void {
  const { node } = ctx
  const { id, currentTerm: term } = node
  for (const { header } of commands.slice(appendCommands(ctx, commands))) {
    const { session, seq } = header
    send(ctx, {
      type: 'ProposeRefused',
      to: from,
      term,
      session,
      seq,
      reason: refusalReason(node),
      expected: 0,
      from: id,
    })
  }
}

/** Appends a control entry (a level or a checksum), if this node leads and is not transferring leadership. */
export function mark(ctx: StepContext, mark: Mark): void {
  const { role } = ctx.node
  if (role.name === 'leader' && role.transfer === null) appendAsLeader(ctx, [mark])
}

/**
 * The header of an entry that holds a part of the next command. No client has this session, and its first number is
 * never used.
 */
export const PART_HEADER: Header = { session: 'part', seq: 2, settled: 0 }

/** True if the command is a fragment of a larger one. */
export const isPart = ({ header }: Command): boolean => header.session === PART_HEADER.session

/** How many more entries `uncommittedMax` allows. */
export const capacityOf = ({ settings, log, commitIndex }: RaftNode): number =>
  Math.max(settings.uncommittedMax - (log.lastIndex - commitIndex), 0)

/**
 * Appends as many commands as `uncommittedMax` allows, and returns how many. A command is never separated from its
 * parts.
 */
function appendCommands(ctx: StepContext, commands: readonly Command[]): number {
  const { node } = ctx
  if (node.role.name !== 'leader' || node.role.transfer !== null) return 0
  let acceptedCount = capacityOf(node)
  while (acceptedCount > 0 && acceptedCount < commands.length && isPart(commands[acceptedCount - 1]!)) acceptedCount++
  const acceptedCommands = commands.slice(0, acceptedCount)
  appendAsLeader(
    ctx,
    acceptedCommands.map((command) => ({ type: 'command', command })),
  )
  return acceptedCommands.length
}

function refusalReason(node: RaftNode): RefusalReason {
  return node.role.name === 'leader' ? 'busy' : 'not-leader'
}
