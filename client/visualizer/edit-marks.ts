/** The edits on the timeline: when each node stored one, and when it learned that it was committed. */
import type { Index, Millis, NodeId } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import { isFullState } from '../../shared/trace/node-view.ts'
import type { Cell } from '../../shared/trace/types.ts'

export interface EditMark {
  readonly node: NodeId
  readonly at: Millis
  /** Infinity until the node learns of the commit. */
  readonly committedAt: Millis
}

/** Only this many of the newest marks are drawn. */
const MARKS_MAX = 400

interface KnownLog {
  readonly log: Map<Index, { readonly cell: Cell; readonly mark: { committedAt: Millis } | null }>
  commitIndex: Index
}

/** Marks in the order in which the entries were stored. Omits entries that a node had when the recording began. */
export function editMarks(timeline: RecordingTimeline): readonly EditMark[] {
  const marks: EditMark[] = []
  const nodes = new Map<NodeId, KnownLog>()
  for (const { id, log, commitIndex } of timeline.frameAt(timeline.begins).nodes) {
    nodes.set(id, knownFrom(log, commitIndex))
  }
  for (const event of timeline.events) {
    if (event.is !== 'turn') continue
    const { at, node, now } = event
    const known = nodes.get(node)
    // A full node view holds entries from before tracing began, so they get no marks.
    if (known === undefined || isFullState(event)) {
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

function knownFrom(
  { first, cells }: { readonly first: Index; readonly cells: readonly Cell[] },
  commitIndex: Index,
): KnownLog {
  return { log: new Map(cells.map((cell, nth) => [first + nth, { cell, mark: null }])), commitIndex }
}
