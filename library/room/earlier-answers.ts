/**
 * Tells `onChangedAnswer` about the commands of this browser's closed pages (O10b). It compares answers when the
 * browser's old log is reconciled, which happens whoever ran the commands again: this tab, another member or the keeper.
 */
import { isSameAnswer } from '../../shared/room/answer-tracker.ts'
import { answersIn, idOf } from '../../shared/room/history.ts'
import { numberIn } from '../../shared/room/missing-commands.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { sessionLock } from '../../shared/supervisor/held-locks.ts'
import type { Locks } from '../../shared/supervisor/ports.ts'
import { reportChange, type AnswerListener } from './changed-answer.ts'
import { isOfBrowser } from './own-commands.ts'
import type { RefusalReporter } from './refusals.ts'
import type { ChangeReport, ReportStore } from './report-store.ts'
import type { RoomClient } from './room-client.ts'

export class EarlierAnswers {
  readonly #store: ReportStore
  readonly #refusals: RefusalReporter
  readonly #listener: AnswerListener
  readonly #locks: Locks | null
  /** The locks of the closed pages whose sessions this page has taken over. */
  readonly #takenOver = new Set<string>()
  /** True if the store may have changes that this page has not looked at. */
  #isDue = true

  constructor(store: ReportStore, refusals: RefusalReporter, listener: AnswerListener, locks: Locks | null) {
    this.#store = store
    this.#refusals = refusals
    this.#listener = listener
    this.#locks = locks
  }

  handleTakeOver(session: string): void {
    this.#takenOver.add(sessionLock(session))
  }

  /** Call once `now` has all commands of `copy`. */
  handleMerge(copy: RoomReplica, now: RoomReplica, client: RoomClient): void {
    const { host, proposals } = client
    const changes = changesIn(copy, now, host.options.person.id).filter(
      (change) => change.after[0] === 0 || !this.#refusals.isTracked(change),
    )
    // This page's callers hear of theirs anyway (O10a).
    this.#store.markDelivered(changes.filter(({ session }) => proposals.isOwn(session)))
    this.#store.addChanges(changes.filter(({ session }) => !proposals.isOwn(session)))
    this.#isDue = true
    this.check(client)
  }

  /** Call after the client has changed. During a cluster switch, reports wait until the new state is shown (O35). */
  check({ isSwitching }: RoomClient): void {
    if (!this.#isDue || isSwitching || !this.#canDeliver) return
    this.#isDue = false
    if (this.#changes.length > 0) void this.#deliver()
  }

  get #changes(): readonly ChangeReport[] {
    return this.#store.changesOf(this.#refusals.me)
  }

  get #canDeliver(): boolean {
    return this.#refusals.isListening && Boolean(this.#listener.onChangedAnswer)
  }

  /** A page that is still open holds the lock of its sessions, and reports their changes itself. */
  async #deliver(): Promise<void> {
    const held = await this.#locks?.held().catch(() => undefined)
    if (!this.#canDeliver) return void (this.#isDue = true)
    const isClosed = (lock: string): boolean => held?.has(lock) !== true || this.#takenOver.has(lock)
    const changes = this.#changes.filter(({ session }) => isClosed(sessionLock(session)))
    this.#store.markDelivered(changes)
    for (const change of changes) reportChange(this.#listener, change)
  }
}

/** The commands of this browser that succeeded in `copy`, and have another answer in `now`, as far as both know it. */
function changesIn(copy: RoomReplica, now: RoomReplica, browser: string): readonly ChangeReport[] {
  const calls = new Map(copy.history.calls.map((call) => [idOf(call), call]))
  const [answerBefore, answerAfter] = [answersIn(copy.history), answersIn(now.history)]
  return [...calls.values()].flatMap(({ session, seq }) => {
    if (!isOfBrowser(session, browser)) return []
    const [id, idNow] = [idOf(numberIn(copy.history, { session, seq })), idOf(numberIn(now.history, { session, seq }))]
    const [call, before, after] = [calls.get(id), answerBefore(id), answerAfter(idNow)]
    if (call === undefined || before?.[0] !== 0 || after === null || isSameAnswer(before, after)) return []
    return [{ session, seq, name: call.name, argument: call.argument, by: call.by, before, after }]
  })
}
