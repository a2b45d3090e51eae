/** Applies events to a picture. Messages under way are handled in film.ts, because they end later. */
import { doesVoteCount } from './queries.ts'
import { CELLS_MAX, UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type { Cell, UserAction, DrawnNode, Edit, Event, TurnEvent, ClusterFrame, NodeView } from '../../../shared/trace/types.ts'

/** How many of the newest edits a picture has. */
const EDITS_MAX = 50

export function pictureAfter(picture: ClusterFrame, event: Event): ClusterFrame {
  const { at } = event
  switch (event.is) {
    case 'turn':
      return afterTurn(picture, event)
    case 'asked': {
      const { edit: id, text, node: askedOf } = event
      if (picture.edits.some((edit) => edit.id === id)) return { ...picture, at }
      return { ...picture, at, edits: [...picture.edits, { id, text, askedOf, agreed: false }].slice(-EDITS_MAX) }
    }
    case 'gone':
      return { ...picture, at, nodes: withState(picture, event.node, 'gone') }
    case 'deed':
      return afterDeed({ ...picture, at }, event.deed)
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

function afterTurn(picture: ClusterFrame, { at, node: id, now }: TurnEvent): ClusterFrame {
  const known = picture.nodes.find((node) => node.id === id)
  const before: DrawnNode = known ?? { ...UNSEEN, id, timerSince: at, state: 'up' }
  const { votes, voters } = { ...before, ...now }
  const node: DrawnNode = {
    ...before,
    ...now,
    // Tabs of older builds report the votes of learners, too.
    votes: votes.filter((voter) => doesVoteCount(voter, { voters })),
    log: now.log === undefined ? before.log : joined(before.log, now.log),
    timerSince: typeof now.deadline === 'number' ? at : before.timerSince,
    // A node that restarts is recorded in full, which shows that it is up. A paused node may still report earlier turns.
    state: before.state === 'gone' && now.role !== undefined && now.voters !== undefined ? 'up' : before.state,
  }
  const nodes = known === undefined ? [...picture.nodes, node] : picture.nodes.map((one) => (one === known ? node : one))
  const mayAgree = now.commitIndex !== undefined || now.log !== undefined
  return { ...picture, at, nodes, edits: mayAgree ? agreedAt(picture.edits, node) : picture.edits }
}

/** Replaces the log from `first` on. */
function joined(before: NodeView['log'], { first, cells }: NodeView['log']): NodeView['log'] {
  const kept = before.cells.slice(0, Math.max(0, first - before.first))
  if (kept.length === 0 || before.first + kept.length !== first) return { first, cells }
  const all: readonly Cell[] = [...kept, ...cells]
  const surplus = Math.max(0, all.length - CELLS_MAX)
  return { first: before.first + surplus, cells: all.slice(surplus) }
}

/** Commands of one session are committed in order, so a committed one means that all before it are committed too. */
function agreedAt(edits: readonly Edit[], { id: node, log, commitIndex }: DrawnNode): readonly Edit[] {
  if (!edits.some((edit) => !edit.agreed && edit.askedOf === node)) return edits
  const newest = new Map<string, number>()
  const isCommitted = (offset: number): boolean => log.first + offset <= commitIndex
  for (const [offset, { edit }] of log.cells.entries()) {
    if (edit === null || !isCommitted(offset)) continue
    const { session, seq } = partsOf(edit)
    newest.set(session, Math.max(newest.get(session) ?? 0, seq))
  }
  return edits.map((edit) => {
    const { session, seq } = partsOf(edit.id)
    return !edit.agreed && edit.askedOf === node && seq <= (newest.get(session) ?? 0) ? { ...edit, agreed: true } : edit
  })
}

function partsOf(edit: string): { readonly session: string; readonly seq: number } {
  const dot = edit.lastIndexOf('.')
  return { session: edit.slice(0, dot), seq: Number(edit.slice(dot + 1)) }
}

function afterDeed(picture: ClusterFrame, deed: UserAction): ClusterFrame {
  const { faults } = picture
  switch (deed.do) {
    case 'cut':
      return { ...picture, faults: [...faults, deed] }
    case 'mend':
      return { ...picture, faults: [] }
    case 'slow': {
      const others = faults.filter((fault) => !(fault.do === 'slow' && fault.node === deed.node))
      return { ...picture, faults: deed.by > 0 ? [...others, deed] : others }
    }
    case 'lose': {
      const others = faults.filter((fault) => fault.do !== 'lose')
      return { ...picture, faults: deed.share > 0 ? [...others, deed] : others }
    }
    case 'pause':
      return { ...picture, nodes: withState(picture, deed.node, 'paused', 'up') }
    case 'resume':
      return { ...picture, nodes: withState(picture, deed.node, 'up', 'paused') }
    // These have events of their own.
    case 'crash':
    case 'leave':
    case 'open':
    case 'add':
      return picture
  }
}

/** With `only`, nodes in other states are left as they are. */
function withState({ nodes }: ClusterFrame, id: string, state: DrawnNode['state'], only?: DrawnNode['state']): readonly DrawnNode[] {
  return nodes.map((node) => (node.id === id && node.state === (only ?? node.state) ? { ...node, state } : node))
}
