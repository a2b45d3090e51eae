/** Earlier elections, from the logbooks of all tabs. */
import { shifted } from '../../../shared/host/trace-recorder.ts'
import type { TabId } from '../../../shared/host/ports.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { Event } from '../../../shared/trace/types.ts'
import { nodesIn, takenOverIn, unseenIn } from './silent-nodes.ts'

/** Reports from several tabs whose times differ by less belong to the same election. */
const APART: Millis = 500

/** A report by a tab's clock, and how far that clock is ahead of ours now. */
export interface TabEvents {
  readonly tab: TabId
  readonly ahead: Millis
  readonly events: readonly Event[]
}

/** Nodes of connected tabs. */
export interface Present {
  readonly there: ReadonlySet<NodeId>
  /** Those whose tabs may still report earlier elections. */
  readonly awaited: ReadonlySet<NodeId>
}

/**
 * By our clock, including nodes that sent no report, as far as others heard them. `later`: what has happened since.
 */
export function electionsOf(told: readonly TabEvents[], later: readonly Event[], { there, awaited }: Present): readonly Event[] {
  const spans = told.map((one) => ({ one, from: edge(one, Math.min), to: edge(one, Math.max) })).toSorted((a, b) => a.from - b.from)
  const elections: TabEvents[][] = []
  let end = -Infinity
  for (const { one, from, to } of spans) {
    if (from > end + APART) elections.push([])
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
      const all = [...events, ...takenOverIn(events), ...unseenIn(events, nodesIn(events), { later: heard, awaited })]
      for (const node of nodesIn(events.map(withoutVoters))) heard.add(node)
      return all
    })
}

/**
 * Clocks drift, so their differences at that time are computed from the messages with the tab of the new leader: half of what the fastest
 * ones in both directions differ by.
 */
function aligned(election: readonly TabEvents[]): readonly Event[] {
  const wonAt = ({ events, ahead }: TabEvents): Millis =>
    events.reduce((last, event) => (event.is === 'turn' && event.now.role === 'leader' ? event.at - ahead : last), -Infinity)
  const hub = election.reduce((one, other) => (wonAt(other) > wonAt(one) ? other : one))
  const fastest = fastestIn(election)
  return election.flatMap((one) => {
    const [to, fro] = [fastest.get(`${hub.tab} ${one.tab}`), fastest.get(`${one.tab} ${hub.tab}`)]
    const ahead = to === undefined || fro === undefined ? one.ahead : hub.ahead + (to - fro) / 2
    return one.events.map((event) => shifted(event, -ahead))
  })
}

/** For each pair of tabs, the least time from sending to receiving, each by its own clock. */
function fastestIn(election: readonly TabEvents[]): ReadonlyMap<string, Millis> {
  const turns = election.flatMap(({ tab, events }) => events.flatMap((event) => (event.is === 'turn' ? [{ tab, ...event }] : [])))
  const said = new Map(turns.flatMap((turn) => turn.said.map((note) => [nameOf(note), turn] as const)))
  const fastest = new Map<string, Millis>()
  for (const { tab, at, heard } of turns) {
    for (const from of heard.flatMap((note) => said.get(nameOf(note)) ?? [])) {
      const way = `${from.tab} ${tab}`
      fastest.set(way, Math.min(fastest.get(way) ?? Infinity, at - from.at))
    }
  }
  return fastest
}

/** A voter may have been away, so the list of voters alone does not show that a node existed. */
function withoutVoters(event: Event): Event {
  return event.is === 'turn' ? { ...event, now: {} } : event
}

function edge({ events, ahead }: TabEvents, least: (a: Millis, b: Millis) => Millis): Millis {
  return events.reduce((so, { at }) => least(so, at), events[0]!.at) - ahead
}
