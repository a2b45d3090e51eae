/**
 * Reports each refused command once: to its caller, or else to `onRefused` or the console (O39).
 *
 * A command stays in the outbox until that has happened, so a page that closes first leaves the report to the next one.
 * The lock of its session decides which tab that is (C5). If that tab has another person, it stores the report.
 */
import type { Clock } from '../../shared/host/ports.ts'
import { errorOf } from '../../shared/room/errors.ts'
import { idOf, type CommandNumber } from '../../shared/room/history.ts'
import { LOST } from '../../shared/room/patch-machine.ts'
import { readAnswer, readCall, type RefusedAnswer, type RoomAnswer } from '../../shared/room/payload.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import type { OutboxSession } from '../../shared/supervisor/ports.ts'
import type { UntypedRoomOptions } from './options.ts'
import type { RefusalReport, ReportStore } from './report-store.ts'
import type { RetainingOutbox } from './retaining-outbox.ts'
import type { RoomClient } from './room-client.ts'

interface NumberedCommand extends CommandNumber {
  readonly bytes: Uint8Array
}

/** One call of `openRoom`. */
interface Listener {
  readonly onRefused: UntypedRoomOptions['onRefused']
  /** False until that call has resolved, because the handler may use its result. */
  isReady: boolean
}

export class RefusalReporter {
  /** The member's person. Set before it starts. */
  me = ''
  /** Called when a call of `openRoom` has resolved. */
  onListening = (): void => {}
  readonly #clock: Clock
  readonly #outbox: RetainingOutbox
  readonly #store: ReportStore
  /** The commands of closed pages whose answers are not known yet, by session and in order. */
  readonly #unanswered = new Map<string, readonly NumberedCommand[]>()
  /** The refusals without a caller that wait for a listener. */
  readonly #unreported: (readonly [NumberedCommand, RefusedAnswer])[] = []
  /** The ids of the commands of closed pages, unless they have succeeded here. */
  readonly #takenOver = new Set<string>()
  /** By handle, oldest first. */
  readonly #listeners = new Map<object, Listener>()
  #isScheduled = false

  constructor(clock: Clock, outbox: RetainingOutbox, store: ReportStore) {
    this.#clock = clock
    this.#outbox = outbox
    this.#store = store
  }

  /** True from when `openRoom` has resolved until its handle has left. */
  get isListening(): boolean {
    return this.#listener?.isReady === true
  }

  /** Follows a command of this page. `isAwaited` is false once `leave()` has rejected the caller's promise. */
  track(command: NumberedCommand, pendingAnswer: Promise<RoomAnswer>, isAwaited: () => boolean): void {
    this.#outbox.retain(command)
    void pendingAnswer.then((answer) => {
      if (answer[0] === 0) this.#outbox.release(command)
      else if (isAwaited()) this.#outbox.markReported(command)
      else this.#enqueue(command, answer)
    })
  }

  readonly handleTakeOver = ({ session, commands }: OutboxSession): void => {
    const reported = this.#outbox.reportedIds()
    // A member that restarts finds the commands that it already follows.
    const added = commands
      .map(({ seq, command }) => ({ session, seq, bytes: command }))
      .filter((command) => !reported.has(idOf(command)) && !this.#outbox.isRetained(command))
      .filter(({ bytes }) => Boolean(readCall(bytes)?.name))
    for (const command of added) {
      this.#outbox.retain(command, { isStored: true })
      this.#takenOver.add(idOf(command))
    }
    if (added.length > 0) this.#unanswered.set(session, [...(this.#unanswered.get(session) ?? []), ...added])
  }

  /**
   * Call after the client has changed. Answers are read from the replica, because a command may also arrive in a
   * snapshot, run again in a merge, or have been applied before its session was taken over.
   */
  check({ currentReplica: replica, isSwitching }: RoomClient): void {
    if (isSwitching) return
    for (const [session, commands] of this.#unanswered) {
      const lastSeq = replica.isExpired(session) ? Infinity : replica.lastSeq(session)
      if (commands[0]!.seq > lastSeq) continue
      const remaining = commands.filter(({ seq }) => seq > lastSeq)
      if (remaining.length > 0) this.#unanswered.set(session, remaining)
      else this.#unanswered.delete(session)
      for (const command of commands.filter(({ seq }) => seq <= lastSeq)) {
        const refusal = refusalIn(replica, command)
        if (refusal !== null) this.#enqueue(command, refusal)
        else {
          this.#takenOver.delete(idOf(command))
          this.#outbox.release(command)
        }
      }
    }
  }

  /** True if a refusal of this command of a closed page goes to `onRefused`, or has gone there. */
  isTracked(command: CommandNumber): boolean {
    return this.#takenOver.has(idOf(command)) && this.#listener?.onRefused !== undefined
  }

  /** Reports wait from now until `listen`, if this handle is to get them. */
  add(handle: object, { onRefused }: UntypedRoomOptions): void {
    this.#listeners.set(handle, { onRefused: typeof onRefused === 'function' ? onRefused : undefined, isReady: false })
  }

  /** Call when the handle's `openRoom` is about to resolve. */
  listen(handle: object): void {
    const listener = this.#listeners.get(handle)
    if (listener === undefined) return
    // A microtask would run before the app has got the room.
    this.#clock.wake(this.#clock.now(), () => {
      listener.isReady = true
      this.#deliver()
      this.onListening()
    })
  }

  /** Call when the handle has left. An app may leave as soon as it has the room, and still gets what is due. */
  remove(handle: object): void {
    const listener = this.#listeners.get(handle)
    if (listener !== undefined) listener.isReady = true
    this.#deliver()
    this.#listeners.delete(handle)
    this.#deliver()
  }

  /** Call before the member gives up its locks. Later refusals stay in the outbox, for the next visit. */
  close(): void {
    for (const handle of this.#listeners.keys()) this.remove(handle)
  }

  /** For a hot update, whose replaced code must get no reports. */
  clear(): void {
    this.#listeners.clear()
  }

  /** The newest call with a handler, or else the newest. */
  get #listener(): Listener | undefined {
    const listeners = [...this.#listeners.values()]
    return listeners.findLast(({ onRefused }) => onRefused !== undefined) ?? listeners.at(-1)
  }

  #enqueue(command: NumberedCommand, refusal: RefusedAnswer): void {
    this.#unreported.push([command, refusal])
    if (this.#isScheduled) return
    this.#isScheduled = true
    // The app's code must not run inside a node's step.
    queueMicrotask(() => {
      this.#isScheduled = false
      this.#deliver()
    })
  }

  #deliver(): void {
    const listener = this.#listener
    if (listener?.isReady !== true) return
    const { onRefused = logRefusal } = listener
    const stored = this.#store.refusalsOf(this.me)
    const reports = [...stored, ...this.#unreported.splice(0).flatMap((one) => this.#takeFromOutbox(...one))]
    this.#store.markDelivered(reports)
    for (const { name, argument, after } of reports) {
      // Each in its own microtask, so that an exception is an uncaught error of the app, and stops no other report.
      queueMicrotask(() => onRefused({ command: name, argument, error: errorOf(after) }))
    }
  }

  /** Returns this person's refusal. Another's is stored, or else stays in the outbox for a later page. */
  #takeFromOutbox({ bytes, ...command }: NumberedCommand, refusal: RefusedAnswer): readonly RefusalReport[] {
    const { name, argument, by } = readCall(bytes)! // This page has packed or read it before.
    const report = { ...command, name, argument, by, after: refusal }
    const isMine = by === this.me
    if (isMine || this.#store.addRefusal(report)) this.#outbox.markReported(command)
    return isMine ? [report] : []
  }
}

/** The command must be applied, or its session expired. Null if it succeeded, or the room no longer has its result. */
function refusalIn(replica: RoomReplica, command: CommandNumber): RefusedAnswer | null {
  const result = replica.resultOf(command.session, command.seq)
  if (result?.[0] === 0) return null
  // Only the history has an error's fields, and a result that a later command has confirmed (C4).
  const id = idOf(command)
  const record = replica.history.records.findLast((one) => one.id === id)
  const answer = (record?.answer && readAnswer(record.answer)) ?? result
  if (answer !== null) return answer[0] === 1 ? answer : null
  if (record !== undefined) return record.isRefused ? [1, 'The command was refused.'] : null
  return replica.isExpired(command.session) ? LOST : null
}

function logRefusal({ command, error }: { readonly command: string; readonly error: Error }): void {
  // oxlint-disable-next-line no-console -- only the app's developer can act on this
  console.error(
    `Flotilla: The command ${command} of an earlier visit was refused: ${error.message} Pass \`onRefused\` to tell the user.`,
  )
}
