/** What a life is given, and its states. */
import type { Clock, Disk, Millis, NodeId, SaveError, TabId, Transport } from '../host/ports.ts'
import type { Recovery } from '../host/options.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { Stopped } from '../host/node-runner.ts'
import type { Transition } from '../host/transition.ts'
import type { Settings } from '../raft/node.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Device } from '../wire/hello.ts'
import type { Damage } from '../wire/journal-replay.ts'
import type { Locks, Outbox, Registry } from './ports.ts'
import type { HostedReplica, ReplicaSettings } from '../host/hosted-replica.ts'

export interface SupervisorPorts {
  readonly clock: Clock
  readonly disk: Disk
  readonly registry: Registry
  readonly outbox: Outbox
  /** Null if the browser has none. This tab is then a guest, who neither votes nor stores anything. */
  readonly locks: Locks | null
  /** Returns a new random id in lower case. */
  readonly randomId: () => string
  /** Survives a reload of this tab. A duplicated tab starts with the same value. */
  readonly remembered: { get(room: string): NodeId | null; set(room: string, node: NodeId | null): void }
}

export interface SupervisorOptions extends SupervisorPorts {
  readonly tab: TabId
  readonly room: string
  readonly transport: Transport
  /** A snapshot is taken after this many bytes of log at least. The default is in LIMITS. */
  readonly snapshotAfter?: number | undefined
  /** The cluster comes to rest after this time without use: ten seconds. */
  readonly restAfter?: Millis | undefined
  readonly settings: Settings
  readonly replication: ReplicaSettings
  readonly build: string
  readonly device?: Device | undefined
  /** The cluster to open. Undefined if this browser knows only one. */
  readonly cluster?: ClusterId | undefined
  /** A connected tab belongs to that cluster, so join it if nothing of it is stored here. */
  readonly isInTouch?: boolean | undefined
  /** In how many clusters of the list this browser was before. Undefined if it knows only one. */
  readonly epoch?: number | undefined
  /** The tab that should go on without the missing devices, because somebody without a copy decided so here. */
  readonly asks?: (() => TabId | undefined) | undefined
  /** True if the tab is visible to somebody. Call the host's `announce` when this changes. */
  readonly isSeen?: (() => boolean) | undefined
  /** See `HostOptions`. */
  readonly shows?: (() => string) | undefined
  /** See `HostOptions`. */
  readonly recovery?: Recovery | undefined
}

/** The replica of a life and its special commands. `R` is the type of results. */
export interface ReplicaSetup<R, M extends HostedReplica<R>> extends Watch<R> {
  /** The first state, before any command. */
  readonly replica: M
  /** The command that replaces a lost one. */
  readonly filler: Uint8Array
  /** The result of a command that is too large for a log entry. */
  readonly tooLong: R
  /** Describes a command in a word or two. Empty if the bytes are no command. */
  readonly wordsOf: (bytes: Uint8Array) => string
}

/** Events for the owner of the life, besides the general notice that something changed. */
export interface Watch<R> {
  /** The result of an own command, also of one from before a reload. */
  readonly settled?: (command: PendingCommand, result: R) => void
  /** Every transition of every node hosted here, within its turn. Must not call back. */
  readonly transition?: ((transition: Transition) => void) | undefined
}

export type Phase =
  /** Reading stored data. */
  | { readonly at: 'opening' }
  /** Nothing of this list is stored here, and nobody who has it has answered yet. */
  | { readonly at: 'looking' }
  | { readonly at: 'here' }
  | { readonly at: 'stopped'; readonly why: WhyStopped }

/** Tabs that have refused this one as a copy make no link to it until its page is reloaded. */
export function isCopied(phase: Phase): boolean {
  return phase.at === 'stopped' && phase.why.why === 'copied'
}

export type WhyStopped =
  | Stopped
  | { readonly why: 'damaged'; readonly node: NodeId; readonly damage: Damage }
  | { readonly why: 'storage'; readonly error: SaveError }

/** The database or the locks do not answer. Nothing may run without them. */
export function unanswered(error: unknown): WhyStopped {
  return { why: 'storage', error: { type: 'aborted', why: String(error) } }
}
