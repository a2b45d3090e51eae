/**
 * The replica interface that a host needs, for any state machine: snapshots as bytes, and checks on commands before
 * they enter the log.
 */
import type { Command, Entry, Index, Levels } from '../raft/types.ts'
import type { Batch } from '../replica/checksum.ts'
import type { StateMachine } from '../replica/state-machine.ts'
import { Replica } from '../replica/replica.ts'
import type { SessionLimits } from '../replica/sessions.ts'
import { checksum } from '../wire/hash.ts'
import { pack } from '../wire/msgpack.ts'
import { packState, unpackState } from '../wire/snapshot.ts'
import type { Millis } from './ports.ts'
import { DEFAULT_POLICY, type ClusterPolicy } from './cluster-policy.ts'

/** These must be the same for all members of a cluster. */
export interface ReplicaSettings {
  /** The levels that this build can apply. */
  readonly levels: Levels
  /** Simulations only: a list stays at this level, as it does under a leader of 1.2.0 (C21, C31). */
  readonly heldLevel?: number | undefined
  /** Rooms only: how many commands the history holds, if not `LIMITS.roomTail`. */
  readonly historyLength?: number | undefined
  /** See `REPLICA` in limits.ts. */
  readonly checksumEvery: number
  /** Limits of the session table. They are part of the level, so all members use the same. */
  readonly sessions: SessionLimits
}

/** The newest seq of a session that counts as applied. */
export type LastSeq = (session: string) => number

export interface PendingCommand {
  readonly session: string
  readonly seq: number
  readonly bytes: Uint8Array
  /** Wall-clock time of submission. After a reload, the time at which the command was resumed. */
  readonly since: Millis
}

/** A state machine whose leader completes each command before it enters the log. `S` is its immutable state. */
export interface LeaderExecution<S> {
  /** The state after everything that was applied here. */
  applied(): S
  /** The state after a command that is already in the log. */
  follow(state: S, bytes: Uint8Array): S
  /**
   * Completes a command against `state`, or returns the level that the log must reach first. Must not throw, because
   * every later leader would throw too.
   */
  complete(state: S, bytes: Uint8Array): Completion<S> | number
  /** Commands wait while the uncommitted entries have this many bytes. Undefined means no limit. */
  uncommittedBytesMax(): number | undefined
}

export interface Completion<S> {
  readonly state: S
  readonly bytes: Uint8Array
  /** What does not fit into the command's own entry. Each part gets an entry right before it. */
  readonly parts?: readonly Uint8Array[]
}

export interface AppliedEntry<R> {
  readonly session: string
  readonly seq: number
  readonly index: Index
  readonly result: R
  /** The command is a duplicate. Nothing was applied, and `result` is that of the first time. */
  readonly isRepeated: boolean
  /** The command is a union, which may merge in commands of other sessions. */
  readonly isUnion?: boolean
}

/** The outcome of a command whose session has expired, if the state does not reveal whether it was applied. */
export const UNKNOWN = Symbol('not known whether it was applied')

export class HostedReplica<R> extends Replica<R> {
  /**
   * Set if the leader completes commands. An invalid command then waits for another leader instead of being rejected.
   */
  declare readonly leaderExecution?: LeaderExecution<unknown>
  readonly policy: ClusterPolicy = DEFAULT_POLICY

  constructor(machine: StateMachine<R>, { levels, checksumEvery, sessions }: ReplicaSettings) {
    super(machine, levels, { every: checksumEvery, hash: (snapshot) => checksum(pack(snapshot)) }, sessions)
  }

  /** Builds below this level are refused, so a member's record that says less is out of date. */
  get oldestLevel(): number {
    return 1
  }

  /** True while this build cannot convert the state to its own level. It then leaves the cluster to others (O4b). */
  get cannotUpgrade(): boolean {
    return false
  }

  /** The levels that this member announces, and to which it may take a cluster. */
  get offeredLevels(): Levels {
    return this.cannotUpgrade ? { ...this.levels, max: this.level } : this.levels
  }

  /** The outcome of a waiting command whose session has expired. Only the state can show whether it was applied. */
  decide(_command: PendingCommand): unknown {
    return UNKNOWN
  }

  /** True if the command can be applied at the current level. */
  isValid(_bytes: Uint8Array): boolean {
    return true
  }

  /** True if only a newer version of the app can run the command. */
  isTooNew(_bytes: Uint8Array): boolean {
    return false
  }

  /** True if a command that the leader finds invalid stays pending, because it is valid at this build's level (C21). */
  mayAwaitLevel(_bytes: Uint8Array): boolean {
    return false
  }

  /** True if the command has a condition that the current level cannot check, so the sender must check it. */
  needsCheck(_bytes: Uint8Array): boolean {
    return false
  }

  /**
   * The commands to send in place of these. Each one that `needsCheck` is sent without its condition if that holds, and
   * is skipped otherwise.
   */
  checked(commands: readonly Command[]): readonly Command[] {
    return commands
  }

  /** True if the entry of this command shows by itself that it was committed, whatever the commit index says. */
  wasCommitted(_bytes: Uint8Array): boolean {
    return false
  }

  /** The commands to propose in place of these, which a leader has truncated from the log (G12). */
  reproposed(commands: readonly Command[]): readonly Command[] {
    return commands
  }

  /** True if the command builds on another one that is not applied yet: by `lastSeq`, or else in this replica. */
  isEarly(_command: PendingCommand, _lastSeq?: LastSeq): boolean {
    return false
  }

  /** The state after all applied entries. Null once the replica has stopped. */
  override snapshot(): Uint8Array | null {
    this.compare()
    return this.stop === null ? packState(super.snapshot()) : null
  }

  /**
   * Restores a snapshot, without reporting its commands individually. Returns false and changes nothing if the bytes
   * are not a snapshot.
   */
  override restore(bytes: Uint8Array): boolean {
    const unpacked = unpackState(bytes)
    return unpacked.ok && super.restore(unpacked.value)
  }

  /** Applies the next committed entry. Returns null if the entry has no result for a client. */
  apply(entry: Entry, batch?: Batch): AppliedEntry<R> | null {
    const outcome = this.applyEntry(entry, batch)
    if (outcome.type !== 'applied' && outcome.type !== 'repeated') return null
    const { session, seq, result } = outcome
    return { session, seq, index: entry.index, result, isRepeated: outcome.type === 'repeated' }
  }
}
