/** Tabs report the state of their nodes to each other, for display, and to find the newest copy while nobody leads. */
import { LIMITS } from '../limits.ts'
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { decodeReport, encodeReport } from '../wire/report.ts'
import type { NodeReport } from '../wire/report.ts'
import type { HostContext } from './host-context.ts'
import { isLed } from './hosted-nodes.ts'
import type { Millis, TabId } from './ports.ts'
import type { TracePublisher } from './trace-publisher.ts'

/** A tab reports at most this often. */
const REPORT_MS: Millis = 250
/** In a large room, a tab says that it has lost its leader only after this time. Otherwise all would tell all of each election. */
const UNLED_MS: Millis = 8_000

type ReportingHost = HostContext & { readonly watching: Pick<TracePublisher, 'isWatchedBy'>; resendHello(): void }

interface Told {
  readonly whole: string
  readonly gist: string
}

export class Reports {
  readonly #host: ReportingHost
  readonly #heard: () => void
  readonly #reports = new Map<TabId, readonly NodeReport[]>()
  /** What each connected tab was told last. */
  readonly #told = new Map<TabId, Told>()
  #isDue = false
  /** Ends the wait for the next leader. Null if there is none. */
  #endWait: (() => void) | null = null

  /** `heard` is called after every report. */
  constructor(host: ReportingHost, heard: () => void) {
    this.#host = host
    this.#heard = heard
  }

  of(tab: TabId): readonly NodeReport[] {
    return this.#reports.get(tab) ?? []
  }

  /** Bytes that are not a report of this cluster are only counted. */
  hear(tab: TabId, bytes: Uint8Array): void {
    const read = decodeReport(bytes)
    if (read.ok && read.value.cluster === this.#host.cluster) this.#reports.set(tab, read.value.nodes)
    else this.#host.traffic.count('report')
    this.#heard()
  }

  down(tab: TabId): void {
    this.#reports.delete(tab)
    this.#told.delete(tab)
  }

  /** Reports to that tab in any case, because it has heard nothing yet. */
  again(tab: TabId): void {
    this.#told.delete(tab)
    this.soon()
  }

  /** Whether the others are told that this tab has a leader. */
  get saysLed(): boolean {
    return isLed(this.#host.main) || this.#endWait !== null
  }

  /** The main node has lost its leader, or found one. */
  ledChanged(): void {
    const { main, options } = this.#host
    if (this.#endWait !== null) {
      this.#endWait()
      this.#endWait = null
    } else if (isLed(main) || !this.#isLarge) this.#host.resendHello()
    else this.#endWait = options.clock.wake(options.clock.now() + UNLED_MS, () => this.#staysUnled())
  }

  #staysUnled(): void {
    this.#endWait = null
    // The tab may have gone on in another cluster, with the same links.
    if (this.#host.hosted.length === 0) return
    this.#host.resendHello()
    this.soon()
  }

  soon(): void {
    if (this.#isDue) return
    this.#isDue = true
    const { clock } = this.#host.options
    clock.wake(clock.now() + REPORT_MS, () => {
      this.#isDue = false
      this.#tell()
    })
  }

  /** Tells each tab what it does not know yet, and needs (V6). */
  #tell(): void {
    const { cluster, hosted, routes, traffic, watching } = this.#host
    if (cluster === null || hosted.length === 0) return
    const isSparing = this.#isLarge && this.saysLed
    const nodes = hosted.map(reportOf)
    const news = { whole: JSON.stringify(nodes), gist: nodes.map(gistOf).join() }
    const report = encodeReport({ cluster, nodes })
    for (const { tab } of routes.peers) {
      const needed = isSparing && !watching.isWatchedBy(tab) ? 'gist' : 'whole'
      if (this.#told.get(tab)?.[needed] === news[needed]) continue
      this.#told.set(tab, news)
      traffic.send(tab, report)
    }
  }

  get #isLarge(): boolean {
    return this.#host.routes.peers.length > LIMITS.linkedTabs
  }
}

/** The role of a node, and whether it has the list. */
const gistOf = ({ node, role, commitIndex }: NodeReport): string => `${node} ${role} ${commitIndex > 0}`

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
