/** Supervises a member that has no page and no user: reports when it has failed, and hands its vote over before it leaves (A18). */
import type { Host } from '../host/host.ts'
import { isLed } from '../host/hosted-nodes.ts'
import { isLeavingServer } from '../host/autopilot-driver.ts'
import type { Clock, Millis } from '../host/ports.ts'
import type { StorageError } from '../supervisor/storage-errors.ts'
import { isCopied, type Phase } from '../supervisor/options.ts'
import { configurationOf, isChangeInFlight, type RaftNode } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'

/** Why a member should be closed. `copied`: a tab knows a later start of this node, so its folder was restored from a backup. */
export type ReasonToClose = StorageError | 'copied' | 'stopped'

/** A database may fail once and answer again. */
const STORES_WITHIN: Millis = 2_000
const GO_ON_EVERY: Millis = 1_000
/** How long a server that ends waits for a tab that can go on. It comes back, and so does its vote. */
export const HAND_OVER_WITHIN: Millis = 2_000
/** The same after Stop, when it never comes back. */
export const STOP_WITHIN: Millis = 10_000

export interface HeadlessClient {
  readonly host: Host
  readonly lack: StorageError | null
  readonly phase: Phase
  readonly canForceNewCluster: boolean
  forceNewCluster(): Promise<boolean>
}

export interface HeadlessPorts {
  readonly clock: Clock
  /** From now on the member's HELLO must say that it is not seen. */
  beginLeaving(): void
  /** Says farewell, and releases the links and locks. */
  leave(): void
  /** Called once, when the member should be closed. It may be opened again, as a page is reloaded. */
  inTrouble(this: void, trouble: ReasonToClose): void
}

export class HeadlessMember<L extends HeadlessClient> {
  readonly client: L
  readonly #ports: HeadlessPorts
  #hasEnded = false
  #cancelLack: (() => void) | null = null
  /** Called once the tabs can go on without this node. */
  #handedOver: (() => void) | null = null

  constructor(client: L, ports: HeadlessPorts) {
    this.client = client
    this.#ports = ports
  }

  /** Leaves once the connected tabs can go on, or when `timeout` is over. With 0 nothing is handed over. */
  async close(timeout: Millis): Promise<void> {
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
    this.#end()
    this.#ports.leave()
  }

  /**
   * The folder was restored from a backup, and a tab knows a later start of the node in it. That node is retired, and perhaps it was the only
   * voter. Whoever restored the backup has decided that the others go on without it (G4).
   */
  goOn(): void {
    const { clock } = this.#ports
    if (this.#hasEnded || isLed(this.client.host.main)) return
    if (this.client.canForceNewCluster) void this.client.forceNewCluster()
    clock.wake(clock.now() + GO_ON_EVERY, () => this.goOn())
  }

  /** Call whenever something in `life` may have changed. */
  update(): void {
    if (this.#hasEnded) return
    const { clock } = this.#ports
    const { lack, phase, host } = this.client
    if (phase.at === 'stopped') this.#fail(isCopied(phase) ? 'copied' : 'stopped')
    // Nothing could be agreed while this node leads.
    else if (lack !== null) this.#cancelLack ??= clock.wake(clock.now() + STORES_WITHIN, () => this.#fail(lack))
    else {
      this.#cancelLack?.()
      this.#cancelLack = null
    }
    if (this.#handedOver !== null && !isNeeded(host)) this.#handedOver()
  }

  #fail(trouble: ReasonToClose): void {
    this.#end()
    this.#ports.inTrouble(trouble)
  }

  #end(): void {
    this.#hasEnded = true
    this.#cancelLack?.()
  }
}

/** True while this member should stay, so that the connected tabs can go on afterwards. */
function isNeeded({ main, hosted, routes, options }: Host): boolean {
  if (main === null || routes.peers.length === 0) return false
  if (options.replica.completing !== undefined) return isNeededInRoom(main)
  return routes.peers.some(({ hello }) => hello.votes && !isLeavingServer(hello)) && hosted.some(hasVote)
}

/** True unless a configuration in which this node does not vote is committed, and no later one gives it a vote. */
function hasVote({ id, configurations, commitIndex }: RaftNode): boolean {
  const committed = configurations.findLastIndex(({ index }) => index <= commitIndex)
  return configurations.slice(Math.max(committed, 0)).some(({ configuration }) => isVoter(configuration, id))
}

/**
 * In a room nobody takes the vote of a member that leaves. It is needed while nobody else has a vote that is committed, or the next leader
 * needs its vote, or its answer to commit its first entry.
 */
function isNeededInRoom(main: RaftNode): boolean {
  const { role } = main
  if (role.name !== 'leader') return main.log.termAt(main.commitIndex) !== main.currentTerm
  // One of two hands over as soon as it says that it ends (L13), perhaps in this very turn.
  return configurationOf(main).voters.length <= 2 || isChangeInFlight(main) || role.transfer !== null
}
