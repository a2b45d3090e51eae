/** What differs between lists and other state machines when a tab goes on in another cluster. */
import type { Millis, NodeId } from '../host/ports.ts'
import type { StoredSession } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import type { ReplicaSetup, SupervisorOptions } from '../supervisor/options.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'

/** What another cluster had, and the state that it gives. */
export interface Copy<M> {
  readonly log: StoredLog
  readonly replica: M
}

/** An old copy of this browser, and the place to which it is brought. */
export interface ReconcileInput<R, M extends HostedReplica<R>> extends Copy<M> {
  readonly node: NodeId
  /** It was lent to a node that was never admitted, or it is a guest's. */
  readonly isSecondHand: boolean
  readonly options: SupervisorOptions
  readonly supervisor: NodeSupervisor<R, M>
  /** When this tab came to the cluster. */
  readonly enteredAt: Millis
  /** The name of a session that nobody has used. */
  readonly newSession: () => Promise<string>
  /** The commands of this session are dropped if the tab switches to another cluster before they are agreed. */
  readonly bindToCluster: (session: string) => void
}

/** Events of a log are reported once, though the tab meets them again in another cluster. */
export interface Unreported {
  /** False if the command was reported before. */
  isNew(command: { readonly session: string; readonly seq: number }): boolean
  /** What this cluster had agreed on before the tab came is still arriving. */
  readonly isBehind: boolean
}

export interface RecoveryStrategy<R, M extends HostedReplica<R>> {
  /** A replica that has applied nothing. */
  empty(): M
  /** The same for a life, with its special commands. */
  content(news: Unreported): ReplicaSetup<R, M>
  /** A command that raises the log time. */
  advanceTimeCommand(time: Millis): Uint8Array
  /** True if `now` has everything that this copy has. */
  hasAll(now: M, copy: Copy<M>): boolean
  /** The commands that bring in what is missing. Empty if nothing is. Null: not yet. */
  missingCommands(bringing: ReconcileInput<R, M>): Promise<readonly StoredSession[] | null>
}
