/**
 * The replica of a room. The leader runs each command once and logs the resulting patch, which all others apply. So commands may use clocks
 * and random numbers, and tabs of an older version follow newer rules.
 */
import type { LeaderExecution } from '../host/hosted-replica.ts'
import type { Millis } from '../host/ports.ts'
import { HostedReplica, type ReplicaSettings } from '../host/hosted-replica.ts'
import { LIMITS } from '../limits.ts'
import { packState } from '../wire/snapshot.ts'
import { CommandRunner, type Rules } from './command-runner.ts'
import { isFrozenWithin, TOO_DEEP } from './draft.ts'
import { refusalOf } from './errors.ts'
import type { CommandHistory } from './history.ts'
import { LOST, PatchMachine, type RoomValue } from './patch-machine.ts'
import { compare, fits, type Patch } from './patch.ts'
import { packCompleted, readCall, type RoomAnswer, type RoomCall } from './payload.ts'

export { call, type Rules } from './command-runner.ts'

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
  readonly #runner: CommandRunner
  #upgradedCache: { readonly of: RoomValue; readonly state: unknown } | null = null

  constructor(settings: ReplicaSettings, rules: Rules) {
    const machine = new PatchMachine()
    super(machine, settings)
    this.#machine = machine
    this.#rules = rules
    this.#runner = new CommandRunner(rules)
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
    if (this.#upgradedCache?.of !== kept) this.#upgradedCache = { of: kept, state: this.#runner.upgraded(kept) }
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
      return given === null ? state : this.#runner.run(state, given, this.#machine.kept[1]).state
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
      const { state, answer, told } = this.#runner.run(this.#runner.upgraded(kept), given, kept[1])
      const patch = compare(kept, [state, told, this.#rules.version])
      return this.#toEntry(kept, given, patch, answer)
    } catch (error) {
      return this.#toEntry(kept, given, [], refusalOf(error))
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
}

const tooLargeMessage = (bytes: number): string =>
  `This command changes and returns ${Math.ceil(bytes / 1024)} KB, and there is room for ${LIMITS.entryBytes / 1024}. Change less at once.`
