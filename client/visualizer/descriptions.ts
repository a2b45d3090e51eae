/** The visualizer's dictionary sections, and functions that describe a frame in text. */
import type { NodeId } from '../../shared/raft/types.ts'
import { isCut, isJoining, leaderIn } from './playback/queries.ts'
import type { Cell, DrawnNode, Edit, ClusterFrame } from '../../shared/trace/types.ts'
import { CLUSTER, isLargeTerm } from '../ui/messages/cluster.ts'
import { sentences } from '../ui/messages/general.ts'
import { isolate } from '../ui/messages/user-text.ts'
import type { MessageKind } from './messages.ts'
import { visualizerTexts } from './i18n/texts.svelte.ts'

export const VIEWER = visualizerTexts('viewer')
/** Texts for the live view of a list's real tabs. */
export const REAL = visualizerTexts('real')
export const TABLE = visualizerTexts('table')
export const TOOLS = visualizerTexts('tools')
export const LEGEND = visualizerTexts('legend')
export const MARKS = visualizerTexts('marks')
export const GUIDE = visualizerTexts('guide')
export const FILES = visualizerTexts('files')
/** Narration of recordings and scenarios. */
export const NARRATION = visualizerTexts('narration')
const ROLES = visualizerTexts('roles')
const STATUS = visualizerTexts('status')
const OUTLINE = visualizerTexts('outline')
const EDITS = visualizerTexts('edits')

export function displayModes(): readonly { readonly value: 'picture' | 'text'; readonly label: string }[] {
  return [
    { value: 'picture', label: VIEWER.picture },
    { value: 'text', label: VIEWER.text },
  ]
}

/** Formats elapsed time, for example `0.181 s`. */
export function seconds(at: number): string {
  return `${(at / 1_000).toFixed(3)} s`
}

function roleOf(node: DrawnNode): keyof typeof ROLES {
  if (node.state !== 'up') return node.state
  if (isJoining(node) || (node.voters.length > 0 && !node.voters.includes(node.id))) return 'learner'
  // A pre-candidate is shown as a follower: it has not started a new term, and may never do so.
  return node.role === 'pre-candidate' ? 'follower' : node.role
}

export function roleName(node: DrawnNode): string {
  return node.state === 'up' && isJoining(node) ? NARRATION.membership.joining : ROLES[roleOf(node)]
}

/** Marks the quoted parts of a sentence as user-written text. */
export function quoted(sentence: string): string {
  return sentence.replaceAll(
    /([“„«「])([^”“»」]+)([”“»」])/g,
    (_, from: string, written: string, to: string) => from + isolate(written) + to,
  )
}

/** The status line below a node: its role and its most relevant detail. */
export function nodeStatus(node: DrawnNode, frame: ClusterFrame, nameOf: (id: NodeId) => string): string {
  return withDetail(node, detailOf(node, frame, nameOf) ?? timeLeft(node, frame))
}

/** Like `nodeStatus`, without the remaining timeout, which changes in every frame. */
export function nodeStatusWhilePlaying(node: DrawnNode, frame: ClusterFrame, nameOf: (id: NodeId) => string): string {
  return withDetail(node, detailOf(node, frame, nameOf))
}

/** Like `nodeStatus`, shortened for narrow layouts by omitting "Follower", or any role before a large term. The diagram shows it too. */
export function briefNodeStatus(node: DrawnNode, frame: ClusterFrame, nameOf: (id: NodeId) => string): string {
  const all = nodeStatus(node, frame, nameOf)
  return all.length > BRIEF_MAX && (roleOf(node) === 'follower' || isLargeTerm(node.term))
    ? (detailOf(node, frame, nameOf) ?? timeLeft(node, frame) ?? all)
    : all
}

/** The length of "Follower, term 10". */
const BRIEF_MAX = 18

function withDetail(node: DrawnNode, detail: string | null): string {
  return detail === null ? roleName(node) : STATUS.after(roleName(node), detail)
}

/** The detail after a node's role. Null if the node is down or paused, or only waiting for its election timer. */
function detailOf(node: DrawnNode, { nodes, faults }: ClusterFrame, nameOf: (id: NodeId) => string): string | null {
  if (node.state !== 'up') return null
  if (node.role === 'pre-candidate') return STATUS.preVote(node.term + 1)
  if (node.role !== 'follower') return STATUS.term(node.term)
  if (roleOf(node) === 'learner') return STATUS.noVote
  const asked = nodes.find(({ id }) => id === node.votedFor)
  if (asked?.role === 'candidate' && asked.term === node.term) return STATUS.votedFor(nameOf(asked.id))
  const hasLeader = nodes.some(
    ({ id, role, state }) => id === node.leader && role === 'leader' && state === 'up' && !isCut(faults, id, node.id),
  )
  return hasLeader || node.deadline === null ? STATUS.term(node.term) : null
}

/** The time until the node's election timer expires. Null if it is not running. */
export function timeLeft({ state, deadline }: DrawnNode, { at }: Pick<ClusterFrame, 'at'>): string | null {
  return state !== 'up' || deadline === null ? null : STATUS.left(Math.max(0, Math.ceil(deadline - at)))
}

/** Summarizes a frame for screen readers. */
export function outline({ nodes }: ClusterFrame, nameOf: (id: NodeId) => string): string {
  const leaders = nodes.filter(({ role, state }) => role === 'leader' && state === 'up')
  const candidates = nodes.filter(({ role, state }) => role === 'candidate' && state === 'up')
  const roles = [
    ...leaders.map(({ id, term }) => OUTLINE.leads(nameOf(id), term)),
    ...candidates.map(({ id, term, votes, voters }) =>
      OUTLINE.campaigns(nameOf(id), term, votes.length, voters.length),
    ),
  ]
  return roles.length > 0 ? sentences(...roles) : noLeaderAmong(nodes)
}

/** An unknown node may be the leader. */
function noLeaderAmong(nodes: readonly DrawnNode[]): string {
  return nodes.some(({ state }) => state === 'unknown') ? CLUSTER.noLeader : OUTLINE.noLeader
}

export function editStatus({ agreed }: Edit): string {
  return agreed ? EDITS.committed : EDITS.waits
}

/** The description of a log cell. */
export function describeEntry(
  index: number,
  { term, kind, text }: Cell,
  committed: boolean,
  stored: number,
  of: number,
): string {
  return EDITS.entry(index, term, kind, text, stored, of, committed)
}

/** Says whether the nodes on one side of a partition can commit on their own. */
export function describeSide(frame: ClusterFrame, side: readonly NodeId[]): string {
  const voters = (leaderIn(frame) ?? frame.nodes[0])?.voters ?? []
  const reachable = frame.nodes.filter(
    ({ id, state }) => state === 'up' && side.includes(id) && voters.includes(id),
  ).length
  return EDITS.side(reachable, voters.length, reachable > voters.length / 2)
}

/** Describes the cluster at the start of a recording. */
export function describeOpening(frame: ClusterFrame, name: (id: NodeId) => string): string {
  const { nodes } = frame
  if (nodes.length === 0) return OUTLINE.nobody
  const leader = leaderIn(frame)
  if (leader !== null) return sentences(OUTLINE.count(nodes.length), OUTLINE.leads(name(leader.id), leader.term))
  const [term, ...more] = new Set(nodes.map(({ term }) => term))
  const areAlike = more.length === 0 && nodes.every(({ state }) => state !== 'unknown')
  const count = areAlike ? OUTLINE.followers(nodes.length, term!) : OUTLINE.count(nodes.length)
  return sentences(count, noLeaderAmong(nodes))
}

/** The legend label for a message kind. Empty for vote messages, which `votesLegend` covers. */
export function messageLabel(is: MessageKind): string {
  if (is === 'snapshot') return NARRATION.snapshot.label
  const labels = {
    beat: LEGEND.heartbeat,
    entries: LEGEND.entries,
    stored: LEGEND.response,
    edit: LEGEND.edit,
    other: LEGEND.other,
  }
  return is === 'ballot' || is === 'granted' || is === 'refused' ? '' : labels[is]
}

/**
 * Legend labels for vote messages. A pre-vote gets different labels, because it promises nothing. Null if no node is
 * campaigning.
 */
export function votesLegend({
  nodes,
}: ClusterFrame): { readonly asks: string; readonly yes: string; readonly no: string } | null {
  const roles = nodes.filter(({ state }) => state === 'up').map(({ role }) => role)
  if (roles.includes('candidate')) return { asks: LEGEND.voteRequest, yes: LEGEND.granted, no: LEGEND.denied }
  return roles.includes('pre-candidate') ? { asks: LEGEND.preVoteRequest, yes: LEGEND.yes, no: LEGEND.no } : null
}
