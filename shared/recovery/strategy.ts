/** The parts of switching and merging clusters that depend on the state machine: a list or a room. */
import type { Millis, NodeId } from '../host/ports.ts'
import type { StoredSession } from '../host/session-queue.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import type { ReplicaSetup, SupervisorOptions } from '../supervisor/options.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'

/** A log from another cluster, and the replica that results from applying it. */
export interface Copy<M> {
  readonly log: StoredLog
  readonly replica: M
  /** Later entries may never have been agreed. If absent, all count as agreed. */
  readonly commitIndex?: number
}

/** A log from a previous cluster, and the cluster into which it is merged. */
export interface ReconcileInput<R, M extends HostedReplica<R>> extends Copy<M> {
  readonly node: NodeId
  /** The log came from a state transfer to a node that was never admitted, or belongs to a guest. */
  readonly isSecondHand: boolean
  readonly options: SupervisorOptions
  readonly supervisor: NodeSupervisor<R, M>
  /** When this tab joined the current cluster. */
  readonly enteredAt: Millis
  /** Generates an unused session name. */
  readonly newSession: () => Promise<string>
  /** The commands of this session are dropped if the tab switches to another cluster before they are agreed. */
  readonly bindToCluster: (session: string) => void
}

/** Lets a replica report each command only once, although the tab applies it again in another cluster. */
export interface Unreported {
  /** False if the command was reported before. */
  isNew(command: { readonly session: string; readonly seq: number }): boolean
  /** True while the tab is still applying what this cluster agreed before the tab joined. */
  readonly isBehind: boolean
}

/** How a room's encrypted keeper takes precedence when clusters meet (O27c). */
export interface KeeperRule<M> {
  /** The cluster to switch to, or null to stay. `choice` is what G5 and G6 say. */
  chooseCluster(choice: ClusterId | null): ClusterId | null
  /** True if the tab must not return to a previous cluster, although this one has no leader (G5c). */
  readonly staysInCluster?: boolean
  /** True if the keeper is another member of this cluster. Only it may then replace the cluster's state. */
  readonly isKeeperHere?: boolean
  /** Offers the keeper a copy that supersedes its log. Resolves to true if the copy is to be merged instead. */
  offer?(copy: Copy<M>): Promise<boolean>
}

export interface RecoveryStrategy<R, M extends HostedReplica<R>> {
  /** A replica that has applied nothing. */
  empty(): M
  /** A new replica with its special commands, for a supervisor. */
  content(unreported: Unreported): ReplicaSetup<R, M>
  /** A command that advances the log time. */
  advanceTimeCommand(time: Millis): Uint8Array
  /** True if `now` has everything that this copy has. */
  hasAll(now: M, copy: Copy<M>): boolean
  /**
   * True if the copy should replace `now` instead of being merged into it (O19). Must never hold in both directions.
   * `isKept`: `now` is the state of the server's log.
   */
  supersedes?(copy: Copy<M>, now: M, isKept?: boolean): boolean
  /**
   * The commands that merge in what is missing. Empty if nothing is missing; null if the caller should try again later.
   */
  missingCommands(input: ReconcileInput<R, M>): Promise<readonly StoredSession[] | null>
}
