/** Checks a call of a command in its caller's page, before it is submitted. */
import { LIMITS } from '../../shared/limits.ts'
import { call, type Context, type Rules } from '../../shared/room/command-runner.ts'
import { edit, isBranch, plain, Unfit } from '../../shared/room/draft.ts'
import { packCall } from '../../shared/room/payload.ts'

/** The commands about which the developer has been warned. */
const warned = new WeakSet<object>()
/** The second argument of each command's last call, if that may have been an index. */
const lastIndex = new WeakMap<object, number>()

/**
 * Encodes a call with the arguments `given`, or throws `Unfit`. Unless `state` is null, the command is dry-run on it, so that one that
 * hangs or produces an invalid state affects only its caller's page, not the leader's. Its other exceptions are ignored, because they
 * depend on the order of commands.
 */
export function prepareCall(rules: Rules, name: string, given: readonly unknown[], by: string, state: unknown): Uint8Array {
  const command = rules.commands[name]!
  const refuse = (): never => {
    throw new Unfit(`${name} was given ${given.length} arguments, but a command takes one. Pass an object, such as { x, y }.`)
  }
  let context: Context = { by, now: rules.clock?.now(0) ?? rules.wall() }
  if (hasExtraData(given)) {
    if (!isNextIndex(command, given)) refuse()
    // `move(3, 0)` looks like a call by `Array.from`. It shows when the command stores its context, or uses it as a number or a key.
    context = new Proxy(context, { get: (known, key) => (key === 'by' || key === 'now' ? known[key] : refuse()), ownKeys: refuse })
  }
  const argument = given[0] === undefined ? undefined : plain(given[0], 'argument')
  const bytes = packCall({ name, argument, by, version: rules.version })
  if (bytes.length > LIMITS.entryBytes)
    throw new Unfit(
      `${name} was given ${Math.ceil(bytes.length / 1024)} KB, and a command has ${LIMITS.entryBytes / 1024}. Give it less at once.`,
    )
  if (state === null) return bytes
  try {
    const after = edit(state, (draft) => call(rules, name, draft, argument, context))
    if (after.state === state && isChangedCopy(after.answer, state) && !warned.has(command)) {
      warned.add(command)
      // oxlint-disable-next-line no-console -- only the app's developer can act on this
      console.warn(`Flotilla: ${name} returns a new state, which only its caller receives. To change the room, assign to \`state\`.`)
    }
  } catch (error) {
    if (error instanceof Unfit) throw error
  }
  return bytes
}

/**
 * False for the arguments that a callback gets besides its value: the key and the collection from `forEach` and `map`, or an event or a
 * function from a framework.
 */
function hasExtraData([value, ...extra]: readonly unknown[]): boolean {
  const [key, collection] = extra
  if (isBranch(collection) && !isBranch(key) && Object.is(collection[String(key)], value)) return false
  const isNoData = (one: unknown): boolean =>
    typeof one === 'function' || (isBranch(one) && !Array.isArray(one) && Object.getPrototypeOf(one) !== Object.prototype)
  return extra.some((one) => one !== undefined) && !extra.some(isNoData)
}

/** `Array.from` and iterators pass only a value and its index, which counts up from 0. */
function isNextIndex(command: object, given: readonly unknown[]): boolean {
  const index = given[1] === 0 ? 0 : (lastIndex.get(command) ?? -1) + 1
  if (given.length !== 2 || given[1] !== index) return false
  lastIndex.set(command, index)
  return true
}

/** True if `answer` looks like the result of a Redux reducer: an object with the keys of the state and some other value. */
function isChangedCopy(answer: unknown, state: unknown): boolean {
  if (!isBranch(answer) || !isBranch(state) || Array.isArray(state)) return false
  const keys = Object.keys(state)
  return keys.every((key) => Object.hasOwn(answer, key)) && keys.some((key) => answer[key] !== state[key])
}
