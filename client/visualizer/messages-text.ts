/** The texts of the viewer: which of them fits a picture. */
import type { NodeId } from '../../shared/raft/types.ts'
import { isCut, leaderIn } from './playback/queries.ts'
import type { Cell, DrawnNode, Edit, ClusterFrame } from '../../shared/trace/types.ts'
import { sentences } from '../ui/messages/general.ts'
import { theirs } from '../ui/messages/user-text.ts'
import type { MessageKind } from './messages.ts'
import { labTexts } from './i18n/speak.svelte.ts'

export const WORDS = labTexts('viewer')
/** For the real tabs of a list. */
export const REAL = labTexts('real')
export const TABLE = labTexts('table')
export const TOOLS = labTexts('tools')
const LEGEND = labTexts('legend')
export const MARKS = labTexts('marks')
export const GUIDE = labTexts('guide')
export const FILES = labTexts('files')
/** What recordings and scenarios say. */
export const SAYS = labTexts('says')
const ROLES = labTexts('roles')
const STANDING = labTexts('standing')
const OUTLINE = labTexts('outline')
const EDITS = labTexts('edits')

export function waysToShow(): readonly { readonly value: 'picture' | 'words'; readonly words: string }[] {
  return [
    { value: 'picture', words: WORDS.picture },
    { value: 'words', words: WORDS.words },
  ]
}

/** `0.181 s`, counted from the beginning. */
export function seconds(at: number): string {
  return `${(at / 1_000).toFixed(3)} s`
}

function roleOf(node: DrawnNode): keyof typeof ROLES {
  if (node.state !== 'up') return node.state
  if (node.voters.length > 0 && !node.voters.includes(node.id)) return 'learner'
  // It has not begun a new term, and may never do so.
  return node.role === 'pre-candidate' ? 'follower' : node.role
}

export function roleName(node: DrawnNode): string {
  return ROLES[roleOf(node)]
}

/** Marks texts typed by people, which sentences have in quotation marks. */
export function quoted(sentence: string): string {
  return sentence.replaceAll(
    /([“„«「])([^”“»」]+)([”“»」])/g,
    (_, from: string, written: string, to: string) => from + theirs(written) + to,
  )
}

/** The text below a boat: its role, and what is important about it now. */
export function standing(node: DrawnNode, picture: ClusterFrame, nameOf: (id: NodeId) => string): string {
  return withNews(node, newsOf(node, picture, nameOf) ?? timeLeft(node, picture))
}

/** The same without the time that is left, which changes in every frame. */
export function standingInMotion(node: DrawnNode, picture: ClusterFrame, nameOf: (id: NodeId) => string): string {
  return withNews(node, newsOf(node, picture, nameOf))
}

/** The same for little room. The picture shows who votes or waits. */
export function briefStanding(node: DrawnNode, picture: ClusterFrame, nameOf: (id: NodeId) => string): string {
  const all = standing(node, picture, nameOf)
  return all.length > BRIEF_MAX && roleOf(node) === 'follower' ? (newsOf(node, picture, nameOf) ?? timeLeft(node, picture)!) : all
}

/** "Follower, term 10" */
const BRIEF_MAX = 18

function withNews(node: DrawnNode, news: string | null): string {
  return news === null ? roleName(node) : STANDING.after(roleName(node), news)
}

/** Null if there is none, or if the node only waits for its timer. */
function newsOf(node: DrawnNode, { nodes, faults }: ClusterFrame, nameOf: (id: NodeId) => string): string | null {
  if (node.state !== 'up') return null
  if (node.role === 'pre-candidate') return STANDING.asks(node.term + 1)
  if (node.role !== 'follower') return STANDING.term(node.term)
  if (roleOf(node) === 'learner') return STANDING.noVote
  const asked = nodes.find(({ id }) => id === node.votedFor)
  if (asked?.role === 'candidate' && asked.term === node.term) return STANDING.votedFor(nameOf(asked.id))
  const hasLeader = nodes.some(
    ({ id, role, state }) => id === node.leader && role === 'leader' && state === 'up' && !isCut(faults, id, node.id),
  )
  return hasLeader || node.deadline === null ? STANDING.term(node.term) : null
}

function timeLeft({ state, deadline }: DrawnNode, { at }: ClusterFrame): string | null {
  return state !== 'up' || deadline === null ? null : STANDING.left(Math.max(0, Math.ceil(deadline - at)))
}

/** The picture in one sentence, for screen readers. */
export function outline({ nodes }: ClusterFrame, nameOf: (id: NodeId) => string): string {
  const leaders = nodes.filter(({ role, state }) => role === 'leader' && state === 'up')
  const candidates = nodes.filter(({ role, state }) => role === 'candidate' && state === 'up')
  const roles = [
    ...leaders.map(({ id, term }) => OUTLINE.leads(nameOf(id), term)),
    ...candidates.map(({ id, term, votes, voters }) => OUTLINE.campaigns(nameOf(id), term, votes.length, voters.length)),
  ]
  return roles.length > 0 ? sentences(...roles) : OUTLINE.noLeader
}

export function editStanding({ agreed }: Edit): string {
  return agreed ? EDITS.committed : EDITS.waits
}

/** The description of a log cell. */
export function entryWords(index: number, { term, kind, text }: Cell, committed: boolean, stored: number, of: number): string {
  return EDITS.entry(index, term, kind, text, stored, of, committed)
}

/** What these, who reach each other, can do without the rest. */
export function sideWords(picture: ClusterFrame, side: readonly NodeId[]): string {
  const voters = (leaderIn(picture) ?? picture.nodes[0])?.voters ?? []
  const there = picture.nodes.filter(({ id, state }) => state === 'up' && side.includes(id) && voters.includes(id)).length
  return EDITS.side(there, voters.length, there > voters.length / 2)
}

/** The state at the beginning of a recording. */
export function openingWords({ nodes }: ClusterFrame, name: (id: NodeId) => string): string {
  if (nodes.length === 0) return OUTLINE.nobody
  const leader = nodes.find(({ role, state }) => role === 'leader' && state === 'up')
  if (leader !== undefined) return sentences(OUTLINE.count(nodes.length), OUTLINE.leads(name(leader.id), leader.term))
  const [term, ...more] = new Set(nodes.map(({ term }) => term))
  const count = more.length === 0 ? OUTLINE.followers(nodes.length, term!) : OUTLINE.count(nodes.length)
  return sentences(count, OUTLINE.noLeader)
}

/** What any other message means. */
export function messageWords(is: MessageKind): string {
  const words = { beat: LEGEND.beat, entries: LEGEND.entries, stored: LEGEND.answer, edit: LEGEND.edit, other: LEGEND.other }
  return is === 'ballot' || is === 'granted' || is === 'refused' ? '' : words[is]
}

/** What the triangles mean. A pre-vote is no vote, and promises nothing. Null if nobody asks for either. */
export function votesLegend({ nodes }: ClusterFrame): { readonly asks: string; readonly yes: string; readonly no: string } | null {
  const roles = nodes.filter(({ state }) => state === 'up').map(({ role }) => role)
  if (roles.includes('candidate')) return { asks: LEGEND.asks, yes: LEGEND.gives, no: LEGEND.refuses }
  return roles.includes('pre-candidate') ? { asks: LEGEND.couldWin, yes: LEGEND.yes, no: LEGEND.no } : null
}
