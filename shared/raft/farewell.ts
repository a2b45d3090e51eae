/**
 * Graceful shutdown (L4 to L10, L14). A closing tab hands over leadership and may remove its own node. After that, it
 * is treated like a crashed node.
 */
import { handleAppendEntries, matchesOf } from './replication.ts'
import { campaignNow } from './election.ts'
import { isInEveryMajority } from './membership.ts'
import type { AppendEntries, Farewell } from './messages.ts'
import { configurationOf, isChangeInFlight, leaderOf, paced, IDLE_HEARTBEAT, type RaftNode } from './node.ts'
import { isQuorum, membersOf, without } from './quorum.ts'
import { aliveUntil } from './silence-timeouts.ts'
import { minPace } from './adaptive-timeout.ts'
import { leaveIdle } from './idle.ts'
import type { Leader, StepContext } from './step-context.ts'
import type { Entry, Millis, Moment, NodeId } from './types.ts'

/** Each successor campaigns this much later than the one before it, so that usually only the first has to. */
const SUCCESSOR_STEP_MS: Millis = 50
/** A member counts as reachable if it answered a message sent this recently. */
const REACHABLE_MS = 1_000

/** A node that is shutting down. */
export interface Leaver {
  readonly node: NodeId
  readonly incarnation: number
}

/**
 * Builds the graceful-shutdown messages that a node sends when its tab closes: one per remaining member, starting with
 * the first successor. Nothing here is persisted, so the node must never step again in this page. `fits` checks that a
 * message is small enough to be delivered during page unload.
 */
export function farewells(
  node: RaftNode,
  leavers: readonly Leaver[],
  moment: Moment,
  fits: (farewell: Farewell) => boolean,
): Farewell[] {
  const isLeaving = (id: NodeId): boolean => leavers.some((leaver) => leaver.node === id)
  const { role } = node
  const members = membersOf(configurationOf(node)).map((member) => member.node)
  const remainingMembers = members.filter((member) => !isLeaving(member))
  const successors = role.name === 'leader' ? successorsOf(node, role, isLeaving, moment) : []
  const farewellWithoutEntries = (to: NodeId): Farewell => {
    return { type: 'Farewell', from: node.id, to, term: node.currentTerm, nodes: leavers, successors, append: null }
  }
  const messages = [...successors, ...remainingMembers.filter((member) => !successors.includes(member))].map((to) => {
    const append = finalAppendFor(node, to, moment, (candidateAppend) =>
      fits({ ...farewellWithoutEntries(to), append: candidateAppend }),
    )
    return { ...farewellWithoutEntries(to), append }
  })
  return withOwnRemoval(node, messages, fits)
}

/**
 * Receiver of a graceful-shutdown message. If the farewell covers the leader, the follower forgets that leader and
 * campaigns according to its rank among the successors. This is only a hint: the election rules still apply.
 */
export function handleFarewell(ctx: StepContext, farewell: Farewell): void {
  const { node, moment } = ctx
  if (farewell.append !== null) handleAppendEntries(ctx, farewell.append)
  if (farewell.term < node.currentTerm || node.role.name === 'leader') return
  const leader = leaderOf(node)
  if (leader === null || !farewell.nodes.some((leaver) => leaver.node === leader)) return
  leaveIdle(ctx)
  const rank = farewell.successors.indexOf(node.id)
  const { role } = node
  if (role.name !== 'follower') return
  node.role = { ...role, leader: null, heardAt: -Infinity, reason: 'leader-gone' }
  if (rank === 0) campaignNow(ctx, 'transfer')
  else if (rank > 0) node.role = { ...node.role, deadline: moment.now + successorDelay(node, rank) }
}

/**
 * The election delay for the successor of this `rank` (0 is first). An unranked node gets 0, but may not campaign
 * anyway.
 */
export function successorDelay(node: RaftNode, rank: number): Millis {
  return Math.max(rank, 0) * paced(node, SUCCESSOR_STEP_MS)
}

/** The remaining voters that replied recently, longest log first. */
function successorsOf(node: RaftNode, role: Leader, isLeaving: (id: NodeId) => boolean, { now }: Moment): NodeId[] {
  const aliveCutoff = now - Math.max(REACHABLE_MS, minPace(node)) - (node.rests ? IDLE_HEARTBEAT : 0)
  return configurationOf(node)
    .voters.map((voter) => ({ id: voter.node, progress: role.progress.get(voter.node) }))
    .filter(({ id, progress }) => !isLeaving(id) && progress !== undefined && aliveUntil(role, progress) > aliveCutoff)
    .sort((a, b) => b.progress!.matchIndex - a.progress!.matchIndex)
    .map(({ id }) => id)
}

/**
 * An AppendEntries with as many of the member's unacknowledged entries as fit. Null if the log no longer holds them.
 */
function finalAppendFor(
  node: RaftNode,
  to: NodeId,
  moment: Moment,
  fits: (append: AppendEntries) => boolean,
): AppendEntries | null {
  const progress = node.role.name === 'leader' ? node.role.progress.get(to) : undefined
  if (progress === undefined || progress.state === 'probe') return null
  const prevLogIndex = progress.matchIndex
  const prevLogTerm = node.log.termAt(prevLogIndex)
  if (prevLogTerm === null) return null
  const appendWith = (entries: readonly Entry[]): AppendEntries => ({
    type: 'AppendEntries',
    quiet: false,
    from: node.id,
    to,
    term: node.currentTerm,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: node.commitIndex,
    sentAt: moment.now,
    matches: matchesOf(node),
    pace: node.pace,
  })
  let entries: readonly Entry[] = []
  for (let index = prevLogIndex + 1; index <= node.log.lastIndex; index++) {
    const extendedEntries = [...entries, node.log.at(index)!]
    if (!fits(appendWith(extendedEntries))) break
    entries = extendedEntries
  }
  const finalAppend = appendWith(entries)
  return fits(finalAppend) ? finalAppend : null
}

/**
 * Appends the leader's own removal to the farewells, but only if the others need it to keep a quorum (L7). It requires
 * that every receiver gets all missing entries, the leader has committed in its term, no change is in flight (but see
 * L14), and the receivers are a majority of the new configuration but not of the old one. In practice that means two
 * voters.
 */
function withOwnRemoval(node: RaftNode, messages: Farewell[], fits: (farewell: Farewell) => boolean): Farewell[] {
  const oldConfiguration = configurationOf(node)
  const newConfiguration = without(oldConfiguration, node.id)
  const mayRemoveSelf =
    node.role.name === 'leader' &&
    node.log.termAt(node.commitIndex) === node.currentTerm &&
    (!isChangeInFlight(node) || hasDurableTwoVoterConfiguration(node)) &&
    newConfiguration.voters.length > 0
  if (!mayRemoveSelf) return messages
  const index = node.log.lastIndex + 1
  const time = node.log.lastTime
  const removalEntry: Entry = {
    index,
    term: node.currentTerm,
    time,
    body: { type: 'configuration', configuration: newConfiguration },
  }
  const messagesWithRemoval = messages.map((farewell) => {
    const { append } = farewell
    if (append === null || append.prevLogIndex + append.entries.length !== node.log.lastIndex) return farewell
    const extendedFarewell = { ...farewell, append: { ...append, entries: [...append.entries, removalEntry] } }
    return fits(extendedFarewell) ? extendedFarewell : farewell
  })
  const getsRemoval = (id: NodeId): boolean =>
    messagesWithRemoval.some((farewell, i) => farewell.to === id && farewell !== messages[i])
  return isQuorum(newConfiguration, getsRemoval) && !isQuorum(oldConfiguration, getsRemoval)
    ? messagesWithRemoval
    : messages
}

/**
 * True if the leader has stored a configuration of itself and one other voter, and nobody can have been elected without
 * it (L14). After a restart it then needs that voter's vote. A leader whose disk still names it as the only voter would
 * elect itself beside its successor.
 */
function hasDurableTwoVoterConfiguration(node: RaftNode): boolean {
  const durableConfiguration = node.configurations.findLast(({ index }) => index <= node.saves.durable.lastIndex)
  return durableConfiguration?.configuration.voters.length === 2 && isInEveryMajority(node)
}
