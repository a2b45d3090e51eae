/** Makes a room act by itself: while this tab leads, it submits a command whenever a timer or `onPeople` is due (O13, O14). */
import type { HostContext } from '../host/host-context.ts'
import type { Millis, TabId } from '../host/ports.ts'
import { ClockSync } from './clock-sync.ts'
import { PeopleTracker } from './people-tracker.ts'
import type { RoomClock } from './room-clock.ts'
import type { RoomReplica } from './room-replica.ts'
import type { ListedPerson, Rules } from './rules.ts'
import { dueCommand, handledIn, nextTask } from './schedule.ts'

export interface SchedulerClient {
  readonly host: HostContext
  readonly replica: RoomReplica
  readonly isMoving: boolean
  submit(bytes: Uint8Array): Promise<unknown>
}

/** The pause after a command that changed nothing, so that a task which cannot be recorded does not keep the room busy. */
const RETRY_AFTER: Millis = 1_000

export class Scheduler {
  readonly #clock: RoomClock
  readonly #clockSync: ClockSync
  readonly #people = new PeopleTracker()
  /** Null before `start` and after `stop`. It is a function because a member in Node replaces its client when it restarts (O9). */
  #running: { readonly client: () => SchedulerClient; readonly rules: Rules } | null = null
  #cancelWake: (() => void) | null = null
  #isUpdateQueued = false
  #isSubmitting = false
  #last: { readonly value: unknown; readonly at: Millis } | null = null

  constructor(clock: RoomClock) {
    this.#clock = clock
    this.#clockSync = new ClockSync(clock)
  }

  start(client: () => SchedulerClient, rules: Rules): void {
    this.#running = { client, rules }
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
    return this.#clock.now(replica.completing.applied().value[1])
  }

  #update(): void {
    if (this.#running === null) return
    const { rules } = this.#running
    const client = this.#running.client()
    const { host, replica } = client
    const { clock } = host.options
    this.#cancelWake?.()
    const roomTime = this.now(client)
    if (client.isMoving || replica.lastApplied === 0 || replica.stop !== null || replica.isOutdated) return
    const [now, value] = [clock.now(), replica.completing.applied().value]
    const dueAt = nextTask(rules, value[0], handledIn(value))?.at ?? Infinity
    if (this.#isSubmitting || !host.hosted.some(({ role }) => role.name === 'leader')) return
    const at = Math.max(now + dueAt - roomTime, this.#last?.value === value ? this.#last.at + RETRY_AFTER : now)
    if (at > now) {
      const wakeAt = Math.min(at, this.#people.wakeAt)
      if (wakeAt < Infinity) this.#cancelWake = clock.wake(wakeAt, () => this.#update())
      return
    }
    this.#isSubmitting = true
    this.#last = { value, at: now }
    void client.submit(dueCommand(rules.version)).then(() => {
      this.#isSubmitting = false
      this.changed()
    })
  }
}
