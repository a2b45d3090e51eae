/** The ports, options and phases of `NodeSupervisor`. */
import type { SharedClock } from '../host/shared-clock.ts'
import type { Clock, Disk, Millis, NodeId, SaveError, TabId, Transport } from '../host/ports.ts'
import type { HelloOptions, Recovery } from '../host/options.ts'
import type { HostParts } from '../host/parts.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { Stopped } from '../host/node-runner.ts'
import type { Transition } from '../host/transition.ts'
import type { Settings } from '../raft/node.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Damage } from '../wire/journal-replay.ts'
import type { Locks, Outbox, OutboxSession, Registry } from './ports.ts'
import type { HostedReplica, ReplicaSettings } from '../host/hosted-replica.ts'

export interface SupervisorPorts {
  readonly clock: Clock
  readonly disk: Disk
  readonly registry: Registry
  readonly outbox: Outbox
  /** Null if the browser has no Web Locks. The tab is then a guest, which neither votes nor stores anything. */
  readonly locks: Locks | null
  /** Returns a new random id in lower case. */
  readonly randomId: () => string
  /** The node that this tab hosted. Survives a reload, and a duplicated tab starts with the same value. */
  readonly remembered: { get(room: string): NodeId | null; set(room: string, node: NodeId | null): void }
}

export interface SupervisorOptions extends SupervisorPorts, HelloOptions {
  readonly tab: TabId
  readonly room: string
  readonly transport: Transport
  /** In a room: true once `transport` has hidden a tab that has a list under the same secret (O29a). */
  readonly hasMetList?: (() => boolean) | undefined
  /** A snapshot is taken after this many bytes of log at least. The default is in LIMITS. */
  readonly snapshotAfter?: number | undefined
  /** This keeper demotes all other voters while it leads (K45). */
  readonly votesAlone?: boolean | undefined
  /** The cluster goes idle after this long without user activity. Default: ten seconds. */
  readonly restAfter?: Millis | undefined
  readonly settings: Settings
  readonly replication: ReplicaSettings
  /** The cluster to open. Undefined if this browser knows only one. */
  readonly cluster?: ClusterId | undefined
  /** A connected tab belongs to `cluster`, so join it if none of its nodes is stored here. */
  readonly hasPeerInCluster?: boolean | undefined
  /** How many clusters of the list this browser was in before. Undefined if it knows only one. */
  readonly epoch?: number | undefined
  /** See `HostOptions`. */
  readonly handleClockFrame?: ((tab: TabId, bytes: Uint8Array) => void) | undefined
  /** Rooms only: handles a frame with messages of `room.send`. */
  readonly handleBroadcastFrame?: ((tab: TabId, bytes: Uint8Array) => void) | undefined
  /** Rooms only: called before this tab takes over a closed page's session, whose lock it then holds (C5). */
  readonly handleTakeOver?: ((session: OutboxSession) => void) | undefined
  /** Rooms only. With it, a leader runs a read for each newcomer (O25). */
  readonly roomClock?: SharedClock | undefined
  /** See `HostOptions`. */
  readonly recovery?: Recovery | undefined
}

/** A supervisor's replica and its special commands. `R` is the type of results. */
export interface ReplicaSetup<R, M extends HostedReplica<R>> extends SupervisorEvents<R> {
  /** The replica in its initial state, before any command. */
  readonly replica: M
  /** A no-op command, which takes the place of a lost one. */
  readonly filler: Uint8Array
  /** The result of a command that is too large for a log entry. */
  readonly tooLong: R
  readonly parts?: HostParts
}

/** Events for the supervisor's owner, besides the general change notification. */
export interface SupervisorEvents<R> {
  /** Called with the result of each of this tab's commands, including those from before a reload. */
  readonly handleResult?: (command: PendingCommand, result: R) => void
  /** Every transition of every node hosted here, within its step. Must not call back. */
  readonly transition?: ((transition: Transition) => void) | undefined
}

export type Phase =
  /** Reading stored data. */
  | { readonly at: 'opening' }
  /** Nothing of this list is stored here, and no tab that has it has answered yet. */
  | { readonly at: 'looking' }
  | { readonly at: 'here' }
  | { readonly at: 'stopped'; readonly why: WhyStopped }

/** True if peers refused this tab as a cloned profile. They do not reconnect until its page is reloaded. */
export function isCopied(phase: Phase): boolean {
  return phase.at === 'stopped' && phase.why.why === 'copied'
}

export type WhyStopped =
  | Stopped
  | { readonly why: 'damaged'; readonly node: NodeId; readonly damage: Damage }
  | { readonly why: 'storage'; readonly error: SaveError }

/** The stop reason for a failure of the database or the locks. No node may run without them. */
export function storageFailure(error: unknown): WhyStopped {
  return { why: 'storage', error: { type: 'aborted', why: String(error) } }
}
