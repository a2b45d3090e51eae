/**
 * Applies an event to a `ClusterFrame`. Messages in flight are handled in timeline.ts, because they outlast the event.
 */
import { doesVoteCount } from './queries.ts'
import { CELLS_MAX, UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type {
  Cell,
  UserAction,
  DrawnNode,
  Edit,
  Event,
  StepEvent,
  ClusterFrame,
  NodeView,
} from '../../../shared/trace/types.ts'

/** A frame holds at most this many of the newest edits. */
const EDITS_MAX = 50

export function frameAfter(frame: ClusterFrame, event: Event): ClusterFrame {
  const { at } = event
  switch (event.is) {
    case 'turn':
      return afterStep(frame, event)
    case 'asked': {
      const { edit: id, text, node: askedOf } = event
      if (frame.edits.some((edit) => edit.id === id)) return { ...frame, at }
      return { ...frame, at, edits: [...frame.edits, { id, text, askedOf, agreed: false }].slice(-EDITS_MAX) }
    }
    case 'gone':
    case 'unknown':
      return { ...frame, at, nodes: withState(frame, event.node, event.is) }
    case 'deed':
      return afterAction({ ...frame, at }, event.deed)
  }
}

const UNSEEN: NodeView = {
  role: 'follower',
  term: 0,
  votedFor: null,
  leader: null,
  votes: [],
  deadline: null,
  log: UNKNOWN_LOG,
  commitIndex: 0,
  voters: [],
}

function afterStep(frame: ClusterFrame, { at, node: id, now, heard, said }: StepEvent): ClusterFrame {
  const known = frame.nodes.find((node) => node.id === id)
  const before: DrawnNode = known ?? { ...UNSEEN, id, timerSince: at, state: 'up' }
  const { votes, voters } = { ...before, ...now }
  // A step reports only what changed, and an earlier one may be missing from a live trace. These messages imply a lower
  // bound for the term.
  const implied = [...heard, ...said].filter(
    ({ type, yes }) => type === 'AppendEntries' || (now.role === 'leader' && yes === true),
  )
  const node: DrawnNode = {
    ...before,
    ...now,
    term: now.term ?? Math.max(before.term, ...implied.map(({ term }) => term)),
    // Recordings of early releases have the votes of learners, too.
    votes: votes.filter((voter) => doesVoteCount(voter, { voters })),
    log: now.log === undefined ? before.log : spliceLog(before.log, now.log),
    timerSince: typeof now.deadline === 'number' ? at : before.timerSince,
    // A restarted node is recorded in full, which shows that it is up. A paused node may still report earlier steps.
    state: before.state === 'gone' && now.role !== undefined && now.voters !== undefined ? 'up' : before.state,
  }
  const nodes = known === undefined ? [...frame.nodes, node] : frame.nodes.map((one) => (one === known ? node : one))
  const mayAgree = now.commitIndex !== undefined || now.log !== undefined
  return { ...frame, at, nodes, edits: mayAgree ? markAgreed(frame.edits, node) : frame.edits }
}

/** Splices an update into a node's log, replacing everything from `first` on. */
function spliceLog(before: NodeView['log'], { first, cells }: NodeView['log']): NodeView['log'] {
  const prefix = before.cells.slice(0, Math.max(0, first - before.first))
  if (prefix.length === 0 || before.first + prefix.length !== first) return { first, cells }
  const all: readonly Cell[] = [...prefix, ...cells]
  const surplus = Math.max(0, all.length - CELLS_MAX)
  return { first: before.first + surplus, cells: all.slice(surplus) }
}

/**
 * Marks the node's edits as agreed. A session's commands commit in order, so a committed one implies all earlier ones.
 */
function markAgreed(edits: readonly Edit[], { id: node, log, commitIndex }: DrawnNode): readonly Edit[] {
  if (!edits.some((edit) => !edit.agreed && edit.askedOf === node)) return edits
  const newest = new Map<string, number>()
  const isCommitted = (offset: number): boolean => log.first + offset <= commitIndex
  for (const [offset, { edit }] of log.cells.entries()) {
    if (edit === null || !isCommitted(offset)) continue
    const { session, seq } = parseEditId(edit)
    newest.set(session, Math.max(newest.get(session) ?? 0, seq))
  }
  return edits.map((edit) => {
    const { session, seq } = parseEditId(edit.id)
    return !edit.agreed && edit.askedOf === node && seq <= (newest.get(session) ?? 0) ? { ...edit, agreed: true } : edit
  })
}

function parseEditId(edit: string): { readonly session: string; readonly seq: number } {
  const dot = edit.lastIndexOf('.')
  return { session: edit.slice(0, dot), seq: Number(edit.slice(dot + 1)) }
}

function afterAction(frame: ClusterFrame, action: UserAction): ClusterFrame {
  const { faults } = frame
  switch (action.do) {
    case 'cut':
      return { ...frame, faults: [...faults, action] }
    case 'mend':
      return { ...frame, faults: [] }
    case 'slow': {
      const others = faults.filter((fault) => !(fault.do === 'slow' && fault.node === action.node))
      return { ...frame, faults: action.by > 0 ? [...others, action] : others }
    }
    case 'lose': {
      const others = faults.filter((fault) => fault.do !== 'lose')
      return { ...frame, faults: action.share > 0 ? [...others, action] : others }
    }
    case 'pause':
      return { ...frame, nodes: withState(frame, action.node, 'paused', 'up') }
    case 'resume':
      return { ...frame, nodes: withState(frame, action.node, 'up', 'paused') }
    // The effects of these actions arrive as separate events.
    case 'crash':
    case 'leave':
    case 'open':
    case 'add':
      return frame
  }
}

/** Sets a node's state. With `only`, does so only if the node is in that state. */
function withState(
  { nodes }: ClusterFrame,
  id: string,
  state: DrawnNode['state'],
  only?: DrawnNode['state'],
): readonly DrawnNode[] {
  return nodes.map((node) => (node.id === id && node.state === (only ?? node.state) ? { ...node, state } : node))
}
