/**
 * A text notation for nodes, modelled on the figures of the Raft paper. `S1 leader t4  1 | 2 4` leads term 4 and has
 * entries of terms 1, 2 and 4, of which the first is committed.
 */
import { newProgress } from '../../shared/raft/election.ts'
import { start, NO_READS, NOT_IDLE, type RaftNode, type Role, type Settings } from '../../shared/raft/node.ts'
import type { Configuration, Entry, Index, Member, NodeId, Term } from '../../shared/raft/types.ts'
import { ROOMY } from './settings.ts'

export const SETTINGS: Settings = {
  ...ROOMY,
  appendBytes: 64 * 1024,
  appendsInFlight: 8,
  windowMin: 64 * 1024,
  uncommittedMax: 100,
  chunkBytes: 100,
  logTail: 4,
}

export const lines = (...all: readonly string[]): string => all.join('\n')

export function member(node: NodeId, more: Partial<Member> = {}): Member {
  return { node, machine: `machine-of-${node}`, levels: { min: 1, max: 1 }, votes: true, ...more }
}

export function configuration(voters: readonly NodeId[], learners: readonly NodeId[] = []): Configuration {
  return { voters: voters.map((id) => member(id)), learners: learners.map((id) => member(id)) }
}

export interface Drawn {
  readonly id: NodeId
  readonly role: string
  readonly term: Term
  readonly terms: readonly Term[]
  readonly commitIndex: Index
}

export function parse(line: string): Drawn {
  const match = /^(\S+)\s+(follower|candidate|leader|down)\s+t(\d+)\s*(.*)$/.exec(line.trim())
  if (match === null) throw new Error(`not a node: ${line}`)
  const [, id, role, term, log] = match as unknown as [string, NodeId, string, string, string]
  const marks = log.split(/\s+/).filter((mark) => mark !== '')
  const bar = marks.indexOf('|')
  return {
    id,
    role,
    term: Number(term),
    terms: marks.filter((mark) => mark !== '|').map(Number),
    commitIndex: Math.max(bar, 0),
  }
}

/** The same index and term always give the same entry. */
export function drawnEntry(index: Index, term: Term): Entry {
  const bytes = new TextEncoder().encode(`${index} of term ${term}`)
  const header = { session: 'drawn', seq: index, settled: 0 }
  return { index, term, time: 0, body: { type: 'command', command: { header, bytes } } }
}

/**
 * Creates a node from a diagram line. Its whole log is durable and its clock is at 0. `voters` is its configuration.
 */
export function draw(line: string, voters: readonly NodeId[] = [], settings: Settings = SETTINGS): RaftNode {
  const { id, role, term, terms, commitIndex } = parse(line)
  const entries = terms.map((of, at) => drawnEntry(at + 1, of))
  const votedFor = role === 'leader' || role === 'candidate' ? id : null
  const node = start(id, { currentTerm: term, votedFor, entries, commitIndex }, settings, { now: 0, random: 0.5 })
  const configurations = [{ index: 0, configuration: configuration(voters) }, ...node.configurations]
  return { ...node, configurations, role: drawnRole(role, node, voters) }
}

/** Formats one line per node, such as `A leader    t2  1 2 |`, with aligned roles. A node that is down shows its stored state. */
export function diagramOf(nodes: readonly { readonly node: RaftNode; readonly isDown: boolean }[]): string {
  const drawn = nodes.map(({ node, isDown }) => ({ node, role: isDown ? 'down' : node.role.name }))
  const idWidth = Math.max(...drawn.map(({ node }) => node.id.length))
  const roleWidth = Math.max('follower'.length, ...drawn.map(({ role }) => role.length))
  return drawn
    .map(({ node, role }) => {
      const log = termsOf(node).join(' ')
      return `${node.id.padEnd(idWidth)} ${role.padEnd(roleWidth)}  t${node.currentTerm}  ${log}`
    })
    .join('\n')
}

/**
 * The terms of the log, with a bar after the committed ones: `(4) 2 | 3` if a snapshot replaced the first four entries.
 */
export function termsOf({ log, commitIndex }: Pick<RaftNode, 'log' | 'commitIndex'>): readonly string[] {
  const { index: gone } = log.base
  const terms = log.slice(1).map((entry) => String(entry.term))
  return [
    ...(gone > 0 ? [`(${gone})`] : []),
    ...terms.slice(0, commitIndex - gone),
    '|',
    ...terms.slice(commitIndex - gone),
  ]
}

function drawnRole(role: string, node: RaftNode, voters: readonly NodeId[]): Role {
  if (role === 'candidate') return { name: 'candidate', granted: new Set(), deadline: 225, graced: false }
  if (role !== 'leader') return node.role
  const others = voters.filter((voter) => voter !== node.id)
  const progress = new Map(others.map((voter) => [voter, newProgress(node.settings, node.log.lastIndex + 1, 0)]))
  return {
    name: 'leader',
    progress,
    heartbeatDue: 0,
    beats: [],
    asksSince: 0,
    stampedAt: 0,
    transfer: null,
    reads: NO_READS,
    rest: NOT_IDLE,
    deadline: SETTINGS.checkQuorum,
    graced: false,
  }
}
