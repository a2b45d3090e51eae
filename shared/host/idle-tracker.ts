/**
 * Whether anybody uses this tab, and whether it rests. A tab says so in HELLO, and the others act upon it: while somebody uses any tab
 * the leader announces no rest, and whoever hears that a tab rests no more does the same (K8).
 */
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Activity, Hello } from '../wire/hello.ts'
import type { HostContext } from './host-context.ts'
import type { HostOptions } from './options.ts'
import type { Millis } from './ports.ts'
import { Ticks } from './ticker.ts'

/** Without an edit, a key, a touch or a scroll in any tab for this long, the cluster comes to rest. */
const REST_AFTER: Millis = 10_000
/** A leader that has something to do after all is asked again after this time. */
const ASK_AGAIN: Millis = 1_000

interface RestingHost extends Pick<HostContext, 'hosted' | 'routes'> {
  readonly options: Pick<HostOptions, 'clock' | 'transport' | 'restAfter'>
  resendHello(canWait: boolean): void
}

export class IdleTracker {
  readonly ticks: Ticks
  readonly #host: RestingHost
  readonly #rouse: () => void
  readonly #after: Millis
  /** Until then somebody uses this tab. */
  #usedUntil: Millis
  /** When something last happened in the cluster that this tab knows of. */
  #busyAt: Millis
  #askedAt: Millis = -Infinity
  #said: Activity = 'active'
  /** With so many tabs. */
  #restsWith = 0
  #cancel: (() => void) | null = null

  /** `rouse`: ends the rest of every node here. */
  constructor(host: RestingHost, rouse: () => void) {
    const { clock, restAfter = REST_AFTER } = host.options
    this.ticks = new Ticks(clock)
    this.#host = host
    this.#rouse = rouse
    this.#after = restAfter
    this.#busyAt = clock.now()
    this.#usedUntil = this.#busyAt + this.#after
    this.#lookLater()
  }

  /** Every node here rests. */
  get isResting(): boolean {
    const { hosted } = this.#host
    return hosted.length > 0 && hosted.every(({ rests }) => rests)
  }

  get activity(): Activity {
    if (this.#host.options.clock.now() < this.#usedUntil) return 'active'
    return this.isResting ? 'resting' : 'idle'
  }

  /** Somebody uses this tab. Called often. */
  use(): void {
    this.#usedUntil = this.#host.options.clock.now() + this.#after
    if (this.#said === 'active') return
    this.#rouse()
    this.#look()
    this.#lookLater()
  }

  /** Another tab said something of itself; `before` is what it said last. */
  hear(before: Hello | undefined, { activity }: Hello): void {
    const isAwake = before?.activity === 'resting' && activity !== 'resting'
    // Together with a tab that appears there may be a majority again.
    const isHope = before === undefined && this.#host.hosted.some((node) => node.rests && leaderOf(node) === null)
    if (activity === 'active' || isAwake || isHope) this.#rouse()
    this.#restLinks()
  }

  /** After every turn of a node here. True if it leads, or knows no leader, and should come to rest now. */
  hasTurned(before: RaftNode, after: RaftNode): boolean {
    const { options, routes } = this.#host
    const now = options.clock.now()
    const isUnled = leaderOf(before) === null && leaderOf(after) === null
    const isSame = before.log === after.log && before.currentTerm === after.currentTerm && (isUnled || before.rests === after.rests)
    if (!isSame) this.#busyAt = now
    // Word of the rest crossed ours that somebody uses this tab.
    if (after.rests && this.activity === 'active') this.#rouse()
    if (before.rests !== after.rests) this.#look()
    if (after.rests || (after.role.name !== 'leader' && !isUnled)) return false
    const isQuiet = now >= this.#usedUntil && now - this.#busyAt >= this.#after && now - this.#askedAt >= ASK_AGAIN
    if (!isQuiet || routes.peers.some(({ hello }) => hello.activity === 'active')) return false
    this.#askedAt = now
    return true
  }

  end(): void {
    this.#cancel?.()
    this.ticks.end()
  }

  #look(): void {
    const { activity } = this
    if (activity === this.#said) return
    this.#said = activity
    this.ticks.rest(activity === 'resting')
    this.#host.resendHello(true)
    this.#restLinks()
  }

  /** Once nobody has used this tab for long enough, the others are told. */
  #lookLater(): void {
    const { clock } = this.#host.options
    this.#cancel?.()
    if (this.#after === Infinity) return
    this.#cancel = clock.wake(this.#usedUntil, () => {
      this.#cancel = null
      this.#look()
      if (this.#said === 'active') this.#lookLater()
    })
  }

  /** A link may be silent for long while both its tabs rest. */
  #restLinks(): void {
    const { options, routes } = this.#host
    const peers = this.#said === 'resting' ? routes.peers.filter(({ hello }) => hello.activity === 'resting') : []
    const tabs = peers.map(({ tab }) => tab)
    if (tabs.length === 0 && this.#restsWith === 0) return
    this.#restsWith = tabs.length
    options.transport.rest?.(tabs)
  }
}
