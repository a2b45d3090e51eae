/**
 * The replica of a room. The leader runs each command once and logs the resulting patch, which all others apply. So commands may use clocks
 * and random numbers, and tabs of an older version follow newer rules.
 */
import type { LeaderExecution } from '../host/hosted-replica.ts'
import type { Millis } from '../host/ports.ts'
import { HostedReplica, type ReplicaSettings } from '../host/hosted-replica.ts'
import { LIMITS } from '../limits.ts'
import type { Applied, CommandContext, StateMachine } from '../replica/state-machine.ts'
import { packState } from '../wire/snapshot.ts'
import { edit, isBranch, isFrozenWithin, TOO_DEEP, type Edited } from './draft.ts'
import { CommandHistory } from './history.ts'
import { compare, fits, patched, type Patch } from './patch.ts'
import { isAnswer, packCompleted, readCompleted, readCall, type RoomAnswer, type RoomCall } from './payload.ts'

export interface Context {
  /** The id of the person who submitted the command. */
  readonly by: string
  /** In ms since 1970. Never decreases, even across leader changes. */
  readonly now: number
}

/** The commands and the migration of one version of an app. */
export interface Rules {
  readonly version: number
  readonly commands: Readonly<Record<string, (state: never, argument: never, context: Context) => unknown>>
  /** Migrates the state of an older version, in place. */
  readonly upgrade?: ((state: never, from: number) => void) | undefined
  readonly wall: () => Millis
}

/** Commands may call each other: `this.take(state, seat, context)`. */
export function call({ commands }: Rules, name: string, state: unknown, argument: unknown, context: Context): unknown {
  return commands[name]!.call(commands, state as never, argument as never, context)
}

/** The replicated value: the app's state, the latest `now` that a command read, and the app version that last changed the state. */
type RoomValue = readonly [state: unknown, told: Millis, version: number]

const NOTHING: RoomValue = Object.freeze([Object.freeze({}), 0, 0])
const LOST: RoomAnswer = [1, 'Nobody knows whether this command was run: this browser was away for too long.']
/** Version 1 maps to level 3, from which the host stays connected to tabs of other clusters, as it does for lists. */
const levelOf = (version: number): number => 2 + version

/** The same in all tabs of a room, except for the newest level, which follows from the version of the app. */
export function replicationOf(version: number, { sessions, ...others }: Omit<ReplicaSettings, 'levels'>): ReplicaSettings {
  return { ...others, levels: { min: 1, max: levelOf(version) }, sessions: { ...sessions, from: 1 } }
}

export class RoomReplica extends HostedReplica<RoomAnswer> {
  override readonly completing: LeaderExecution<RoomValue>
  readonly #machine: PatchMachine
  readonly #rules: Rules
  /** How far the room's time is ahead of this computer's clock. */
  #ahead: Millis = 0
  #upgradedCache: { readonly of: RoomValue; readonly state: unknown } | null = null

  constructor(settings: ReplicaSettings, rules: Rules) {
    const machine = new PatchMachine()
    super(machine, settings)
    this.#machine = machine
    this.#rules = rules
    this.completing = {
      applied: () => machine.kept,
      follow: (kept, bytes) => machine.after(kept, bytes),
      complete: (kept, bytes) => this.#complete(kept, bytes),
    }
  }

  /** Initializes the replica of a new room. `start` must be plain data. */
  begin(start: unknown, time: Millis): void {
    const replica = { version: 1, lastApplied: 1, level: this.levels.max, time, sessions: [], forgottenAt: null }
    this.restore(packState({ ...replica, machine: [start, 0, this.#rules.version] }))
  }

  /** The agreed state, migrated locally to this app version even if the room has not been upgraded yet. */
  get agreed(): unknown {
    const { kept } = this.#machine
    if (this.#upgradedCache?.of !== kept) this.#upgradedCache = { of: kept, state: this.#upgraded(kept) }
    return this.#upgradedCache.state
  }

  get history(): CommandHistory {
    return this.#machine.history
  }

  /** True if the state was last changed by an older app version. */
  get isOutdated(): boolean {
    return this.lastApplied > 0 && this.#machine.kept[2] < this.#rules.version
  }

  /** The optimistic state after these commands, assuming that no other command comes first. */
  expected(waiting: readonly { readonly bytes: Uint8Array }[]): unknown {
    return waiting.reduce((state, { bytes }) => {
      const given = readCall(bytes)
      return given === null ? state : this.#run(state, given, this.#machine.kept[1]).state
    }, this.agreed)
  }

  /** False while the command must wait for a leader that runs its version of the app. */
  override isValid(bytes: Uint8Array): boolean {
    const given = readCall(bytes)
    return this.stop === null && this.level === this.levels.max && (given === null || given.version <= this.#rules.version)
  }

  override decide(): RoomAnswer {
    return LOST
  }

  #complete(kept: RoomValue, bytes: Uint8Array): { readonly state: RoomValue; readonly bytes: Uint8Array } {
    const given = readCall(bytes) ?? { name: '', argument: null, by: '', version: 1 }
    try {
      const { state, answer, told } = this.#run(this.#upgraded(kept), given, kept[1])
      const patch = compare(kept, [state, told, this.#rules.version])
      return this.#toEntry(kept, given, patch, answer)
    } catch (error) {
      return this.#toEntry(kept, given, [], [1, messageOf(error)])
    }
  }

  #toEntry(kept: RoomValue, given: RoomCall, patch: Patch, answer: RoomAnswer): { readonly state: RoomValue; readonly bytes: Uint8Array } {
    if (!patch.every(fits) || !isFrozenWithin(answer, LIMITS.roomDepth + 1))
      return this.#toEntry(kept, given, [], [1, `The state ${TOO_DEEP}`])
    const bytes = packCompleted({ ...given, patch, answer })
    // The refusal may not fit beside the argument, so drop the argument. Drop the name too, or another cluster would run the command
    // without its argument.
    if (bytes.length > LIMITS.entryBytes)
      return this.#toEntry(kept, { ...given, name: '', argument: null }, [], [1, tooLargeMessage(bytes.length)])
    return { bytes, state: this.#machine.complete(kept, bytes, patch) }
  }

  /** A command that throws changes nothing. */
  #run(state: unknown, { name, argument, by }: RoomCall, told: Millis): { state: unknown; answer: RoomAnswer; told: Millis } {
    if (name === '') return { state, answer: [0], told }
    if (!Object.hasOwn(this.#rules.commands, name)) return { state, answer: [1, `This version of the app has no command ${name}.`], told }
    const now = this.#now(told)
    let isNowRead = false
    const context = {
      by,
      get now() {
        isNowRead = true
        return now
      },
    }
    try {
      const { state: next, answer }: Edited<unknown> = edit(state, (draft) => call(this.#rules, name, draft, argument, context))
      return { state: next, answer: answer === undefined ? [0] : [0, answer], told: isNowRead ? now : told }
    } catch (error) {
      return { state, answer: [1, messageOf(error)], told }
    }
  }

  /** The wall clock, shifted so that it never falls behind `told`, which a leader with a faster clock may have set. */
  #now(told: Millis): Millis {
    const wall = this.#rules.wall()
    this.#ahead = Math.max(this.#ahead, told - wall)
    return wall + this.#ahead
  }

  #upgraded([state, , version]: RoomValue): unknown {
    const { upgrade, version: own } = this.#rules
    if (upgrade === undefined || version === 0 || version >= own) return state
    return edit(state, (draft) => upgrade(draft as never, version)).state
  }
}

const tooLargeMessage = (bytes: number): string =>
  `This command changes and returns ${Math.ceil(bytes / 1024)} KB, and there is room for ${LIMITS.entryBytes / 1024}. Change less at once.`

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error)).toWellFormed().slice(0, 1_000)

/** The app-independent state machine: it only applies the patches that leaders have logged. */
class PatchMachine implements StateMachine<RoomAnswer> {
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
