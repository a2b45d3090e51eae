/**
 * Supervises a member that has no page and no user: reports when it has failed, and hands its vote over before it
 * leaves (A18).
 */
import type { Host } from '../host/host.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import { isLeavingServer } from '../host/autopilot-driver.ts'
import type { Clock, Millis } from '../host/ports.ts'
import type { StorageError } from '../supervisor/storage-errors.ts'
import { isCopied, type Phase } from '../supervisor/options.ts'
import { configurationOf, isChangeInFlight, type RaftNode } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'

/**
 * Why a member should be closed. `copied`: a tab knows a later incarnation of this node, so its folder was restored
 * from a backup.
 */
export type ReasonToClose = StorageError | 'copied' | 'stopped'

/** Grace period for storage errors, because a database may fail once and then recover. */
const STORAGE_GRACE: Millis = 2_000
const FORCE_RETRY_INTERVAL: Millis = 1_000
/**
 * How long a server that shuts down waits to hand its vote to a tab. Short, because the server and its vote will
 * return.
 */
export const HAND_OVER_WITHIN: Millis = 2_000
/** How long to wait for the handover after Stop, when the keeper never returns. */
export const STOP_WITHIN: Millis = 10_000

export interface HeadlessClient {
  readonly host: Host
  readonly storageError: StorageError | null
  readonly phase: Phase
  readonly canForceNewCluster: boolean
  forceNewCluster(): Promise<boolean>
}

export interface HeadlessPorts {
  readonly clock: Clock
  /** From now on the member's HELLO must have `seen: false`. */
  beginLeaving(): void
  /** Sends the farewell, and releases the peer links and locks. */
  leave(): void
  /** Called once, when the member should be closed. It may be opened again, as a page is reloaded. */
  onFailure(this: void, reason: ReasonToClose): void
}

export class HeadlessMember<L extends HeadlessClient> {
  readonly client: L
  readonly #ports: HeadlessPorts
  #hasEnded = false
  #cancelStorageTimer: (() => void) | null = null
  /** Called once the tabs no longer need this node's vote. */
  #handedOver: (() => void) | null = null

  constructor(client: L, ports: HeadlessPorts) {
    this.client = client
    this.#ports = ports
  }

  /**
   * Leaves once the connected tabs no longer need this member, or after `timeout`. With 0 nothing is handed over.
   * Resolves to whether it left its cluster without a vote.
   */
  async close(timeout: Millis): Promise<boolean> {
    const { cluster } = this.client.host
    if (timeout > 0 && isNeeded(this.client.host)) {
      const { clock } = this.#ports
      this.#ports.beginLeaving()
      this.client.host.announce()
      await new Promise<void>((resolve) => {
        const cancel = clock.wake(clock.now() + timeout, resolve)
        this.#handedOver = () => {
          cancel()
          resolve()
        }
      })
    }
    // After a switch it has no vote either, but has handed its previous log to nobody (K13a).
    const isVoting = this.client.host.cluster !== cluster || this.client.host.hosted.some(hasVote)
    this.#end()
    this.#ports.leave()
    return !isVoting
  }

  /**
   * Forces a new cluster as soon as that is possible, unless a leader appears first. Used after a restore from a
   * backup: the restored node is retired, and may have been the only voter. The restore counts as the operator's
   * decision to continue without it (G4).
   */
  forceWhenPossible(): void {
    const { clock } = this.#ports
    if (this.#hasEnded || hasKnownLeader(this.client.host.main)) return
    if (this.client.canForceNewCluster) void this.client.forceNewCluster()
    clock.wake(clock.now() + FORCE_RETRY_INTERVAL, () => this.forceWhenPossible())
  }

  /** Call whenever the client's state may have changed. */
  update(): void {
    if (this.#hasEnded) return
    const { clock } = this.#ports
    const { storageError, phase, host } = this.client
    if (phase.at === 'stopped') this.#fail(isCopied(phase) ? 'copied' : 'stopped')
    // A leader that cannot store blocks all commits, so a lasting storage error closes the member.
    else if (storageError !== null) {
      this.#cancelStorageTimer ??= clock.wake(clock.now() + STORAGE_GRACE, () => this.#fail(storageError))
    } else {
      this.#cancelStorageTimer?.()
      this.#cancelStorageTimer = null
    }
    if (this.#handedOver !== null && !isNeeded(host)) this.#handedOver()
  }

  #fail(reason: ReasonToClose): void {
    this.#end()
    this.#ports.onFailure(reason)
  }

  #end(): void {
    this.#hasEnded = true
    this.#cancelStorageTimer?.()
  }
}

/** True while the connected tabs would be unable to continue if this member left. */
export function isNeeded({ main, hosted, routes, options }: Host): boolean {
  if (main === null || routes.peers.length === 0) return false
  if (!options.replica.policy.reassignsVoteOnLeave) return isNeededUntilCommit(main)
  return routes.peers.some(({ hello }) => hello.votes && !isLeavingServer(hello)) && hosted.some(hasVote)
}

/** True unless a configuration in which this node does not vote is committed, and no later one gives it a vote. */
function hasVote({ id, configurations, commitIndex }: RaftNode): boolean {
  const committed = configurations.findLastIndex(({ index }) => index <= commitIndex)
  return configurations.slice(Math.max(committed, 0)).some(({ configuration }) => isVoter(configuration, id))
}

/**
 * A leaving member whose vote is not reassigned, as in a room, is needed until another member's vote is committed, and
 * while the next leader needs its vote or its ack to commit a first entry.
 */
function isNeededUntilCommit(main: RaftNode): boolean {
  const { role } = main
  if (role.name !== 'leader') return main.log.termAt(main.commitIndex) !== main.currentTerm
  // A leader with one other voter transfers leadership as soon as it announces its shutdown (L13), perhaps in this same
  // step.
  return configurationOf(main).voters.length <= 2 || isChangeInFlight(main) || role.transfer !== null
}
