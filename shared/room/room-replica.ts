/**
 * The replica of a room. The leader runs each command once and logs the resulting patch, which all others apply. So
 * commands may use clocks and random numbers, and tabs of an older version follow newer rules.
 */
import type { AppliedEntry, Completion, LeaderExecution, PendingCommand } from '../host/hosted-replica.ts'
import type { Millis } from '../host/ports.ts'
import { HostedReplica, type ReplicaSettings } from '../host/hosted-replica.ts'
import { ROOM_POLICY, type ClusterPolicy } from '../host/cluster-policy.ts'
import { isPart } from '../raft/proposal.ts'
import type { Command, Entry } from '../raft/types.ts'
import type { Batch } from '../replica/checksum.ts'
import { baseLevel, formatOf, joinLevels, withFormat } from '../replica/levels.ts'
import type { SessionRow } from '../replica/sessions.ts'
import { packState, unpackState } from '../wire/snapshot.ts'
import { CommandRunner, type Rules } from './command-runner.ts'
import { refusalOf } from './errors.ts'
import { withoutRefused } from './final-refusal.ts'
import type { CommandHistory } from './history.ts'
import { encodeOutcome } from './outcome.ts'
import { LOST, PatchMachine, type RoomPosition, type RoomValue } from './patch-machine.ts'
import { readCall, readCompleted, type RoomAnswer, type RoomCall } from './payload.ts'
import { isDueCommand, withoutMovedTimers, type ScheduledTask } from './schedule.ts'
import { checkGrowth } from './state-size.ts'
import { forcedMarker } from './task-session.ts'
import { noUpgrade, Upgrade, type UpgradeChange } from './upgrade.ts'

export type { Rules } from './command-runner.ts'

/** Version 1 maps to level 3, from which the host stays connected to tabs of other clusters, as it does for lists. */
const levelOf = (version: number): number => 2 + version
export const versionAt = (level: number): number => baseLevel(level) - 2

/** The newest room format that this build can apply. */
const FORMAT = 2

const RESULT_DROPPED: RoomAnswer = [
  1,
  'This command has run, but the room no longer has its result.',
  { code: 'dropped' },
]

type RoomCompletion = Completion<RoomPosition> | number

/**
 * The same in all tabs of a room, except for the newest level, which follows from the version of the app. `format`: the
 * lowest room format in which the app works. A leader goes beyond it only for a command that needs it (O11).
 */
export function replicationOf(
  version: number,
  { sessions, ...others }: Omit<ReplicaSettings, 'levels'>,
  format = 1,
): ReplicaSettings {
  return {
    ...others,
    levels: { min: FORMAT, max: withFormat(levelOf(version), format) },
    sessions: { ...sessions, from: 1 },
  }
}

export class RoomReplica extends HostedReplica<RoomAnswer> {
  override readonly leaderExecution: LeaderExecution<RoomPosition>
  override readonly policy: ClusterPolicy = ROOM_POLICY
  readonly #machine: PatchMachine
  readonly #rules: Rules
  readonly #runner: CommandRunner
  #upgrade: Upgrade | null = null

  constructor(settings: ReplicaSettings, rules: Rules) {
    const machine = new PatchMachine(settings.historyLength)
    super(machine, settings)
    this.#machine = machine
    this.#rules = rules
    this.#runner = new CommandRunner(rules)
    this.leaderExecution = {
      applied: () => machine.position,
      follow: (position, bytes) => machine.after(position, bytes),
      complete: ({ value }, bytes) => this.#complete(value, bytes),
      // None while the time is unknown (O15b), and a sixteenth of an encrypted log (O28c).
      uncommittedBytesMax: () => (rules.clock?.unverifiedJump() ? 0 : rules.stateLimit && rules.stateLimit / 4),
    }
  }

  /** Initializes the replica of a new room. `start` must be plain data. */
  begin(start: unknown, time: Millis): void {
    const replica = { version: 1, lastApplied: 1, level: this.levels.max, time, sessions: [], forgottenAt: null }
    this.restore(packState({ ...replica, machine: [start, 0, this.#rules.version] }))
  }

  /** Records that `cluster` is forced from this state. Only for a replica that is about to seed that cluster. */
  markAsForced(cluster: string): void {
    this.replaceSessions([...this.table.sessions, [forcedMarker(this.time, cluster), 1, 1, this.time, []]])
  }

  /** Only for a replica that is about to seed a cluster, because checksums cover the session table. */
  replaceSessions(sessions: readonly SessionRow[]): void {
    const bytes = this.snapshot()
    const read = bytes && unpackState(bytes)
    if (read?.ok) this.restore(packState({ ...Object(read.value), sessions }))
  }

  /** The agreed state, migrated locally to this app version even if the room has not been upgraded yet. */
  get agreed(): unknown {
    return this.#upgradeOf(this.#machine.kept).state
  }

  get history(): CommandHistory {
    return this.#machine.history
  }

  /** True if the state was last changed by an older app version. */
  get isOutdated(): boolean {
    return this.lastApplied > 0 && this.#machine.kept[2] < this.#rules.version
  }

  /** Why this version cannot convert the agreed state. Null if it can, or need not. */
  get upgradeFailure(): Error | null {
    const outcome = this.isOutdated && this.stop === null ? this.#upgradeOf(this.#machine.kept).outcome : null
    return outcome instanceof Error ? outcome : null
  }

  override get cannotUpgrade(): boolean {
    return this.upgradeFailure !== null
  }

  /** The state `from` after these commands, assuming that no other command comes first. */
  expected(waiting: readonly { readonly bytes: Uint8Array }[], from = this.agreed): unknown {
    return waiting.reduce((state, { bytes }) => {
      const given = readCall(bytes)
      return given === null ? state : this.#runner.run(state, given, this.#machine.kept[1]).state
    }, from)
  }

  /** False while the command must wait for a leader that runs its version of the app. */
  override isValid(bytes: Uint8Array): boolean {
    const given = readCall(bytes)
    // This version's commands get the failure as their answer. Older ones wait for a leader that can run them.
    if (this.cannotUpgrade) return given?.version === this.#rules.version
    const isRaised = this.level === joinLevels(this.level, this.levels.max)
    return this.stop === null && isRaised && (given === null || given.version <= this.#rules.version)
  }

  override isTooNew(bytes: Uint8Array): boolean {
    return (readCall(bytes)?.version ?? 0) > this.#rules.version
  }

  override decide({ session, seq }: PendingCommand): RoomAnswer {
    return seq <= this.lastSeq(session) ? RESULT_DROPPED : LOST
  }

  override wasCommitted(bytes: Uint8Array): boolean {
    return readCompleted(bytes)?.isKept === true
  }

  override reproposed(commands: readonly Command[]): readonly Command[] {
    return withoutRefused(commands)
  }

  /** A part changes no session, so the rest of the replica sees an empty entry. */
  override apply(entry: Entry, batch?: Batch): AppliedEntry<RoomAnswer> | null {
    const { body } = entry
    if (body.type !== 'command' || !isPart(body.command) || this.#format === 1 || this.stop !== null) {
      return super.apply(entry, batch)
    }
    this.#machine.addPart(body.command.bytes)
    return super.apply({ ...entry, body: { type: 'noop' } }, batch)
  }

  get #format(): number {
    return formatOf(this.level)
  }

  #upgradeOf(kept: RoomValue): Upgrade {
    // Hot reload may replace the app's `upgrade`.
    const { upgrade, upgradeLimit } = this.#rules
    if (this.#upgrade?.of !== kept || this.#upgrade.source !== upgrade || this.#upgrade.limit !== upgradeLimit) {
      this.#upgrade = new Upgrade(kept, this.#runner, this.#rules)
    }
    return this.#upgrade
  }

  #complete(kept: RoomValue, bytes: Uint8Array): RoomCompletion {
    const given = readCall(bytes) ?? { name: '', argument: null, by: '', version: 1 }
    let task: ScheduledTask | null = null
    try {
      const upgrade = kept[2] === this.#rules.version ? noUpgrade(kept) : this.#upgradeOf(kept).change
      if (isDueCommand(given)) task = this.#runner.dueTask(upgrade.value)
      const [before, runner] = [upgrade.value[0], this.#runner]
      const { state, answer, lastNow } =
        task === null ? runner.run(before, given, kept[1]) : runner.runTask(before, task, kept[1])
      if (this.#rules.stateLimit !== undefined) checkGrowth(before, state, this.#rules.stateLimit)
      const handled = task?.handled ?? kept[3]
      const bookkeeping = handled && withoutMovedTimers(this.#rules, state, handled)
      return this.#toEntries(kept, upgrade, given, [state, lastNow, this.#rules.version, bookkeeping], answer)
    } catch (error) {
      const refusal = refusalOf(error)
      if (task !== null) this.#rules.report?.(`${task.name} failed: ${refusal[1]}`, error)
      // A task that fails is recorded too, or it would run again and again.
      return this.#toEntries(
        kept,
        noUpgrade(kept),
        given,
        task === null ? kept : [kept[0], kept[1], kept[2], task.handled],
        refusal,
      )
    }
  }

  #toEntries(
    kept: RoomValue,
    upgrade: UpgradeChange,
    given: RoomCall,
    next: RoomValue,
    answer: RoomAnswer,
  ): RoomCompletion {
    const isKept = given.name !== '' && this.#rules.votesAlone?.() === true
    const encoded = encodeOutcome({ upgrade, given, next, answer, isKept }, this.#format)
    if (encoded === null) return withFormat(this.level, 2)
    const { bytes, parts, completed, value } = encoded
    this.#machine.expect(bytes, completed, kept, value)
    return { state: { value, parts: [] }, bytes, parts }
  }
}
