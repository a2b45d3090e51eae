/** Tracks the periods, on one tab's clock, for which that tab has reported every step of its nodes. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { SeenEvents } from '../../../shared/wire/trace-frames.ts'
import type { Period } from '../playback/timeline.ts'
import { isFullNodeView } from './node-views.ts'

/** Older periods are forgotten, and then count as gaps. */
const PERIODS_MAX = 100

export class GaplessPeriods {
  #periods: readonly { readonly from: Millis; to: Millis; readonly nodes: Set<NodeId> }[] = []

  /** Takes the tab's next live report. After any gap a tab sends full node views, so each of those begins a period. */
  add({ of, until, events }: Omit<SeenEvents, 'cluster'>): void {
    const from =
      of === 'merged' ? until : events.findLast((event) => event.is === 'turn' && isFullNodeView(event.now))?.at
    if (from !== undefined) {
      this.#periods = [...this.#periods.slice(1 - PERIODS_MAX), { from, to: until, nodes: new Set() }]
    }
    const period = this.#periods.at(-1)
    if (period === undefined) return
    period.to = until
    for (const event of events) if (event.is === 'turn') period.nodes.add(event.node)
  }

  covers(node: NodeId, { from, to }: Period): boolean {
    return this.#periods.some((period) => period.nodes.has(node) && period.from <= from && to <= period.to)
  }
}
