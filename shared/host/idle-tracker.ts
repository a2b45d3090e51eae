/**
 * Tracks user activity and idle mode for one tab, and publishes them in HELLO. The leader does not enter idle mode
 * while any tab is in use, and a tab wakes up when a peer leaves idle mode (K8).
 */
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Activity, Hello } from '../wire/hello.ts'
import type { HostContext } from './host-context.ts'
import type { HostOptions } from './options.ts'
import type { Millis } from './ports.ts'
import { Ticks } from './ticker.ts'

/** The cluster goes idle after this long without an edit, key press, touch or scroll in any tab. */
const IDLE_AFTER: Millis = 10_000
/** Retry interval for a leader that declined to go idle because it still had work. */
const RETRY_AFTER: Millis = 1_000

interface IdleHost extends Pick<HostContext, 'hosted' | 'routes'> {
  readonly options: Pick<HostOptions, 'clock' | 'transport' | 'restAfter'>
  resendHello(canWait: boolean): void
}

export class IdleTracker {
  readonly ticks: Ticks
  readonly #host: IdleHost
  readonly #wakeNodes: () => void
  readonly #idleAfter: Millis
  /** This tab counts as in use until this time. */
  #usedUntil: Millis
  /** When a local node last saw its log, term or idle state change. */
  #busyAt: Millis
  #idleRequestedAt: Millis = -Infinity
  #publishedActivity: Activity = 'active'
  /** How many peer links were last reported to the transport as idle. */
  #idleLinks = 0
  #cancelUpdate: (() => void) | null = null

  /** `wakeNodes` takes every node of this tab out of idle mode. */
  constructor(host: IdleHost, wakeNodes: () => void) {
    const { clock, restAfter = IDLE_AFTER } = host.options
    this.ticks = new Ticks(clock)
    this.#host = host
    this.#wakeNodes = wakeNodes
    this.#idleAfter = restAfter
    this.#busyAt = clock.now()
    this.#usedUntil = this.#busyAt + this.#idleAfter
    this.#scheduleUpdate()
  }

  /** True if this tab has nodes and all of them are idle. */
  get isIdle(): boolean {
    const { hosted } = this.#host
    return hosted.length > 0 && hosted.every(({ rests }) => rests)
  }

  get activity(): Activity {
    if (this.#host.options.clock.now() < this.#usedUntil) return 'active'
    return this.isIdle ? 'resting' : 'idle'
  }

  /** Records user activity in this tab. Called often, so it must be cheap. */
  recordActivity(): void {
    this.#usedUntil = this.#host.options.clock.now() + this.#idleAfter
    if (this.#publishedActivity === 'active') return
    this.#wakeNodes()
    this.#update()
    this.#scheduleUpdate()
  }

  /** Handles a peer's HELLO. `before` is that peer's previous one. */
  handleHello(before: Hello | undefined, { activity }: Hello): void {
    const hasWoken = before?.activity === 'resting' && activity !== 'resting'
    // A newly connected tab may restore the majority, so an idle leaderless node should campaign again.
    const mayHaveQuorum =
      before === undefined && this.#host.hosted.some((node) => node.rests && leaderOf(node) === null)
    if (activity === 'active' || hasWoken || mayHaveQuorum) this.#wakeNodes()
    this.#updateIdleLinks()
  }

  /**
   * Call after every step of a local node. Returns true if the node is the leader or leaderless, and should go idle
   * now.
   */
  afterStep(before: RaftNode, after: RaftNode): boolean {
    const { options, routes } = this.#host
    const now = options.clock.now()
    const isLeaderless = leaderOf(before) === null && leaderOf(after) === null
    const isSame =
      before.log === after.log &&
      before.currentTerm === after.currentTerm &&
      (isLeaderless || before.rests === after.rests)
    if (!isSame) this.#busyAt = now
    // The leader's idle announcement crossed this tab's HELLO that reported activity.
    if (after.rests && this.activity === 'active') this.#wakeNodes()
    if (before.rests !== after.rests) this.#update()
    if (after.rests || (after.role.name !== 'leader' && !isLeaderless)) return false
    const isQuiet =
      now >= this.#usedUntil && now - this.#busyAt >= this.#idleAfter && now - this.#idleRequestedAt >= RETRY_AFTER
    if (!isQuiet || routes.peers.some(({ hello }) => hello.activity === 'active')) return false
    this.#idleRequestedAt = now
    return true
  }

  end(): void {
    this.#cancelUpdate?.()
    this.ticks.end()
  }

  #update(): void {
    const { activity } = this
    if (activity === this.#publishedActivity) return
    this.#publishedActivity = activity
    this.ticks.setIdle(activity === 'resting')
    this.#host.resendHello(true)
    this.#updateIdleLinks()
  }

  /** Schedules the HELLO that reports this tab as no longer in use. */
  #scheduleUpdate(): void {
    const { clock } = this.#host.options
    this.#cancelUpdate?.()
    if (this.#idleAfter === Infinity) return
    this.#cancelUpdate = clock.wake(this.#usedUntil, () => {
      this.#cancelUpdate = null
      this.#update()
      if (this.#publishedActivity === 'active') this.#scheduleUpdate()
    })
  }

  /** Reports the peer links whose two tabs are both idle, because those may stay silent for longer. */
  #updateIdleLinks(): void {
    const { options, routes } = this.#host
    const peers =
      this.#publishedActivity === 'resting' ? routes.peers.filter(({ hello }) => hello.activity === 'resting') : []
    const tabs = peers.map(({ tab }) => tab)
    if (tabs.length === 0 && this.#idleLinks === 0) return
    this.#idleLinks = tabs.length
    options.transport.rest?.(tabs)
  }
}
