/**
 * Tracks whether a member has applied everything that was agreed when it opened the room, and how long `openRoom` waits
 * for that.
 */
import type { Host } from '../../shared/host/host.ts'
import { downloadProgress } from '../../shared/host/host-context.ts'
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { peersWithLeader } from '../../shared/recovery/cluster-choice.ts'
import type { RoomClient } from './room-client.ts'
import type { ServerKeeper } from './server-keeper.ts'

/** The transport has no event for a failed connection attempt, so it is polled. */
const POLL_INTERVAL: Millis = 50
/** How long `openRoom` waits for each step. */
const TIMEOUT = {
  signaling: 2_000,
  /** Long enough to fall back to a relay. */
  peerLinks: 5_000,
  election: 1_000,
  /** For a leader that was connected. Decoding a large state can block a page until its peer links time out. */
  reconnect: 3_000,
  /** Without any progress of a download. */
  total: 30_000,
} as const

interface CatchingMember {
  readonly client: RoomClient
  readonly clock: Clock
  /**
   * True if this call of `openRoom` started the member. The leader's read for a newcomer may predate any later call.
   */
  readonly isFirstCall?: boolean
  serverKeeper?(this: void): Pick<ServerKeeper, 'wait' | 'progress'> | undefined
}

export class CatchUp {
  isDone = false
  readonly #member: CatchingMember
  readonly #changed: () => void
  #reader: RoomClient | null = null
  #wake = (): void => {}

  constructor(member: CatchingMember, changed: () => void) {
    this.#member = member
    this.#changed = changed
  }

  /** Call after every change. Two reads race: the member's own, and the one that the leader runs for a newcomer. */
  update(): void {
    if (this.isDone) return
    const { client, isFirstCall = false } = this.#member
    this.#startOwnRead(client)
    // A member in Node has no WebRTC to wait for, and a script may rely on its having been admitted.
    if (isFirstCall && client.host.options.device !== 'server') this.#followJoinRead(client)
  }

  #followJoinRead({ host, phase, replica, isSwitching }: RoomClient): void {
    if (host.main === null && phase.at !== 'opening') host.joinRead.ask()
    // While tabs are still connecting, `people` is incomplete.
    const isComplete = host.options.transport.isConnecting !== true && !isSwitching && !replica.isOutdated
    if (isComplete && host.joinRead.isApplied) this.#finish()
  }

  /** Once for each client, because a member that restarts gets a new one (O9). */
  #startOwnRead(client: RoomClient): void {
    if (this.#reader === client) return
    this.#reader = client
    const read = client.ask(({ host }) => {
      const applied = host.reads.linearizable(() => {})
      host.propose()
      return applied
    })
    void read.then(() => this.#finish())
  }

  get #progress(): unknown {
    return this.#member.serverKeeper?.()?.progress ?? downloadProgress(this.#member.client.host)
  }

  #finish(): void {
    this.isDone = true
    this.#changed()
    this.#wake()
  }

  /** Resolves when the member has caught up, when no leader can be expected soon, or when `isBlocked` returns true. */
  async wait(isBlocked: () => boolean): Promise<void> {
    const { clock } = this.#member
    this.update()
    // Without a state there is nothing to show, so give other tabs of this browser time to connect.
    let deadline = this.#member.client.replica.lastApplied === 0 ? TIMEOUT.election : 0
    let [progress, progressAt] = [this.#progress, 0]
    // Polls are counted instead of time, so that a blocked page does not use up its timeouts.
    for (let waited = 0; waited < progressAt + TIMEOUT.total && !this.isDone && !isBlocked(); waited += POLL_INTERVAL) {
      if (this.#progress !== progress) [progress, progressAt] = [this.#progress, waited]
      const { host, status } = this.#member.client
      if (isLeaderConnected(host)) deadline = waited + TIMEOUT.reconnect
      if (
        host.options.transport.isConnecting === true &&
        waited < TIMEOUT[host.signaling === 'up' ? 'peerLinks' : 'signaling']
      ) {
        deadline = Math.max(deadline, waited + POLL_INTERVAL)
      }
      if (this.#member.serverKeeper?.()?.wait === 'starting') deadline = Math.max(deadline, waited + POLL_INTERVAL)
      const mayElect = status.majority || status.peers.length > 0
      if (waited >= deadline + (mayElect ? TIMEOUT.election : 0)) return
      await new Promise<void>((resolve) => clock.wake(clock.now() + POLL_INTERVAL, (this.#wake = resolve)))
    }
  }
}

/** A newcomer learns of the leader from its peers before its own node does. */
export const isLeaderConnected = (host: Host): boolean => hasKnownLeader(host.main) || peersWithLeader(host).length > 0
