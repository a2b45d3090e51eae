/** Runs an app's commands and its `upgrade` on a state, and keeps the clock that commands read. */
import type { Millis } from '../host/ports.ts'
import { argumentOf, edit, type Edited } from './draft.ts'
import { refusalOf } from './errors.ts'
import { refusalIn } from './final-refusal.ts'
import { screened } from './inherited-keys.ts'
import type { RoomValue } from './patch-machine.ts'
import type { RoomAnswer, RoomCall } from './payload.ts'
import { RoomClock } from './room-clock.ts'
import type { Context, Rules } from './rules.ts'
import { handledIn, nextTask, type ScheduledTask } from './schedule.ts'
import { LIMITS } from '../limits.ts'

export type { Context, Rules }

/** Commands may call each other: `this.take(state, seat, context)`. */
export function call({ commands }: Rules, name: string, state: unknown, argument: unknown, context: Context): unknown {
  const given = {
    by: screened(context.by),
    get now() {
      return context.now
    },
  }
  return commands[name]!.call(commands, state as never, argumentOf(argument) as never, given)
}

export class CommandRunner {
  readonly #rules: Rules
  readonly #clock: RoomClock

  constructor(rules: Rules) {
    this.#rules = rules
    this.#clock = rules.clock ?? new RoomClock(() => rules.wall())
  }

  /** A command that throws changes nothing. */
  run(state: unknown, given: RoomCall, lastNow: Millis): { state: unknown; answer: RoomAnswer; lastNow: Millis } {
    const { name, argument, by } = given
    if (name === '') return { state, answer: refusalIn(given) ?? [0], lastNow }
    if (!Object.hasOwn(this.#rules.commands, name)) {
      return { state, answer: [1, `This version of the app has no command ${name}.`], lastNow }
    }
    const now = this.#clock.now(lastNow)
    let isNowRead = false
    const context = {
      by,
      get now() {
        isNowRead = true
        return now
      },
    }
    try {
      const { state: next, answer }: Edited<unknown> = edit(state, (draft) =>
        call(this.#rules, name, draft, argument, context),
      )
      return { state: next, answer: answer === undefined ? [0] : [0, answer], lastNow: isNowRead ? now : lastNow }
    } catch (error) {
      this.#rules.onCommandError?.(error)
      return { state, answer: refusalOf(error), lastNow }
    }
  }

  /** The timer or `onPeople` that is due now, if any. */
  dueTask(value: RoomValue): ScheduledTask | null {
    const own = this.#rules.onPeople?.bind(this.#rules.commands)
    const onPeople: Rules['onPeople'] =
      own && ((state, people, context) => own(state, argumentOf(people) as never, context))
    const task = nextTask({ ...this.#rules, onPeople }, value[0], handledIn(value))
    return task !== null && task.at <= this.#clock.now(value[1]) ? task : null
  }

  /**
   * Rethrows the task's exception. The time always counts as read, so that no later command sees a time before the
   * timer's.
   */
  runTask(
    state: unknown,
    { name, run }: ScheduledTask,
    lastNow: Millis,
  ): { state: unknown; answer: RoomAnswer; lastNow: Millis } {
    const now = this.#clock.now(lastNow)
    return { state: edit(state, (draft) => run(draft, { by: '', now })).state, answer: [0, name], lastNow: now }
  }

  upgraded([state, , version]: RoomValue): unknown {
    const { upgrade, version: own } = this.#rules
    if (upgrade === undefined || version === 0 || version >= own) return state
    return edit(state, (draft) => upgrade(draft as never, version), LIMITS.roomUpgradeReads).state
  }
}
