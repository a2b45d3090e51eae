/**
 * Infers the state of nodes that sent no report, such as a leader whose tab was closed or an absent voter, from their
 * peers' reports.
 */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type { Event, StepEvent, MessageSummary, NodeView } from '../../../shared/trace/types.ts'
import { isFullNodeView } from './node-views.ts'

/** Tiny offset that orders a node's end relative to its peers' events. */
const EPSILON_MS: Millis = 0.1

/** Minimum time between a tab being killed and another tab adopting its node. */
const ADOPTION_MIN_MS: Millis = 1_000

interface LaterEvidence {
  /** Nodes that are known to have been running afterwards. */
  readonly later: ReadonlySet<NodeId>
  /** Nodes whose tabs may still report this period, so their silence does not mean that they are gone. */
  readonly awaited: ReadonlySet<NodeId>
  /** True for a node whose tab may be in the room, but was not connected yet. */
  readonly isUnknown: (node: NodeId) => boolean
}

/** Synthesizes events for those `nodes` that have no step of their own in `events`. */
export function inferSilentNodes(
  events: readonly Event[],
  nodes: ReadonlySet<NodeId>,
  { later, awaited, isUnknown }: LaterEvidence,
): readonly Event[] {
  const steps = events.filter((event) => event.is === 'turn')
  if (steps.length === 0) return []
  const seen = new Set(steps.map(({ node }) => node))
  const begins = steps.reduce((first, { at }) => Math.min(first, at), Infinity)
  return [...nodes]
    .filter((node) => !seen.has(node))
    .flatMap((node): readonly Event[] => {
      const saidFarewell = receivedFrom(node, steps).some(isFarewell)
      const isLeft = saidFarewell || (!awaited.has(node) && (!later.has(node) || wasReplaced(node, steps)))
      const begun = {
        is: 'turn',
        at: begins,
        node,
        heard: [],
        said: [],
        now: inferView(node, steps, awaited.has(node)),
      } as const
      if (isUnknown(node) && !saidFarewell) return [begun, { is: 'unknown', at: begins, node }]
      return isLeft ? [begun, endOf(node, begins, steps)] : [begun]
    })
}

/**
 * Synthesizes the end of a killed leader whose node was adopted during the election by another tab of its browser,
 * which reports from then on.
 */
export function inferAdoptedLeader(events: readonly Event[]): readonly Event[] {
  const steps = events.filter((event) => event.is === 'turn').toSorted((a, b) => a.at - b.at)
  const leader = steps.find(({ now }) => typeof now.leader === 'string')?.now.leader
  const again = steps.find(({ node, now }) => node === leader && isFullNodeView(now))
  const begins = steps[0]?.at ?? 0
  // A leader that was only partitioned is still leader in its first report.
  if (
    typeof leader !== 'string' ||
    again === undefined ||
    again.at < begins + ADOPTION_MIN_MS ||
    again.now.role === 'leader'
  ) {
    return []
  }
  const before = steps.filter(({ at }) => at < again.at)
  const begun = {
    is: 'turn',
    at: begins,
    node: leader,
    heard: [],
    said: [],
    now: inferView(leader, before, false),
  } as const
  return [begun, endOf(leader, begins, before)]
}

/** All nodes that appear as a voter or as the sender of a received message. */
export function nodesIn(events: readonly Event[]): ReadonlySet<NodeId> {
  const steps = events.filter((event) => event.is === 'turn')
  return new Set(steps.flatMap(({ now, heard }) => [...(now.voters ?? []), ...heard.map(({ from }) => from)]))
}

const isFarewell = ({ type }: Pick<MessageSummary, 'type'>): boolean => type === 'Farewell'

/** True if the node was leader, its peers elected another, and none received a message from it afterwards. */
function wasReplaced(node: NodeId, steps: readonly StepEvent[]): boolean {
  const inOrder = steps.toSorted((a, b) => a.at - b.at)
  const chosenAt = inOrder.find(({ now }) => typeof now.leader === 'string' && now.leader !== node)?.at ?? Infinity
  const isHeardLater = inOrder.some(({ at, heard }) => at > chosenAt && heard.some(({ from }) => from === node))
  return (
    inOrder.find(({ now }) => typeof now.leader === 'string')?.now.leader === node &&
    chosenAt < Infinity &&
    !isHeardLater
  )
}

/**
 * The `gone` event for a node that reports nothing after `since`: just after its last message, or just before a peer
 * receives its farewell.
 */
export function endOf(node: NodeId, since: Millis, events: readonly Event[]): Event {
  const heard = receivedFrom(node, events).filter(({ at }) => at > since)
  const farewells = heard.filter(isFarewell).map(({ at }) => at - EPSILON_MS)
  const last =
    farewells.length > 0 ? Math.min(...farewells) : Math.max(since, ...heard.map(({ at }) => at)) + EPSILON_MS
  return { is: 'gone', at: Math.max(since, last), node }
}

/** The messages that peers received from the node, with their times. */
function receivedFrom(
  node: NodeId,
  events: readonly Event[],
): readonly { readonly type: MessageSummary['type']; readonly at: Millis }[] {
  return events.flatMap((event) =>
    event.is === 'turn'
      ? event.heard.filter(({ from }) => from === node).map(({ type }) => ({ type, at: event.at }))
      : [],
  )
}

/**
 * Infers a node's view from its peers: a leader has at least its followers' log, and a connected node follows the same
 * leader as the others.
 */
function inferView(node: NodeId, steps: readonly StepEvent[], isConnected: boolean): NodeView {
  const views = steps.map(({ now }) => now).filter(isFullNodeView)
  const followers = views.filter(({ leader }) => leader === node)
  const [longest] = (followers.length > 0 ? followers : views).toSorted((a, b) => lastOf(b) - lastOf(a))
  const [newest] = (followers.length > 0 ? followers : views).toSorted((a, b) => b.term - a.term)
  const known = { term: newest?.term ?? 0, voters: longest?.voters ?? [], votes: [], deadline: null }
  if (followers.length > 0) {
    return {
      ...known,
      role: 'leader',
      votedFor: node,
      leader: node,
      log: longest!.log,
      commitIndex: longest!.commitIndex,
    }
  }
  const leader = isConnected ? (newest?.leader ?? null) : null
  return { ...known, role: 'follower', votedFor: null, leader, log: UNKNOWN_LOG, commitIndex: 0 }
}

const lastOf = ({ log }: NodeView): number => log.first + log.cells.length
