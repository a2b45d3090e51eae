/**
 * The replicated state machine of a room. It knows nothing of the app, and only applies the patches that leaders have
 * logged.
 */
import { LIMITS } from '../limits.ts'
import type { Millis } from '../host/ports.ts'
import { formatOf } from '../replica/levels.ts'
import type { Applied, CommandContext, StateMachine } from '../replica/state-machine.ts'
import { isBranch, isFrozenWithin, type Branch } from './draft.ts'
import { CommandHistory } from './history.ts'
import { joinParts, unpackArray, withPart } from './parts.ts'
import { patched } from './patch.ts'
import { isAnswer, readCompleted, type Logged, type RefusedAnswer, type RoomAnswer } from './payload.ts'

/**
 * The replicated value: the app's state, the latest `now` that a command read, the app version that last changed the
 * state, and the room's own bookkeeping, which stays null in format 1.
 */
export type RoomValue = readonly [
  state: unknown,
  lastNow: Millis,
  version: number,
  bookkeeping: Readonly<Branch> | null,
]

/** The machine's state after a log entry. `parts` were logged since the last command, and belong to the next one. */
export interface RoomPosition {
  readonly value: RoomValue
  readonly parts: readonly Uint8Array[]
}

const NOTHING: RoomValue = Object.freeze([Object.freeze({}), 0, 0, null])
export const LOST: RefusedAnswer = [1, 'Nobody knows whether this command was run: this browser was away for too long.']

export class PatchMachine implements StateMachine<RoomAnswer> {
  position: RoomPosition = { value: NOTHING, parts: [] }
  readonly history: CommandHistory
  /** Caches the values before and after each command that this tab has completed but not yet applied. */
  readonly #ahead = new WeakMap<
    Uint8Array,
    { readonly from: RoomValue; readonly to: RoomValue; readonly completed: Uint8Array }
  >()

  constructor(historyLength?: number) {
    this.history = new CommandHistory(historyLength)
  }

  get kept(): RoomValue {
    return this.position.value
  }

  /** Notes the effect of the entry `bytes`. `completed` differs from `bytes` if it is logged in parts. */
  expect(bytes: Uint8Array, completed: Uint8Array, from: RoomValue, to: RoomValue): void {
    this.#ahead.set(bytes, { from, to, completed })
  }

  /**
   * The position after an entry that is not applied yet. A leader's patch of format 1 has the same effect in format 2.
   */
  after({ value, parts }: RoomPosition, bytes: Uint8Array): RoomPosition {
    const more = withPart(parts, bytes)
    if (more !== null) return { value, parts: more }
    const known = this.#ahead.get(bytes)
    return { value: known?.from === value ? known.to : readEntry(value, parts, bytes, 2).to, parts: [] }
  }

  addPart(bytes: Uint8Array): void {
    const { value, parts } = this.position
    this.position = { value, parts: withPart(parts, bytes) ?? [] }
  }

  apply(level: number, bytes: Uint8Array, { session, seq }: CommandContext): Applied<RoomAnswer> {
    const { value, parts } = this.position
    const known = this.#ahead.get(bytes)
    // Otherwise every log entry would keep a state alive.
    this.#ahead.delete(bytes)
    const { to, logged } =
      known?.from === value
        ? { to: known.to, logged: readCompleted(known.completed) }
        : readEntry(value, parts, bytes, formatOf(level))
    this.position = { value: to, parts: [] }
    if (logged === null) return { known: true, result: LOST }
    const { name, argument: time, answer } = logged
    // The patch of a refused command may hold an upgrade, which any other command would bring too.
    this.history.add(session, seq, logged, name !== '' && (answer[0] === 1 || to[0] === value[0]))
    if (name !== '' || typeof time !== 'number') return { known: true, result: answer }
    return { known: true, union: { time, tables: [], apply: () => true, results: { done: answer, refused: answer } } }
  }

  /** Keeps the shape of format 1, so that an older build can restore a snapshot and stop at its level. */
  snapshot(): unknown {
    return this.kept.slice(0, 3)
  }

  extension(): unknown {
    return [this.kept[3], this.position.parts]
  }

  restore(snapshot: unknown, extension: unknown = [null, []]): boolean {
    if (!Array.isArray(snapshot) || !Array.isArray(extension)) return false
    const [bookkeeping, parts] = extension as readonly unknown[]
    const value = [...(snapshot as readonly unknown[]), bookkeeping]
    const areParts = Array.isArray(parts) && parts.every((part) => part instanceof Uint8Array)
    if (!areParts || !isRoomValue(value) || !isFrozenWithin(value, LIMITS.roomDepth + 1)) return false
    this.position = { value, parts }
    return true
  }

  readResult(value: unknown): RoomAnswer | null {
    return isAnswer(value) ? value : null
  }
}

/** The command that an entry completes, by itself or with the parts before it, and the value after that command. */
function readEntry(
  from: RoomValue,
  parts: readonly Uint8Array[],
  bytes: Uint8Array,
  format: number,
): { readonly to: RoomValue; readonly logged: Logged | null } {
  const whole = readCompleted(bytes)
  if (whole !== null) return { to: valueAfter(from, whole.patch, format), logged: whole }
  const joined = joinParts(parts)
  const logged = joined && readCompleted(joined.completed)
  return {
    to: logged ? valueAfter(valueAfter(from, unpackArray(joined.upgrade), format), logged.patch, format) : from,
    logged,
  }
}

/** Format 1 has neither moves nor bookkeeping. It skips such changes, as the builds that only know that format do. */
export function valueAfter(from: RoomValue, patch: readonly unknown[], format: number): RoomValue {
  if (patch.length === 0) return from
  const next = patched(format > 1 ? from : from.slice(0, 3), patch, format > 1)
  const value: unknown =
    format === 1 && Array.isArray(next) ? Object.freeze([...(next as readonly unknown[]), null]) : next
  return isRoomValue(value) ? value : from
}

function isRoomValue(value: unknown): value is RoomValue {
  if (!Array.isArray(value) || value.length !== 4) return false
  return (
    isBranch(value[0]) && Number.isFinite(value[1]) && Number.isSafeInteger(value[2]) && typeof value[3] === 'object'
  )
}
