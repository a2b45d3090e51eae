/** Builders for test frames, nodes and log entries. */
import type { WatchedRoom } from '../../client/visualizer/live/collector.ts'
import type { Cell, DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'

export function drawn(id: string, more: Partial<DrawnNode> = {}): DrawnNode {
  return {
    id,
    role: 'follower',
    term: 1,
    votedFor: null,
    leader: null,
    votes: [],
    deadline: 200,
    log: { first: 1, cells: [] },
    commitIndex: 0,
    voters: ['ana', 'ben', 'chi', 'dov', 'eve'],
    timerSince: 0,
    state: 'up',
    ...more,
  }
}

export function frameOf(more: Partial<ClusterFrame>): ClusterFrame {
  return { at: 0, nodes: [], flights: [], edits: [], faults: [], ...more }
}

export function entry(term: number, text = ''): Cell {
  return { term, kind: text === '' ? 'noop' : 'command', edit: text === '' ? null : `s.${text}`, text }
}

/** A room in which every tab has been connected. Nodes are named by their ids. */
export const SETTLED_ROOM: WatchedRoom = {
  participantOf: (node) => ({ node, person: node, name: node }),
  awaitsTabs: () => false,
}
