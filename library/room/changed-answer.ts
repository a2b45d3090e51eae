/** Connects the app's `onChangedAnswer` to a member's answer tracker. */
import { AnswerTracker, type AnswerTrackerOptions } from '../../shared/room/answer-tracker.ts'
import { errorOf } from '../../shared/room/errors.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { UntypedRoomOptions } from './options.ts'

export interface AnswerListener {
  readonly onChangedAnswer?: UntypedRoomOptions['onChangedAnswer']
}

/** Calls the listener in a microtask, so that it runs outside the node's step, and its exceptions are uncaught errors of the app. */
export function trackAnswers(member: AnswerTrackerOptions, listener: AnswerListener): AnswerTracker {
  return new AnswerTracker(member, ({ name, argument }, before, after) =>
    queueMicrotask(() => listener.onChangedAnswer?.({ command: name, argument, before: outcomeOf(before), after: outcomeOf(after) })),
  )
}

const outcomeOf = (answer: RoomAnswer): PromiseSettledResult<unknown> =>
  answer[0] === 1 ? { status: 'rejected', reason: errorOf(answer) } : { status: 'fulfilled', value: answer[1] }
