/** Checks a call of a command in its caller's page, before it is submitted. */
import { LIMITS } from '../../shared/limits.ts'
import { call, type Context, type Rules } from '../../shared/room/command-runner.ts'
import { edit, isBranch, plain } from '../../shared/room/draft.ts'
import { errorOf, refusalOf } from '../../shared/room/errors.ts'
import { packCall, type RefusedAnswer } from '../../shared/room/payload.ts'
import { isUsageError, usageError } from '../../shared/room/usage-error.ts'

export interface PreparedCall {
  readonly bytes: Uint8Array
  /**
   * The caller's error for the leader's refusal. No stack is logged, so `cause` is the same error from a run in this
   * page: the first check, or else a run on the `agreed` state, since another command may have come first.
   */
  errorFor(refusal: RefusedAnswer, agreed: unknown): Error
}

/** The warnings that were printed, by command. */
const warnings = new WeakMap<object, Set<string>>()

/**
 * Encodes a call with the arguments `given`, or throws a usage error. Unless `state` is null, the command is dry-run on
 * it, so that one that hangs or produces an invalid state affects only its caller's page, not the leader's. Its other
 * exceptions are ignored, because they depend on the order of commands.
 */
export function prepareCall(
  rules: Rules,
  name: string,
  given: readonly unknown[],
  by: string,
  state: unknown,
): PreparedCall {
  const command = rules.commands[name]!
  // A command that is used as a callback gets further arguments, so they are no error.
  if (given.slice(1).some((one) => one !== undefined)) {
    warnOnce(
      command,
      `${name} takes one argument and ignores the others. To pass several values, use an object such as { x, y }.`,
    )
  }
  const argument = checkedArgument(command, name, given[0])
  const bytes = packCall({ name, argument, by, version: rules.version })
  if (bytes.length > LIMITS.entryBytes) {
    throw usageError(
      `${name} was given ${Math.ceil(bytes.length / 1024)} KB, and a command has ${LIMITS.entryBytes / 1024}. Give it less at once, or the id of something in the state.`,
    )
  }
  /** Returns what the command throws, if anything. */
  const dryRun = (before: unknown): unknown => {
    try {
      const context: Context = { by, now: rules.clock?.now(0) ?? rules.wall() }
      const after = edit(before, (draft) => call(rules, name, draft, argument, context))
      if (after.state === before && isChangedCopy(after.answer, before)) {
        warnOnce(
          command,
          `${name} returns a new state, which only its caller receives. To change the room, assign to \`state\`.`,
        )
      }
      return undefined
    } catch (error) {
      return error
    }
  }
  const checked = state === null ? undefined : dryRun(state)
  if (isUsageError(checked)) throw checked
  const errorFor: PreparedCall['errorFor'] = (refusal, agreed) => {
    const error = errorOf(refusal)
    if ('cause' in error) return error
    const matches = (thrown: unknown): boolean => isBranch(thrown) && refusalOf(thrown)[1] === error.message
    const cause = matches(checked) ? checked : dryRun(agreed)
    return matches(cause)
      ? Object.defineProperty(error, 'cause', { value: cause, writable: true, configurable: true })
      : error
  }
  return { bytes, errorFor }
}

function checkedArgument(command: object, name: string, argument: unknown): unknown {
  // React's events do not extend `Event`.
  if (isBranch(argument) && typeof argument['preventDefault'] === 'function') {
    warnOnce(
      command,
      `${name} was given an event, and runs without it. As an event handler, use () => room.do.${name}().`,
    )
    return undefined
  }
  return argument === undefined ? undefined : plain(argument, 'argument')
}

function warnOnce(command: object, message: string): void {
  const printed = warnings.get(command) ?? new Set()
  // oxlint-disable-next-line no-console -- only the app's developer can act on this
  if (!printed.has(message)) console.warn(`Flotilla: ${message}`)
  warnings.set(command, printed.add(message))
}

/**
 * True if `answer` looks like the result of a Redux reducer: an object with the keys of the state and some other value.
 */
function isChangedCopy(answer: unknown, state: unknown): boolean {
  if (!isBranch(answer) || !isBranch(state) || Array.isArray(state)) return false
  const keys = Object.keys(state)
  return keys.every((key) => Object.hasOwn(answer, key)) && keys.some((key) => answer[key] !== state[key])
}
