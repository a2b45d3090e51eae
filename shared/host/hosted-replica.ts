/** A replica of any state machine as a host needs it: its snapshots are bytes, and it judges commands before they are in the log. */
import type { Command, Entry, Index, Levels } from '../raft/types.ts'
import type { Batch } from '../replica/checksum.ts'
import type { StateMachine } from '../replica/state-machine.ts'
import { Replica } from '../replica/replica.ts'
import type { SessionLimits } from '../replica/sessions.ts'
import { checksum } from '../wire/hash.ts'
import { pack } from '../wire/msgpack.ts'
import { packState, unpackState } from '../wire/snapshot.ts'
import type { Millis } from './ports.ts'

/** These must be the same for all members of a cluster. */
export interface ReplicaSettings {
  /** The levels that this build can apply. */
  readonly levels: Levels
  /** Lists only: see `OnDemand`. Without it, they rise as soon as all members can. */
  readonly eagerLevel?: number
  /** See `REPLICA` in limits.ts. */
  readonly checksumEvery: number
  /** Part of the level, so they are the same everywhere. */
  readonly sessions: SessionLimits
}

/** Levels lock older builds out, so a leader goes above `eagerLevel` only for a command that needs it (C32). */
export interface OnDemand {
  readonly eagerLevel: number
  readonly levels: Levels
  /** True if a command that is not valid yet would be at this level, and cannot do without it. */
  isNeededBy(bytes: Uint8Array, level: number): boolean
}

export interface PendingCommand {
  readonly session: string
  readonly seq: number
  readonly bytes: Uint8Array
  /** When it was submitted, by the wall clock. After a reload, when it was taken up again. */
  readonly since: Millis
}

/** A state machine whose leader completes each command before it enters the log. `S` is a state, which never changes. */
export interface LeaderExecution<S> {
  /** The state after everything that was applied here. */
  applied(): S
  /** The state after this command of the log. */
  follow(state: S, bytes: Uint8Array): S
  /** Must not throw: the next leader would, too. */
  complete(state: S, bytes: Uint8Array): { readonly state: S; readonly bytes: Uint8Array }
}

export interface AppliedEntry<R> {
  readonly session: string
  readonly seq: number
  readonly index: Index
  readonly result: R
  /** The command came a second time. Nothing was applied, and this is the first result. */
  readonly isRepeated: boolean
  /** The command is a union, which may bring in commands of other sessions. */
  readonly isUnion?: boolean
}

/** The outcome of a command whose session was forgotten, if the state machine cannot tell whether it was applied. */
export const UNKNOWN = Symbol('not known whether it was applied')

export class HostedReplica<R> extends Replica<R> {
  /** If the leader completes commands, those that are not valid wait for another leader. */
  declare readonly completing?: LeaderExecution<unknown>
  declare readonly onDemand?: OnDemand

  constructor(machine: StateMachine<R>, { levels, checksumEvery, sessions }: ReplicaSettings) {
    super(machine, levels, { every: checksumEvery, hash: (snapshot) => checksum(pack(snapshot)) }, sessions)
  }

  /** The outcome of a waiting command whose session has expired. Only the state can show whether it was applied. */
  decide(_command: PendingCommand): unknown {
    return UNKNOWN
  }

  /** True if the command can be applied at the level in force. */
  isValid(_bytes: Uint8Array): boolean {
    return true
  }

  /** A command of this page that the level in force does not know, without what is new in it. Null if that is not possible. */
  reworded(_bytes: Uint8Array): Uint8Array | null {
    return null
  }

  /** True if the command has a condition that the level in force cannot check, so that its sender must. */
  needsCheck(_bytes: Uint8Array): boolean {
    return false
  }

  /** What to send in place of these waiting commands: each that `needsCheck` loses its condition if that holds, and is skipped if not. */
  checked(commands: readonly Command[]): readonly Command[] {
    return commands
  }

  /** True if the command builds on another one that was not applied here yet. */
  isEarly(_command: PendingCommand): boolean {
    return false
  }

  /** The state after all applied entries. Null once the replica has stopped. */
  override snapshot(): Uint8Array | null {
    this.compare()
    return this.stop === null ? packState(super.snapshot()) : null
  }

  /** Returns false, and changes nothing, if the bytes are no snapshot. Its commands are not reported one by one. */
  override restore(bytes: Uint8Array): boolean {
    const unpacked = unpackState(bytes)
    return unpacked.ok && super.restore(unpacked.value)
  }

  /** Applies the next committed entry. Null if no client waits for it. */
  apply(entry: Entry, batch?: Batch): AppliedEntry<R> | null {
    const outcome = this.applyEntry(entry, batch)
    if (outcome.type !== 'applied' && outcome.type !== 'repeated') return null
    const { session, seq, result } = outcome
    return { session, seq, index: entry.index, result, isRepeated: outcome.type === 'repeated' }
  }
}
