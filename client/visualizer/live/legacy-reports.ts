/** Tabs of older builds do not report events. They are drawn from their regular reports: role, term and length of the log. */
import type { Host } from '../../../shared/host/host.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { Event } from '../../../shared/trace/types.ts'
import type { NodeReport } from '../../../shared/wire/report.ts'

export class Reported {
  readonly #host: Pick<Host, 'reports' | 'main'>
  readonly #drawn = new Map<NodeId, string>()

  constructor(host: Pick<Host, 'reports' | 'main'>) {
    this.#host = host
  }

  /** The changes of this tab's nodes, by our clock. */
  of({ tab }: PeerTab, at: Millis): readonly Event[] {
    const { main, reports } = this.#host
    const voters = main === null ? [] : configurationOf(main).voters.map(({ node }) => node)
    return reports.of(tab).flatMap((report) => {
      const said = JSON.stringify([report, voters])
      if (this.#drawn.get(report.node) === said) return []
      this.#drawn.set(report.node, said)
      return [eventOf(report, voters, at)]
    })
  }
}

function eventOf({ node, role, term, leader, logLength, commitIndex }: NodeReport, voters: readonly NodeId[], at: Millis): Event {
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
