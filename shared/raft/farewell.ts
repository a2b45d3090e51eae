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

export interface Leaver {
  readonly node: NodeId
  readonly incarnation: number
}

/**
 * Builds the messages that a node sends when its tab closes: one per remaining member, starting with the first
 * successor. Nothing here is persisted, so the node must never step again in this page. `fits` checks that a message is
 * small enough to be delivered during page unload.
 */
export function farewells(
  node: RaftNode,
  leaving: readonly Leaver[],
  moment: Moment,
  fits: (farewell: Farewell) => boolean,
): Farewell[] {
  const isLeaving = (id: NodeId): boolean => leaving.some((leaver) => leaver.node === id)
  const { role } = node
  const members = membersOf(configurationOf(node)).map((member) => member.node)
  const stay = members.filter((member) => !isLeaving(member))
  const successors = role.name === 'leader' ? successorsOf(node, role, isLeaving, moment) : []
  const plain = (to: NodeId): Farewell => {
    return { type: 'Farewell', from: node.id, to, term: node.currentTerm, nodes: leaving, successors, append: null }
  }
  const said = [...successors, ...stay.filter((member) => !successors.includes(member))].map((to) => {
    const append = suffixFor(node, to, moment, (append) => fits({ ...plain(to), append }))
    return { ...plain(to), append }
  })
  return withOwnRemoval(node, said, fits)
}

/**
 * If the farewell covers the leader, the follower forgets that leader and campaigns according to its rank among the
 * successors. This is only a hint: the election rules still apply.
 */
export function handleFarewell(turn: StepContext, farewell: Farewell): void {
  const { node, moment } = turn
  if (farewell.append !== null) handleAppendEntries(turn, farewell.append)
  if (farewell.term < node.currentTerm || node.role.name === 'leader') return
  const leader = leaderOf(node)
  if (leader === null || !farewell.nodes.some((leaver) => leaver.node === leader)) return
  leaveIdle(turn)
  const place = farewell.successors.indexOf(node.id)
  const { role } = node
  if (role.name !== 'follower') return
  node.role = { ...role, leader: null, heardAt: -Infinity, reason: 'leader-gone' }
  if (place === 0) campaignNow(turn, 'transfer')
  else if (place > 0) node.role = { ...node.role, deadline: moment.now + successorDelay(node, place) }
}

/**
 * The election delay for the successor of rank `place` (0 is first). An unranked node gets 0, but may not campaign
 * anyway.
 */
export function successorDelay(node: RaftNode, place: number): Millis {
  return Math.max(place, 0) * paced(node, SUCCESSOR_STEP_MS)
}

/** The remaining voters that replied recently, longest log first. */
function successorsOf(node: RaftNode, role: Leader, isLeaving: (id: NodeId) => boolean, { now }: Moment): NodeId[] {
  const heardSince = now - Math.max(REACHABLE_MS, minPace(node)) - (node.rests ? IDLE_HEARTBEAT : 0)
  return configurationOf(node)
    .voters.map((voter) => ({ id: voter.node, known: role.progress.get(voter.node) }))
    .filter(({ id, known }) => !isLeaving(id) && known !== undefined && aliveUntil(role, known) > heardSince)
    .sort((a, b) => b.known!.matchIndex - a.known!.matchIndex)
    .map(({ id }) => id)
}

/**
 * An AppendEntries with as many of the member's unacknowledged entries as fit. Null if the log no longer holds them.
 */
function suffixFor(
  node: RaftNode,
  to: NodeId,
  moment: Moment,
  fits: (append: AppendEntries) => boolean,
): AppendEntries | null {
  const known = node.role.name === 'leader' ? node.role.progress.get(to) : undefined
  if (known === undefined || known.state === 'probe') return null
  const prevLogIndex = known.matchIndex
  const prevLogTerm = node.log.termAt(prevLogIndex)
  if (prevLogTerm === null) return null
  const append = (entries: readonly Entry[]): AppendEntries => ({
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
    const more = [...entries, node.log.at(index)!]
    if (!fits(append(more))) break
    entries = more
  }
  const whole = append(entries)
  return fits(whole) ? whole : null
}

/**
 * Appends the leader's own removal to the farewells, but only if the others need it to keep a quorum (L7). It requires
 * that every receiver gets all missing entries, the leader has committed in its term, no change is in flight (but see
 * L14), and the receivers are a majority of the new configuration but not of the old one. In practice that means two
 * voters.
 */
function withOwnRemoval(node: RaftNode, said: Farewell[], fits: (farewell: Farewell) => boolean): Farewell[] {
  const inForce = configurationOf(node)
  const next = without(inForce, node.id)
  const mayChange =
    node.role.name === 'leader' &&
    node.log.termAt(node.commitIndex) === node.currentTerm &&
    (!isChangeInFlight(node) || isStoredPair(node)) &&
    next.voters.length > 0
  if (!mayChange) return said
  const index = node.log.lastIndex + 1
  const time = node.log.lastTime
  const removal: Entry = { index, term: node.currentTerm, time, body: { type: 'configuration', configuration: next } }
  const removing = said.map((farewell) => {
    const { append } = farewell
    if (append === null || append.prevLogIndex + append.entries.length !== node.log.lastIndex) return farewell
    const longer = { ...farewell, append: { ...append, entries: [...append.entries, removal] } }
    return fits(longer) ? longer : farewell
  })
  const getsRemoval = (id: NodeId): boolean =>
    removing.some((farewell, i) => farewell.to === id && farewell !== said[i])
  return isQuorum(next, getsRemoval) && !isQuorum(inForce, getsRemoval) ? removing : said
}

/**
 * True if the leader has stored a configuration of itself and one other voter, and nobody can have been elected without
 * it (L14). After a restart it then needs that voter's vote. A leader whose disk still names it as the only voter would
 * elect itself beside its successor.
 */
function isStoredPair(node: RaftNode): boolean {
  const stored = node.configurations.findLast(({ index }) => index <= node.saves.durable.lastIndex)
  return stored?.configuration.voters.length === 2 && isInEveryMajority(node)
}
