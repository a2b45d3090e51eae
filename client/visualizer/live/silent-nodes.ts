/** What the others know of nodes that could not report for themselves: a leader whose tab was closed, or a voter that is away. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type { Event, TurnEvent, MessageSummary, NodeView } from '../../../shared/trace/types.ts'
import { isWhole } from './node-views.ts'

/** Between the end of a node and what others do after it. */
const HARDLY: Millis = 0.1

/** Another tab does not open a node earlier than this after its tab was killed. */
const TAKEN: Millis = 1_000

interface Hindsight {
  /** Nodes that were heard of afterwards. */
  readonly later: ReadonlySet<NodeId>
  /** Nodes whose tabs may still report this period. That they have not done so yet does not mean that they are gone. */
  readonly awaited: ReadonlySet<NodeId>
}

/** Everything that the others know of the nodes that did not report one period themselves. */
export function unseenIn(events: readonly Event[], nodes: ReadonlySet<NodeId>, { later, awaited }: Hindsight): readonly Event[] {
  const turns = events.filter((event) => event.is === 'turn')
  if (turns.length === 0) return []
  const seen = new Set(turns.map(({ node }) => node))
  const begins = turns.reduce((first, { at }) => Math.min(first, at), Infinity)
  return [...nodes]
    .filter((node) => !seen.has(node))
    .flatMap((node) => {
      const isLeft = heardOf(node, turns).some(isFarewell) || (!awaited.has(node) && (!later.has(node) || hasFallen(node, turns)))
      const begun = { is: 'turn', at: begins, node, heard: [], said: [], now: portraitBy(node, turns, awaited.has(node)) } as const
      return isLeft ? [begun, endOf(node, begins, turns)] : [begun]
    })
}

/** The end of a killed leader whose node another tab of its browser opened again during the election, and reports from then on. */
export function takenOverIn(events: readonly Event[]): readonly Event[] {
  const turns = events.filter((event) => event.is === 'turn').toSorted((a, b) => a.at - b.at)
  const leader = turns.find(({ now }) => typeof now.leader === 'string')?.now.leader
  const again = turns.find(({ node, now }) => node === leader && isWhole(now))
  const begins = turns[0]?.at ?? 0
  // A leader that was only cut off still leads in its first report.
  if (typeof leader !== 'string' || again === undefined || again.at < begins + TAKEN || again.now.role === 'leader') return []
  const before = turns.filter(({ at }) => at < again.at)
  const begun = { is: 'turn', at: begins, node: leader, heard: [], said: [], now: portraitBy(leader, before, false) } as const
  return [begun, endOf(leader, begins, before)]
}

/** All nodes that are voters or were heard. */
export function nodesIn(events: readonly Event[]): ReadonlySet<NodeId> {
  const turns = events.filter((event) => event.is === 'turn')
  return new Set(turns.flatMap(({ now, heard }) => [...(now.voters ?? []), ...heard.map(({ from }) => from)]))
}

const isFarewell = ({ type }: Pick<MessageSummary, 'type'>): boolean => type === 'Farewell'

/** True if the node led, others chose another leader, and nobody heard the node afterwards. */
function hasFallen(node: NodeId, turns: readonly TurnEvent[]): boolean {
  const inOrder = turns.toSorted((a, b) => a.at - b.at)
  const chosenAt = inOrder.find(({ now }) => typeof now.leader === 'string' && now.leader !== node)?.at ?? Infinity
  const isHeardLater = inOrder.some(({ at, heard }) => at > chosenAt && heard.some(({ from }) => from === node))
  return inOrder.find(({ now }) => typeof now.leader === 'string')?.now.leader === node && chosenAt < Infinity && !isHeardLater
}

/** A node that reports nothing after `since` is gone after its last message, or just before somebody acts on its farewell. */
export function endOf(node: NodeId, since: Millis, events: readonly Event[]): Event {
  const heard = heardOf(node, events).filter(({ at }) => at > since)
  const farewells = heard.filter(isFarewell).map(({ at }) => at - HARDLY)
  const last = farewells.length > 0 ? Math.min(...farewells) : Math.max(since, ...heard.map(({ at }) => at)) + HARDLY
  return { is: 'gone', at: Math.max(since, last), node }
}

/** What others received from the node, and when. */
function heardOf(node: NodeId, events: readonly Event[]): readonly { readonly type: MessageSummary['type']; readonly at: Millis }[] {
  return events.flatMap((event) =>
    event.is === 'turn' ? event.heard.filter(({ from }) => from === node).map(({ type }) => ({ type, at: event.at })) : [],
  )
}

/** A leader has at least the log that its followers have. A node that is there follows the leader that the others follow. */
function portraitBy(node: NodeId, turns: readonly TurnEvent[], isThere: boolean): NodeView {
  const drawn = turns.map(({ now }) => now).filter(isWhole)
  const led = drawn.filter(({ leader }) => leader === node)
  const [longest] = (led.length > 0 ? led : drawn).toSorted((a, b) => lastOf(b) - lastOf(a))
  const [newest] = (led.length > 0 ? led : drawn).toSorted((a, b) => b.term - a.term)
  const known = { term: newest?.term ?? 0, voters: longest?.voters ?? [], votes: [], deadline: null }
  if (led.length > 0)
    return { ...known, role: 'leader', votedFor: node, leader: node, log: longest!.log, commitIndex: longest!.commitIndex }
  const leader = isThere ? (newest?.leader ?? null) : null
  return { ...known, role: 'follower', votedFor: null, leader, log: UNKNOWN_LOG, commitIndex: 0 }
}

const lastOf = ({ log }: NodeView): number => log.first + log.cells.length
