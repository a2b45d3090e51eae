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
export function propose(turn: StepContext, commands: readonly Command[]): void {
  const { node } = turn
  if (commands.length === 0) return
  const leader = leaderOf(node)
  if (leader !== null && leader !== node.id) {
    return send(turn, { type: 'Propose', to: leader, term: node.currentTerm, commands, from: node.id })
  }
  const accepted = accept(turn, commands)
  for (const { header } of commands.slice(accepted)) {
    turn.refused.push({ session: header.session, seq: header.seq, reason: refusalReason(node), expected: 0 })
  }
}

/** Handles commands forwarded by another node. They are never forwarded again, which prevents loops. */
export function handlePropose(turn: StepContext, { from, commands }: Propose): void {
  const { node } = turn
  const { id, currentTerm: term } = node
  for (const { header } of commands.slice(accept(turn, commands))) {
    const { session, seq } = header
    send(turn, {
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

export function mark(turn: StepContext, mark: Mark): void {
  const { role } = turn.node
  if (role.name === 'leader' && role.transfer === null) appendAsLeader(turn, [mark])
}

/**
 * The header of an entry that holds a part of the next command. No client has this session, and its first number is
 * never used.
 */
export const PART_HEADER: Header = { session: 'part', seq: 2, settled: 0 }

export const isPart = ({ header }: Command): boolean => header.session === PART_HEADER.session

/** How many more entries `uncommittedMax` allows. */
export const capacityOf = ({ settings, log, commitIndex }: RaftNode): number =>
  Math.max(settings.uncommittedMax - (log.lastIndex - commitIndex), 0)

/**
 * Appends as many commands as `uncommittedMax` allows, and returns how many. A command is never separated from its
 * parts.
 */
function accept(turn: StepContext, commands: readonly Command[]): number {
  const { node } = turn
  if (node.role.name !== 'leader' || node.role.transfer !== null) return 0
  let end = capacityOf(node)
  while (end > 0 && end < commands.length && isPart(commands[end - 1]!)) end++
  const accepted = commands.slice(0, end)
  appendAsLeader(
    turn,
    accepted.map((command) => ({ type: 'command', command })),
  )
  return accepted.length
}

function refusalReason(node: RaftNode): RefusalReason {
  return node.role.name === 'leader' ? 'busy' : 'not-leader'
}
