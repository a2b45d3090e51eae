/** Checks a call of a command in its caller's page, before it is submitted. */
import { LIMITS } from '../../shared/limits.ts'
import { call, type Context, type Rules } from '../../shared/room/command-runner.ts'
import { edit, isBranch, plain, Unfit } from '../../shared/room/draft.ts'
import { packCall } from '../../shared/room/payload.ts'

/** The warnings that were printed, by command. */
const warnings = new WeakMap<object, Set<string>>()

/**
 * Encodes a call with the arguments `given`, or throws `Unfit`. Unless `state` is null, the command is dry-run on it, so that one that
 * hangs or produces an invalid state affects only its caller's page, not the leader's. Its other exceptions are ignored, because they
 * depend on the order of commands.
 */
export function prepareCall(rules: Rules, name: string, given: readonly unknown[], by: string, state: unknown): Uint8Array {
  const command = rules.commands[name]!
  const context: Context = { by, now: rules.clock?.now(0) ?? rules.wall() }
  // A command that is used as a callback gets further arguments, so they are no error.
  if (given.slice(1).some((one) => one !== undefined))
    warnOnce(command, `${name} takes one argument and ignores the others. To pass several values, use an object such as { x, y }.`)
  const argument = given[0] === undefined ? undefined : plain(given[0], 'argument')
  const bytes = packCall({ name, argument, by, version: rules.version })
  if (bytes.length > LIMITS.entryBytes)
    throw new Unfit(
      `${name} was given ${Math.ceil(bytes.length / 1024)} KB, and a command has ${LIMITS.entryBytes / 1024}. Give it less at once.`,
    )
  if (state === null) return bytes
  try {
    const after = edit(state, (draft) => call(rules, name, draft, argument, context))
    if (after.state === state && isChangedCopy(after.answer, state))
      warnOnce(command, `${name} returns a new state, which only its caller receives. To change the room, assign to \`state\`.`)
  } catch (error) {
    if (error instanceof Unfit) throw error
  }
  return bytes
}

function warnOnce(command: object, message: string): void {
  const printed = warnings.get(command) ?? new Set()
  // oxlint-disable-next-line no-console -- only the app's developer can act on this
  if (!printed.has(message)) console.warn(`Flotilla: ${message}`)
  warnings.set(command, printed.add(message))
}

/** True if `answer` looks like the result of a Redux reducer: an object with the keys of the state and some other value. */
function isChangedCopy(answer: unknown, state: unknown): boolean {
  if (!isBranch(answer) || !isBranch(state) || Array.isArray(state)) return false
  const keys = Object.keys(state)
  return keys.every((key) => Object.hasOwn(answer, key)) && keys.some((key) => answer[key] !== state[key])
}
