/** The edits on the timeline: when each node stored one, and when it learned that it was committed. */
import type { Index, Millis, NodeId } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import { isPortrait } from '../../shared/trace/node-view.ts'
import type { Cell } from '../../shared/trace/types.ts'

export interface EditMark {
  readonly node: NodeId
  readonly at: Millis
  /** Infinity if the node does not know it yet. */
  readonly committedAt: Millis
}

/** Only the newest ones are drawn. */
const MARKS_MAX = 400

interface KnownLog {
  readonly log: Map<Index, { readonly cell: Cell; readonly mark: { committedAt: Millis } | null }>
  commitIndex: Index
}

/** In the order of storing. Entries that a node had from the beginning are left out. */
export function editMarks(film: RecordingTimeline): readonly EditMark[] {
  const marks: EditMark[] = []
  const nodes = new Map<NodeId, KnownLog>()
  for (const { id, log, commitIndex } of film.pictureAt(film.begins).nodes) nodes.set(id, knownFrom(log, commitIndex))
  for (const event of film.events) {
    if (event.is !== 'turn') continue
    const { at, node, now } = event
    const known = nodes.get(node)
    // What it had before somebody watched it was not stored now.
    if (known === undefined || isPortrait(event)) {
      nodes.set(node, knownFrom(now.log ?? { first: 1, cells: [] }, now.commitIndex ?? 0))
      continue
    }
    for (const [nth, cell] of (now.log?.cells ?? []).entries()) {
      const index = now.log!.first + nth
      const had = known.log.get(index)?.cell
      if (had?.term === cell.term && had.edit === cell.edit) continue
      const mark = cell.edit === null ? null : { node, at, committedAt: Infinity }
      known.log.set(index, { cell, mark })
      if (mark !== null) marks.push(mark)
    }
    for (; known.commitIndex < (now.commitIndex ?? 0); known.commitIndex++) {
      const mark = known.log.get(known.commitIndex + 1)?.mark
      if (mark) mark.committedAt = at
    }
  }
  return marks.slice(-MARKS_MAX)
}

function knownFrom({ first, cells }: { readonly first: Index; readonly cells: readonly Cell[] }, commitIndex: Index): KnownLog {
  return { log: new Map(cells.map((cell, nth) => [first + nth, { cell, mark: null }])), commitIndex }
}
