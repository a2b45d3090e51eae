/** Tells the app what reconciliation has changed or lost, through `onChangedAnswer` and `onLostChanges`. */
import { AnswerTracker, type AnswerTrackerOptions } from '../../shared/room/answer-tracker.ts'
import { errorOf } from '../../shared/room/errors.ts'
import type { Failure, Loss } from '../../shared/room/fork.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { Rules } from '../../shared/room/rules.ts'
import type { UntypedRoomOptions } from './options.ts'
import type { ChangeReport, ReportStore } from './report-store.ts'

export interface AnswerListener {
  readonly onChangedAnswer?: UntypedRoomOptions['onChangedAnswer']
  readonly onLostChanges?: UntypedRoomOptions['onLostChanges']
}

/** Notes each change in `store`, so that no later page reports it again. */
export function trackAnswers(
  member: AnswerTrackerOptions,
  listener: AnswerListener,
  store: ReportStore,
): AnswerTracker {
  const batch: ChangeReport[] = []
  return new AnswerTracker(member, (call, before, after) => {
    const change = { ...call, before, after }
    if (batch.push(change) === 1) queueMicrotask(() => store.markDelivered(batch.splice(0)))
    reportChange(listener, change)
  })
}

/**
 * Calls the listener in a microtask, so that it runs outside the node's step, and its exceptions are uncaught errors of
 * the app.
 */
export function reportChange(listener: AnswerListener, { name, argument, before, after }: ChangeReport): void {
  queueMicrotask(() =>
    listener.onChangedAnswer?.({ command: name, argument, before: outcomeOf(before), after: outcomeOf(after) }),
  )
}

/** Discarded tasks are not logged, because nearly every merge of an app with `onPeople` has some. */
export function reportLoss(listener: AnswerListener & Pick<Rules, 'report'>, loss: Loss): void {
  if (loss.commands > 0) {
    listener.report?.(
      `Two sides of the room met, and commands that were too old to run again are lost: ${loss.commands}.`,
    )
  }
  if (loss.commands + loss.tasks > 0) queueMicrotask(() => listener.onLostChanges?.({ ...loss, failed: [] }))
}

/** Reports commands that succeeded and then failed when they ran again, unless this page tells their callers. */
export function reportFailures(
  listener: AnswerListener & Pick<Rules, 'report'>,
  failures: readonly Failure[],
  answers: AnswerTracker | undefined,
): void {
  const failed = failures
    .filter((one) => !listener.onChangedAnswer || answers?.isTracked(one) !== true)
    .map(({ name, argument, by, answer }) => ({ command: name, argument, by, error: errorOf(answer) }))
  const commands = failed.length
  if (commands === 0) return
  listener.report?.(
    `Two sides of the room met, and commands that had succeeded failed when they ran again: ${commands}.`,
  )
  queueMicrotask(() => listener.onLostChanges?.({ commands, tasks: 0, failed }))
}

const outcomeOf = (answer: RoomAnswer): PromiseSettledResult<unknown> =>
  answer[0] === 1 ? { status: 'rejected', reason: errorOf(answer) } : { status: 'fulfilled', value: answer[1] }
