/** The options and events of `Host`. */
import type { SharedClock } from './shared-clock.ts'
import type { Settings } from '../raft/node.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Device, Hello } from '../wire/hello.ts'
import type { HostedReplica } from './hosted-replica.ts'
import type { Clock, MachineId, Millis, NodeId, TabId, Transport } from './ports.ts'
import type { Proposals } from './proposals.ts'
import type { Stopped } from './node-runner.ts'
import type { Transition } from './transition.ts'

export type ScreenState = 'keeping' | 'leaving'

/** What a tab says about itself in HELLO. `announce` and `resendHello` are methods of `Host`. */
export interface HelloOptions {
  readonly build: string
  readonly device?: Device | undefined
  /** Rooms only: the app's id for this tab's user. Sessions and storage keep the browser's own (O30). */
  readonly personId?: string | undefined
  /** The tab that this one asks to force a new cluster. Call `announce` when this changes. */
  readonly asks?: (() => TabId | undefined) | undefined
  /** True if the tab is visible. Call `announce` when this changes. */
  readonly isSeen?: (() => boolean) | undefined
  /** Whether this page is its room's screen (O22); undefined if it is not. Call `announce` when this changes. */
  readonly screen?: (() => ScreenState | undefined) | undefined
  /**
   * Rooms only: the app's presence data for its user, up to `LIMITS.roomShows`. Call `resendHello` when this changes.
   */
  readonly presence?: (() => string | undefined) | undefined
  /** Lists only: tells peers that the link was replaced. Call `resendHello` when this changes. */
  readonly replacementNotice?: (() => string | undefined) | undefined
  /** Lists only: true if a server has had the link (K50). Call `resendHello` when this changes. */
  readonly isLinkExposed?: (() => boolean) | undefined
  /** Lists only: HELLO's `names`. Call `resendHello` when this changes. */
  readonly names?: (() => Hello['names']) | undefined
  /** HELLO's `app`, up to `LIMITS.roomShows`. Call `resendHello` when this changes. */
  readonly app?: (() => string | undefined) | undefined
}

export interface HostOptions extends HelloOptions {
  readonly tab: TabId
  readonly machine: MachineId
  readonly person: { readonly id: string; readonly name: string }
  /** Rooms only: handles a frame with which members compare their clocks. */
  readonly handleClockFrame?: ((tab: TabId, bytes: Uint8Array) => void) | undefined
  /** Rooms only: handles a frame with messages of `room.send`. */
  readonly handleBroadcastFrame?: ((tab: TabId, bytes: Uint8Array) => void) | undefined
  /** Rooms only. With it, a leader runs a read for each newcomer (O25). */
  readonly roomClock?: SharedClock | undefined
  /** False for guests. */
  readonly votes: boolean
  readonly settings: Settings
  readonly clock: Clock
  readonly transport: Transport
  readonly replica: HostedReplica<unknown>
  readonly proposals: Proposals<unknown>
  /** A snapshot is taken after this many bytes of log at least. */
  readonly snapshotAfter?: number | undefined
  /** This keeper demotes all other voters while it leads (K45). */
  readonly votesAlone?: boolean | undefined
  /** The cluster goes idle after this long without user activity. Default: ten seconds. */
  readonly restAfter?: Millis | undefined
  /**
   * Given by an owner that reconciles diverged nodes (G10). Without it, a node whose checksum differs stops for good
   * (C11).
   */
  readonly recovery?: Recovery | undefined
}

/**
 * Hooks for an owner that reconciles diverged nodes. The owner polls for hosted nodes marked `isContradicted`, which
 * take no more steps and leave their journals unchanged.
 */
export interface Recovery {
  /** A replica that has applied nothing, for inspecting a snapshot before it is installed. */
  emptyReplica(): HostedReplica<unknown>
  /** Called when a checksum differs. False if reconciling has not helped before, so that the node stops instead. */
  mayReconcile(): boolean
}

export interface HostEvents {
  /** Something that `status()` or the page shows may have changed. */
  changed(): void
  /** A connected tab belongs to this cluster, and this tab had none yet. */
  clusterDiscovered(cluster: ClusterId): void
  /** A node hosted here, other than the main one, is no longer a member, and that is committed. */
  removed(node: NodeId): void
  stopped(node: NodeId, stopped: Stopped): void
  /** See RunnerEvents. */
  readonly waits?: ((node: NodeId, why: 'full' | 'lost' | null) => void) | undefined
  /** Every transition of every node hosted here, within its step. Must not call back. */
  readonly transition?: ((transition: Transition) => void) | undefined
}

/** How many inputs were refused, by kind. */
export type Counts = Readonly<Record<string, number>>
