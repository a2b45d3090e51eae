/**
 * Synthesizes events for tabs of older builds, which send no trace. Uses their status reports: role, term and log
 * length.
 */
import type { Host } from '../../../shared/host/host.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { Event } from '../../../shared/trace/types.ts'
import type { NodeReport } from '../../../shared/wire/report.ts'

export class LegacyReports {
  readonly #host: Pick<Host, 'reports' | 'main'>
  readonly #lastReports = new Map<NodeId, string>()

  constructor(host: Pick<Host, 'reports' | 'main'>) {
    this.#host = host
  }

  /** Events for this tab's nodes whose reports have changed, timed by the local clock. */
  of({ tab }: PeerTab, at: Millis): readonly Event[] {
    const { main, reports } = this.#host
    const voters = main === null ? [] : configurationOf(main).voters.map(({ node }) => node)
    return reports.of(tab).flatMap((report) => {
      const serialized = JSON.stringify([report, voters])
      if (this.#lastReports.get(report.node) === serialized) return []
      this.#lastReports.set(report.node, serialized)
      return [eventOf(report, voters, at)]
    })
  }
}

function eventOf(
  { node, role, term, leader, logLength, commitIndex }: NodeReport,
  voters: readonly NodeId[],
  at: Millis,
): Event {
  const log = { first: logLength + 1, cells: [] }
  return {
    is: 'turn',
    at,
    node,
    heard: [],
    said: [],
    now: { role, term, leader, votedFor: null, votes: [], deadline: null, log, commitIndex, voters },
  }
}
