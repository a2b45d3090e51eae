/** The replicated state machine of a room. It knows nothing of the app, and only applies the patches that leaders have logged. */
import { LIMITS } from '../limits.ts'
import type { Millis } from '../host/ports.ts'
import type { Applied, CommandContext, StateMachine } from '../replica/state-machine.ts'
import { isBranch, isFrozenWithin } from './draft.ts'
import { CommandHistory } from './history.ts'
import { patched, type Patch } from './patch.ts'
import { isAnswer, readCompleted, type RoomAnswer } from './payload.ts'

/** The replicated value: the app's state, the latest `now` that a command read, and the app version that last changed the state. */
export type RoomValue = readonly [state: unknown, told: Millis, version: number]

const NOTHING: RoomValue = Object.freeze([Object.freeze({}), 0, 0])
export const LOST: RoomAnswer = [1, 'Nobody knows whether this command was run: this browser was away for too long.']

export class PatchMachine implements StateMachine<RoomAnswer> {
  kept = NOTHING
  readonly history = new CommandHistory()
  /** Caches the states before and after each command that this tab has completed but not yet applied. */
  readonly #ahead = new WeakMap<Uint8Array, { readonly from: RoomValue; readonly to: RoomValue }>()

  complete(from: RoomValue, bytes: Uint8Array, patch: Patch): RoomValue {
    const to = valueAfter(from, patch)
    this.#ahead.set(bytes, { from, to })
    return to
  }

  after(kept: RoomValue, bytes: Uint8Array): RoomValue {
    const known = this.#ahead.get(bytes)
    return known?.from === kept ? known.to : valueAfter(kept, readCompleted(bytes)?.patch ?? [])
  }

  apply(_level: number, bytes: Uint8Array, { session, seq }: CommandContext): Applied<RoomAnswer> {
    const completed = readCompleted(bytes)
    if (completed === null) return { known: true, result: LOST }
    this.kept = this.after(this.kept, bytes)
    // Otherwise every log entry would keep a state alive.
    this.#ahead.delete(bytes)
    this.history.add(session, seq, completed)
    const { name, argument: time, answer } = completed
    if (name !== '' || typeof time !== 'number') return { known: true, result: answer }
    return { known: true, union: { time, tables: [], apply: () => true, results: { done: answer, refused: answer } } }
  }

  snapshot(): unknown {
    return this.kept
  }

  restore(value: unknown): boolean {
    if (!isRoomValue(value) || !isFrozenWithin(value, LIMITS.roomDepth + 1)) return false
    this.kept = value
    return true
  }

  readResult(value: unknown): RoomAnswer | null {
    return isAnswer(value) ? value : null
  }
}

function valueAfter(kept: RoomValue, patch: Patch): RoomValue {
  const next = patched(kept, patch)
  return isRoomValue(next) ? next : kept
}

function isRoomValue(value: unknown): value is RoomValue {
  return Array.isArray(value) && value.length === 3 && isBranch(value[0]) && Number.isFinite(value[1]) && Number.isSafeInteger(value[2])
}
