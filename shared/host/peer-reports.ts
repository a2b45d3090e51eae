/**
 * Tabs report the state of their nodes to each other, for display and to find the newest log while there is no leader.
 */
import { LIMITS } from '../limits.ts'
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { decodeReport, encodeReport } from '../wire/report.ts'
import type { NodeReport } from '../wire/report.ts'
import type { HostContext } from './host-context.ts'
import { hasKnownLeader } from './hosted-nodes.ts'
import type { Millis, TabId } from './ports.ts'
import type { TracePublisher } from './trace-publisher.ts'

/** A tab reports at most this often. */
const REPORT_MS: Millis = 250
/**
 * In a large room, a tab reports being leaderless only after this delay. Otherwise every election would cause
 * all-to-all traffic.
 */
const LEADERLESS_DELAY_MS: Millis = 8_000

type ReportingHost = HostContext & { readonly trace: Pick<TracePublisher, 'isWatchedBy'> | null; resendHello(): void }

interface SentReport {
  readonly whole: string
  readonly gist: string
}

export class Reports {
  readonly #host: ReportingHost
  readonly #onReport: () => void
  readonly #reports = new Map<TabId, readonly NodeReport[]>()
  /** The last report sent to each connected tab. */
  readonly #lastSent = new Map<TabId, SentReport>()
  #isDue = false
  /** Cancels the timer that delays reporting a lost leader. Null if it is not running. */
  #cancelDelay: (() => void) | null = null

  /** `onReport` is called after every received report. */
  constructor(host: ReportingHost, onReport: () => void) {
    this.#host = host
    this.#onReport = onReport
  }

  of(tab: TabId): readonly NodeReport[] {
    return this.#reports.get(tab) ?? []
  }

  /** Handles a report frame. Malformed frames and those of another cluster are counted and dropped. */
  handleFrame(tab: TabId, bytes: Uint8Array): void {
    const decoded = decodeReport(bytes)
    if (decoded.ok && decoded.value.cluster === this.#host.cluster) this.#reports.set(tab, decoded.value.nodes)
    else this.#host.frames.count('report')
    this.#onReport()
  }

  down(tab: TabId): void {
    this.#reports.delete(tab)
    this.#lastSent.delete(tab)
  }

  /**
   * Reports to a tab that has not received a report yet. In a small room that happens at once, because a newcomer waits
   * for it.
   */
  resendTo(tab: TabId): void {
    this.#lastSent.delete(tab)
    if (this.#isLarge) this.schedule()
    else this.#broadcast()
  }

  /** Whether this tab reports to its peers that it has a leader. */
  get reportsLeader(): boolean {
    return hasKnownLeader(this.#host.main) || this.#cancelDelay !== null
  }

  /** Call when the main node loses or finds a leader. */
  handleLeaderChange(): void {
    const { main, options } = this.#host
    if (this.#cancelDelay !== null) {
      this.#cancelDelay()
      this.#cancelDelay = null
    } else if (hasKnownLeader(main) || !this.#isLarge) this.#host.resendHello()
    else {
      this.#cancelDelay = options.clock.wake(options.clock.now() + LEADERLESS_DELAY_MS, () => this.#reportLeaderless())
    }
  }

  #reportLeaderless(): void {
    this.#cancelDelay = null
    // The tab may have switched to another cluster over the same peer links.
    if (this.#host.hosted.length === 0) return
    this.#host.resendHello()
    this.schedule()
  }

  schedule(): void {
    if (this.#isDue) return
    this.#isDue = true
    const { clock } = this.#host.options
    clock.wake(clock.now() + REPORT_MS, () => {
      this.#isDue = false
      this.#broadcast()
    })
  }

  /** Sends a report to each tab for which something relevant has changed (V6). */
  #broadcast(): void {
    const { cluster, hosted, routes, frames, trace } = this.#host
    if (cluster === null || hosted.length === 0) return
    const isSummaryEnough = this.#isLarge && this.reportsLeader
    const nodes = hosted.map(reportOf)
    const current = { whole: JSON.stringify(nodes), gist: nodes.map(summaryOf).join() }
    const report = encodeReport({ cluster, nodes })
    for (const { tab } of routes.peers) {
      const detail = isSummaryEnough && trace?.isWatchedBy(tab) !== true ? 'gist' : 'whole'
      if (this.#lastSent.get(tab)?.[detail] === current[detail]) continue
      this.#lastSent.set(tab, current)
      frames.send(tab, report)
    }
  }

  get #isLarge(): boolean {
    return this.#host.routes.peers.length > LIMITS.linkedTabs
  }
}

/** The part of a report that every peer needs: the node's role, and whether it has committed anything. */
const summaryOf = ({ node, role, commitIndex }: NodeReport): string => `${node} ${role} ${commitIndex > 0}`

function reportOf(node: RaftNode): NodeReport {
  return {
    node: node.id,
    role: node.role.name,
    term: node.currentTerm,
    leader: leaderOf(node),
    logLength: node.log.lastIndex,
    commitIndex: node.commitIndex,
  }
}
