/** Data for the timeline: each node's roles over time, the user's actions, and the ruler. */
import type { Millis, NodeId } from '../../shared/raft/types.ts'
import { nodeIn } from './playback/queries.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import type { UserAction, NodeView } from '../../shared/trace/types.ts'
import { MARKS, NARRATION } from './descriptions.ts'

export interface Span {
  readonly is: 'follower' | 'candidate' | 'leader'
  readonly from: Millis
  readonly to: Millis
}

const SHOWN_AS: { readonly [role in NodeView['role']]: Span['is'] } = {
  follower: 'follower',
  'pre-candidate': 'follower',
  candidate: 'candidate',
  leader: 'leader',
}

/** One lane per node, in participant order. */
export function laneSpans(timeline: RecordingTimeline, until: Millis): readonly (readonly Span[])[] {
  const { nodes } = timeline.frameAt(timeline.begins)
  const open = new Map<NodeId, { is: Span['is']; from: Millis }>()
  const lanes = new Map<NodeId, Span[]>(timeline.participants.map(({ node }) => [node, []]))
  for (const { id, role, state } of nodes) {
    if (state === 'up' || state === 'paused') open.set(id, { is: SHOWN_AS[role], from: timeline.begins })
  }
  const end = (node: NodeId, at: Millis): void => {
    const span = open.get(node)
    if (span !== undefined && at > span.from) lanes.get(node)?.push({ ...span, to: at })
    open.delete(node)
  }
  for (const event of timeline.events) {
    if (event.is === 'gone' || event.is === 'unknown') end(event.node, event.at)
    if (event.is !== 'turn') continue
    const is = event.now.role === undefined ? (open.get(event.node)?.is ?? 'follower') : SHOWN_AS[event.now.role]
    if (open.get(event.node)?.is === is) continue
    end(event.node, event.at)
    open.set(event.node, { is, from: event.at })
  }
  for (const node of open.keys()) end(node, until)
  return [...lanes.values()]
}

/** The label for a user action, or null if it has none. Added items get edit marks instead. */
function markOf(action: UserAction, at: Millis, timeline: RecordingTimeline): string | null {
  if (action.do === 'open' && nodeIn(timeline.frameAt(at), action.node) === null) return NARRATION.membership.openedMark
  return action.do === 'resume' || action.do === 'add' ? null : MARKS[action.do]
}

export function marksOf(
  timeline: RecordingTimeline,
  until: Millis,
): readonly { readonly at: Millis; readonly label: string }[] {
  return timeline.events.flatMap((event) => {
    const label = event.is === 'deed' && event.at <= until ? markOf(event.deed, event.at, timeline) : null
    return label === null ? [] : [{ at: event.at, label }]
  })
}

const STEPS: readonly Millis[] = [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000, 300_000]
const MIN_SPAN_MS: Millis = 300
const TICK_PX = 110

/** A ruler with round numbers and some room for later events. */
export function rulerOf(
  from: Millis,
  seen: Millis,
  width: number,
): { readonly to: Millis; readonly ticks: readonly Millis[] } {
  const step =
    STEPS.find((one) => (Math.max(MIN_SPAN_MS, (seen - from) * 1.1) / one) * TICK_PX <= Math.max(width, TICK_PX * 3)) ??
    STEPS.at(-1)!
  const to = from + Math.max(MIN_SPAN_MS, Math.ceil(((seen - from) * 1.05) / step) * step)
  return { to, ticks: Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, nth) => from + nth * step) }
}
