/** Reconstructs past elections from the election histories of all tabs. */
import { shifted } from '../../../shared/host/trace-recorder.ts'
import type { TabId } from '../../../shared/host/ports.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { Event } from '../../../shared/trace/types.ts'
import { nodesIn, inferAdoptedLeader, inferSilentNodes } from './silent-nodes.ts'

/** Reports that are less than this far apart belong to the same election. */
const ELECTION_GAP_MS: Millis = 500

/** A report timed by a tab's clock, and how far that clock is currently ahead of the local one. */
export interface TabEvents {
  readonly tab: TabId
  readonly ahead: Millis
  readonly events: readonly Event[]
}

/** Nodes of connected tabs. */
export interface Present {
  readonly there: ReadonlySet<NodeId>
  /** Nodes whose tabs may still report past elections. */
  readonly awaited: ReadonlySet<NodeId>
}

/**
 * The events of past elections on the local clock. Nodes that sent no report are inferred from the messages that others
 * received. `later`: the live events. They overlap an election that a tab reports after it reconnected or connected
 * late.
 */
export function electionsOf(
  reports: readonly TabEvents[],
  later: readonly Event[],
  { there, awaited }: Present,
  isUnknown: (node: NodeId) => boolean,
): readonly Event[] {
  const spans = reports
    .map((one) => ({ one, from: edge(one, Math.min), to: edge(one, Math.max) }))
    .toSorted((a, b) => a.from - b.from)
  const elections: TabEvents[][] = []
  let end = -Infinity
  for (const { one, from, to } of spans) {
    if (from > end + ELECTION_GAP_MS) elections.push([])
    elections.at(-1)!.push(one)
    end = Math.max(end, to)
  }
  const reported = later.flatMap((event) => (event.is === 'turn' ? [event.node] : []))
  const heard = new Set([
    ...there,
    ...reported,
    ...nodesIn(later.filter((event) => event.is === 'turn' && event.heard.length > 0).map(withoutVoters)),
  ])
  return elections
    .map(aligned)
    .toReversed()
    .flatMap((events) => {
      const inferred = [
        ...inferAdoptedLeader(events),
        ...inferSilentNodes(events, nodesIn(events), { later: heard, awaited, isUnknown }),
      ]
      // Steps report only what changed, so an inferred state would stay in place of the one that a node has already
      // reported live.
      const begins = events.reduce((first, { at }) => Math.min(first, at), Infinity)
      const live = new Set(later.flatMap((event) => (event.is === 'turn' && event.at <= begins ? [event.node] : [])))
      for (const node of nodesIn(events.map(withoutVoters))) heard.add(node)
      return [...events, ...inferred.filter((event) => !('node' in event && live.has(event.node)))]
    })
}

/**
 * Converts one election's reports to the local clock. Clocks drift, so each offset is re-estimated against the new
 * leader's tab, as half the difference between the fastest messages in the two directions.
 */
function aligned(election: readonly TabEvents[]): readonly Event[] {
  const wonAt = ({ events, ahead }: TabEvents): Millis =>
    events.reduce(
      (last, event) => (event.is === 'turn' && event.now.role === 'leader' ? event.at - ahead : last),
      -Infinity,
    )
  const hub = election.reduce((one, other) => (wonAt(other) > wonAt(one) ? other : one))
  const fastest = fastestIn(election)
  return election.flatMap((one) => {
    const [to, fro] = [fastest.get(`${hub.tab} ${one.tab}`), fastest.get(`${one.tab} ${hub.tab}`)]
    const ahead = to === undefined || fro === undefined ? one.ahead : hub.ahead + (to - fro) / 2
    return one.events.map((event) => shifted(event, -ahead))
  })
}

/** The minimum send-to-receive time for each ordered pair of tabs, each end measured by its own clock. */
function fastestIn(election: readonly TabEvents[]): ReadonlyMap<string, Millis> {
  const steps = election.flatMap(({ tab, events }) =>
    events.flatMap((event) => (event.is === 'turn' ? [{ tab, ...event }] : [])),
  )
  const said = new Map(steps.flatMap((step) => step.said.map((message) => [nameOf(message), step] as const)))
  const fastest = new Map<string, Millis>()
  for (const { tab, at, heard } of steps) {
    for (const from of heard.flatMap((message) => said.get(nameOf(message)) ?? [])) {
      const pairKey = `${from.tab} ${tab}`
      fastest.set(pairKey, Math.min(fastest.get(pairKey) ?? Infinity, at - from.at))
    }
  }
  return fastest
}

/** Strips the node view: being listed as a voter does not show that a node was running. */
function withoutVoters(event: Event): Event {
  return event.is === 'turn' ? { ...event, now: {} } : event
}

function edge({ events, ahead }: TabEvents, pick: (a: Millis, b: Millis) => Millis): Millis {
  return events.reduce((result, { at }) => pick(result, at), events[0]!.at) - ahead
}
