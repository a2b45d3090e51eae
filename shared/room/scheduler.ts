/**
 * Makes a room act by itself: while this tab leads, it submits a command whenever a timer or `onPeople` is due (O13,
 * O14).
 */
import type { Host } from '../host/host.ts'
import type { Millis, TabId } from '../host/ports.ts'
import { ownerOf } from '../replica/session-name.ts'
import { ClockSync } from './clock-sync.ts'
import { ASK_EVERY } from './jump-check.ts'
import { PeopleTracker } from './people-tracker.ts'
import type { RoomClock } from './room-clock.ts'
import type { RoomReplica } from './room-replica.ts'
import type { ListedPerson, Rules } from './rules.ts'
import { dueCommand, handledIn, nextTask } from './schedule.ts'
import { taskSession } from './task-session.ts'

export interface SchedulerClient {
  readonly host: Host
  readonly replica: RoomReplica
  readonly isSwitching: boolean
}

/**
 * The pause after a command that was lost or changed nothing, so that a task which cannot be recorded does not keep the
 * room busy.
 */
const RETRY_AFTER: Millis = 1_000

export class Scheduler {
  readonly #clock: RoomClock
  readonly #clockSync: ClockSync
  readonly #people: PeopleTracker
  /**
   * Null before `start` and after `stop`. It is a function because a member in Node replaces its client when it
   * restarts (O9).
   */
  #running: { readonly client: () => SchedulerClient; readonly rules: Rules; isPaused(this: void): boolean } | null =
    null
  #cancelWake: (() => void) | null = null
  #isUpdateQueued = false
  /** When the last command was proposed, and in which circumstances. */
  #last: { readonly value: unknown; readonly level: number; readonly term: number; readonly at: Millis } | null = null
  /** Each cluster gets a session of its own, so that a number means the same run everywhere. */
  readonly #sessions = new WeakMap<RoomReplica, string>()

  constructor(clock: RoomClock, people = new PeopleTracker()) {
    this.#people = people
    this.#clock = clock
    this.#clockSync = new ClockSync(clock, this.changed)
  }

  /** No task runs while `isPaused` returns true. */
  start(client: () => SchedulerClient, rules: Rules, isPaused = (): boolean => false): void {
    this.#running = { client, rules, isPaused }
    this.changed()
  }

  stop(): void {
    this.#running = null
    this.#cancelWake?.()
  }

  /** For `Rules.people`. */
  readonly people = (handled: readonly string[]): readonly ListedPerson[] | null =>
    this.#running && this.#people.changes(this.#running.client().host, handled)

  /** For `HostOptions.handleClockFrame`. */
  readonly handleClockFrame = (tab: TabId, bytes: Uint8Array): void => {
    const client = this.#running?.client()
    if (client !== undefined) this.#clockSync.handleFrame(client.host, tab, bytes, this.#timeOf(client))
  }

  /** The room's time. Reading it renews an old measurement of the leader's clock. */
  now(client: SchedulerClient): Millis {
    if (this.#running !== null) this.#clockSync.update(client.host)
    return this.#timeOf(client)
  }

  /** Call it whenever the client, the presence or the rules may have changed. */
  readonly changed = (): void => {
    if (this.#isUpdateQueued) return
    this.#isUpdateQueued = true
    // The host reports changes in the middle of a step, where nothing may be submitted.
    void Promise.resolve().then(() => {
      this.#isUpdateQueued = false
      this.#update()
    })
  }

  #timeOf({ replica }: SchedulerClient): Millis {
    return this.#clock.now(replica.leaderExecution.applied().value[1])
  }

  #update(): void {
    if (this.#running === null) return
    const { rules, isPaused } = this.#running
    const client = this.#running.client()
    const { host, replica } = client
    const { clock } = host.options
    this.#cancelWake?.()
    const roomTime = this.now(client)
    if (this.#clock.unverifiedJump() !== null) {
      this.#cancelWake = clock.wake(clock.now() + ASK_EVERY, () => this.#update())
      return
    }
    if (client.isSwitching || replica.lastApplied === 0 || replica.stop !== null || replica.isOutdated) return
    const [now, value] = [clock.now(), replica.leaderExecution.applied().value]
    const dueAt = nextTask(rules, value[0], handledIn(value))?.at ?? Infinity
    const term = host.hosted.find(({ role }) => role.name === 'leader')?.currentTerm
    if (term === undefined || isPaused()) return
    const [last, { level }] = [this.#last, replica]
    const isRetry = last?.value === value && last.level === level && last.term === term
    const at = Math.max(now + dueAt - roomTime, isRetry ? last.at + RETRY_AFTER : now)
    const wakeAt = at > now ? Math.min(at, this.#people.wakeAt) : now + RETRY_AFTER
    if (wakeAt < Infinity) this.#cancelWake = clock.wake(wakeAt, () => this.#update())
    if (at > now) return
    this.#last = { value, level, term, at: now }
    this.#propose(client, dueCommand(rules.version))
  }

  /** While a command is in flight, the next gets the same number, and the leader drops it as a duplicate. */
  #propose({ host, replica }: SchedulerClient, bytes: Uint8Array): void {
    let session = this.#sessions.get(replica)
    if (session === undefined || replica.isStale(session)) {
      session = taskSession(replica.time, ownerOf(host.options.proposals.session).slice(-16))
    }
    this.#sessions.set(replica, session)
    const settled = replica.lastSeq(session)
    host.proposeOnce({ header: { session, seq: settled + 1, settled }, bytes })
  }
}
