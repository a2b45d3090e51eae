/** Leaving (L4 to L10). A tab that closes hands over leadership and may remove itself. To the others it then looks like a crash. */
import { answerAppend, matchesOf } from './replication.ts'
import { campaignNow } from './election.ts'
import type { AppendEntries, Farewell } from './messages.ts'
import { configurationOf, isChangeInFlight, leaderOf, paced, REST_HEARTBEAT, type RaftNode } from './node.ts'
import { isQuorum, membersOf, without } from './quorum.ts'
import { thereUntil } from './silence-timeouts.ts'
import { leastPace } from './adaptive-timeout.ts'
import { rouse } from './idle.ts'
import type { Leader, Turn } from './step-context.ts'
import type { Entry, Millis, Moment, NodeId } from './types.ts'

/** Each successor campaigns this much later than the one before it, so that usually only the first has to. */
const SUCCESSOR_STEP_MS: Millis = 50
/** A member counts as reachable if it answered a message sent this recently. */
const HEARD_MS = 1_000

export interface Leaver {
  readonly node: NodeId
  readonly incarnation: number
}

/**
 * The messages that a node sends when its tab closes: one to each member that stays, the first successor's first. Nothing of this is
 * saved, and the node must never step again in this page. `fits` tells whether a message is small enough to be delivered while the page
 * closes.
 */
export function farewells(node: RaftNode, leaving: readonly Leaver[], moment: Moment, fits: (farewell: Farewell) => boolean): Farewell[] {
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
 * The leader is leaving. The follower forgets it and campaigns when its turn comes. This is only a hint: the rules of elections still
 * hold.
 */
export function hearFarewell(turn: Turn, farewell: Farewell): void {
  const { node, moment } = turn
  if (farewell.append !== null) answerAppend(turn, farewell.append)
  if (farewell.term < node.currentTerm || node.role.name === 'leader') return
  const leader = leaderOf(node)
  if (leader === null || !farewell.nodes.some((leaver) => leaver.node === leader)) return
  rouse(turn)
  const place = farewell.successors.indexOf(node.id)
  const { role } = node
  if (role.name !== 'follower') return
  node.role = { ...role, leader: null, heardAt: -Infinity, reason: 'leader-gone' }
  if (place === 0) campaignNow(turn, 'transfer')
  else if (place > 0) node.role = { ...node.role, deadline: moment.now + successorWaits(node, place) }
}

/** How long the successor at this place (0 is the first) waits before it campaigns. A node without a place may not campaign anyway. */
export function successorWaits(node: RaftNode, place: number): Millis {
  return Math.max(place, 0) * paced(node, SUCCESSOR_STEP_MS)
}

/** Voters that stay and answered recently, the longest logs first. */
function successorsOf(node: RaftNode, role: Leader, isLeaving: (id: NodeId) => boolean, { now }: Moment): NodeId[] {
  const heardSince = now - Math.max(HEARD_MS, leastPace(node)) - (node.rests ? REST_HEARTBEAT : 0)
  return configurationOf(node)
    .voters.map((voter) => ({ id: voter.node, known: role.progress.get(voter.node) }))
    .filter(({ id, known }) => !isLeaving(id) && known !== undefined && thereUntil(role, known) > heardSince)
    .sort((a, b) => b.known!.matchIndex - a.known!.matchIndex)
    .map(({ id }) => id)
}

/** As many of the entries that a member has not acked as fit, in order. Null if the log no longer holds them. */
function suffixFor(node: RaftNode, to: NodeId, moment: Moment, fits: (append: AppendEntries) => boolean): AppendEntries | null {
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
 * Adds the leader's own removal to the farewells, but only where this lets the others go on (L7): every receiver gets all missing
 * entries, the leader has committed in its term, no change is in flight, and the receivers are a majority without the leader but not with
 * it. In practice that means two voters.
 */
function withOwnRemoval(node: RaftNode, said: Farewell[], fits: (farewell: Farewell) => boolean): Farewell[] {
  const inForce = configurationOf(node)
  const next = without(inForce, node.id)
  const mayChange =
    node.role.name === 'leader' &&
    node.log.termAt(node.commitIndex) === node.currentTerm &&
    !isChangeInFlight(node) &&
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
  const hears = (id: NodeId): boolean => removing.some((farewell, i) => farewell.to === id && farewell !== said[i])
  return isQuorum(next, hears) && !isQuorum(inForce, hears) ? removing : said
}
