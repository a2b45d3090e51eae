/** Tells the app what reconciliation has changed or lost, through `onChangedAnswer` and `onLostChanges`. */
import { AnswerTracker, type AnswerTrackerOptions } from '../../shared/room/answer-tracker.ts'
import { errorOf } from '../../shared/room/errors.ts'
import type { Loss } from '../../shared/room/fork.ts'
import type { CommandNumber } from '../../shared/room/history.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { Rules } from '../../shared/room/rules.ts'
import type { UntypedRoomOptions } from './options.ts'

export interface AnswerListener {
  readonly onChangedAnswer?: UntypedRoomOptions['onChangedAnswer']
  readonly onLostChanges?: UntypedRoomOptions['onLostChanges']
}

/**
 * Calls the listener in a microtask, so that it runs outside the node's step, and its exceptions are uncaught errors of
 * the app.
 */
export function trackAnswers(member: AnswerTrackerOptions, listener: AnswerListener): AnswerTracker {
  return new AnswerTracker(member, ({ name, argument }, before, after) =>
    queueMicrotask(() =>
      listener.onChangedAnswer?.({ command: name, argument, before: outcomeOf(before), after: outcomeOf(after) }),
    ),
  )
}

/** Discarded tasks are not logged, because nearly every merge of an app with `onPeople` has some. */
export function reportLoss(listener: AnswerListener & Pick<Rules, 'report'>, loss: Loss): void {
  if (loss.commands > 0) {
    listener.report?.(
      `Two sides of the room met, and commands that were too old to run again are lost: ${loss.commands}.`,
    )
  }
  if (loss.commands + loss.tasks > 0) queueMicrotask(() => listener.onLostChanges?.(loss))
}

/** Reports commands that succeeded and then failed when they ran again, unless this page tells their callers. */
export function reportFailures(
  listener: AnswerListener & Pick<Rules, 'report'>,
  failures: readonly CommandNumber[],
  answers: AnswerTracker | undefined,
): void {
  const commands = failures.filter((one) => !listener.onChangedAnswer || answers?.isTracked(one) !== true).length
  if (commands === 0) return
  listener.report?.(
    `Two sides of the room met, and commands that had succeeded failed when they ran again: ${commands}.`,
  )
  queueMicrotask(() => listener.onLostChanges?.({ commands, tasks: 0 }))
}

const outcomeOf = (answer: RoomAnswer): PromiseSettledResult<unknown> =>
  answer[0] === 1 ? { status: 'rejected', reason: errorOf(answer) } : { status: 'fulfilled', value: answer[1] }
