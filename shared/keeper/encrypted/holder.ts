/** Decides when this tab runs the encrypted keeper of its list or room (K40), and backs off after failures. */
import { hasKnownLeader } from '../../host/hosted-nodes.ts'
import type { Millis } from '../../host/ports.ts'
import type { ListClient } from '../../list-client/list-client.ts'
import type { KeepFailure, KeepStatus } from '../../signaling.ts'
import type { StopFailure } from '../keep-requests.ts'
import type { ServerMember } from '../server-member.ts'
import { AnswerWatch } from './answer-watch.ts'
import { confirmLargeResults } from './confirm-results.ts'
import { KeeperRun, type KeeperClient, type KeeperRunPorts, type RunEnd } from './keeper-run.ts'
import type { LogProblem } from './records.ts'

export interface LogHolderPorts<L extends KeeperClient = ListClient> extends KeeperRunPorts<L> {
  /** This tab's own member. */
  readonly client: Pick<ListClient, 'host' | 'status'> & Partial<Pick<ListClient, 'link'>>
  /** This tab asks for a free log even while it is hidden and has nothing pending. */
  readonly takesFreeLog?: boolean
  /** True while a connected member must run the keeper in place of this tab. */
  readonly yields?: () => boolean
  /** See `confirmLargeResults`. */
  readonly noop?: Uint8Array
  readonly server: { readonly keepStatus: KeepStatus }
  /** Called after each run, which may have changed `problem`. */
  readonly changed: (end: RunEnd) => void
}

const RETRY_AFTER: Millis = 1_000
const BACKOFF_MAX: Millis = 30_000
/** A request that the server's store cannot answer transfers no log, and a backoff would prolong the outage (K63). */
const STORE_AWAY_RETRY: Millis = 2_000
/** These ends say nothing against the next run. */
const HARMLESS: ReadonlySet<RunEnd> = new Set(['held', 'fenced', 'no-reply', 'not-here', 'released', 'copied'])
const REFUSED: ReadonlySet<RunEnd> = new Set(['too-large', 'too-many-lists', 'too-many-new-lists', 'not-stored'])

/** True if the server does not grant or extend the log. */
export const isRefusal = (end: RunEnd): boolean => REFUSED.has(end)

export class LogHolder<L extends KeeperClient = ListClient> {
  readonly #ports: LogHolderPorts<L>
  readonly #answers: AnswerWatch
  #run: KeeperRun<L> | null = null
  #last: { readonly end: RunEnd; readonly status: KeepStatus; readonly retryAt: Millis } | null = null
  #stopping: Promise<StopFailure | null> | null = null
  #restarting: Promise<RunEnd | null> | null = null
  #failures = 0
  #cancelTimer: (() => void) | null = null
  #isClosed = false

  constructor(ports: LogHolderPorts<L>) {
    this.#ports = ports
    const { clock, client } = ports
    this.#answers = new AnswerWatch({ clock, node: () => client.host.main, onOverdue: () => this.update() })
  }

  /** The keeper, while this tab runs it. */
  get member(): ServerMember<L> | null {
    return this.#run?.member ?? null
  }

  /** A number that changes while this tab downloads or stores a part of the log. */
  get progress(): number {
    return this.#run?.transferred ?? 0
  }

  /** Why this tab cannot use the log of the current Keep (K46, K47). */
  get problem(): LogProblem | null {
    const end = this.#last?.end
    const isCurrent = this.#last?.status.decidedAt === this.#ports.server.keepStatus.decidedAt
    return isCurrent && this.member === null && (end === 'unreadable' || end === 'newer') ? end : null
  }

  /** Call whenever the list, the server's status or the page's visibility may have changed. */
  update(): void {
    const { server, clock, client, noop } = this.#ports
    if (this.#isClosed) return
    if (server.keepStatus.store?.keeps === true) confirmLargeResults(client.host, noop)
    const keeper = this.#run?.wasGranted === true ? undefined : server.keepStatus.store?.keeper
    this.#answers.update(keeper, client.host.options.proposals.count)
    if (this.#ports.yields?.() === true) return this.#run?.release()
    if (this.#run !== null) return this.#run.update()
    const status = server.keepStatus
    if (this.#stopping !== null || this.#restarting !== null || !this.#needsKeeper(status)) return
    const retryAt = this.#retryAt(status)
    this.#cancelTimer?.()
    if (clock.now() < retryAt) this.#cancelTimer = clock.wake(retryAt, () => this.update())
    else this.#start(false)
  }

  /**
   * Runs the keeper in this tab, lets it hand over, and calls `stop` while this tab still holds the log. So no edit is
   * agreed between the handover and the Stop (K48).
   */
  afterHandover(stop: () => Promise<KeepFailure | null>): Promise<StopFailure | null> {
    return (this.#stopping ??= this.#handOver(stop).finally(() => {
      this.#stopping = null
      this.update()
    }))
  }

  /**
   * Starts a new run in this tab, even if another tab holds the log. Resolves once the server has what the keeper wrote
   * as it started: to null, or to the reason why the run ended first.
   */
  restart(): Promise<RunEnd | null> {
    return (this.#restarting ??= this.#restart().finally(() => {
      this.#restarting = null
      this.update()
    }))
  }

  /** Call before the tab's mesh closes, because the keeper's farewell needs its socket. */
  close(): void {
    this.#isClosed = true
    this.#answers.close()
    this.#cancelTimer?.()
    this.#run?.release()
  }

  async #restart(): Promise<RunEnd | null> {
    this.#run?.release()
    await this.#run?.ended
    if (this.#isClosed) return 'released'
    const run = this.#start(true)
    await run.whenStored()
    return this.#run === run ? null : this.#last!.end
  }

  async #handOver(stop: () => Promise<KeepFailure | null>): Promise<StopFailure | null> {
    let run = this.#run
    let isSafe = (await run?.handOver()) === true
    // That run may have been refused the log, or displaced.
    if (!isSafe && this.#run === null && !this.#isClosed) {
      run = this.#start(true)
      isSafe = await run.handOver()
    }
    const isStopped = this.#ports.server.keepStatus.store?.keeps === false
    const isUnreachable = this.#run === null && this.#last?.end === 'no-reply'
    const failure = isSafe || isStopped ? await stop() : isUnreachable ? 'no-reply' : 'not-current'
    run?.release()
    return failure
  }

  #start(preempts: boolean): KeeperRun<L> {
    const { server, clock } = this.#ports
    const [status, startedAt] = [server.keepStatus, clock.now()]
    // A visible tab would otherwise take the log back from a hidden one before its restart is stored (K41).
    const ports = { ...this.#ports, isVisible: () => this.#restarting !== null || this.#ports.isVisible() }
    return (this.#run = new KeeperRun(ports, preempts, (end) => this.#handleEnd(end, status, startedAt)))
  }

  #needsKeeper({ store }: KeepStatus): boolean {
    const { client, isVisible, takesFreeLog = false } = this.#ports
    if (store?.keeps !== true || client.link?.isReplaced === true || this.problem === 'newer') return false
    const { main, routes } = client.host
    const isLed = hasKnownLeader(main) && routes.peers.some(({ tab }) => tab === store.keeper)
    if (isLed && !this.#answers.isOverdue) return false
    const { signaling, pending } = client.status
    return signaling === 'up' && (isVisible() || pending > 0 || (takesFreeLog && store.keeper === undefined))
  }

  /** A new Keep ends any backoff. So does a log that has become free since another tab was found holding it. */
  #retryAt(status: KeepStatus): Millis {
    const last = this.#last
    if (last === null || last.status.decidedAt !== status.decidedAt) return -Infinity
    return last.end === 'held' && status !== last.status && status.store?.keeper === undefined
      ? -Infinity
      : last.retryAt
  }

  #handleEnd(end: RunEnd, status: KeepStatus, startedAt: Millis): void {
    const now = this.#ports.clock.now()
    const isStoreAway = end === 'not-stored' && this.#run?.wasGranted === false
    this.#run = null
    if (!isStoreAway) this.#failures = HARMLESS.has(end) || now - startedAt > BACKOFF_MAX ? 0 : this.#failures + 1
    const backoff = isStoreAway ? STORE_AWAY_RETRY : Math.min(RETRY_AFTER * 2 ** this.#failures, BACKOFF_MAX)
    this.#last = { end, status, retryAt: startedAt + backoff }
    this.#ports.changed(end)
    this.update()
  }
}
