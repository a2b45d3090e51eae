/** Tracks whether a member has applied everything that was agreed when it opened the room, and how long `openRoom` waits for that. */
import type { Host } from '../../shared/host/host.ts'
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { peersWithLeader } from '../../shared/recovery/cluster-choice.ts'
import type { RoomClient } from './room-client.ts'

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
  total: 30_000,
} as const

export class CatchUp {
  isDone = false
  readonly #member: { readonly client: RoomClient; readonly clock: Clock }
  readonly #changed: () => void
  #reader: RoomClient | null = null
  #wake = (): void => {}

  constructor(member: { readonly client: RoomClient; readonly clock: Clock }, changed: () => void) {
    this.#member = member
    this.#changed = changed
  }

  /** Starts a linearizable read, once for each client, because a member that restarts gets a new one (O9). */
  update(): void {
    const { client } = this.#member
    if (this.isDone || this.#reader === client) return
    this.#reader = client
    const read = client.ask(({ host }) => {
      const applied = host.reads.linearizable(() => {})
      host.propose()
      return applied
    })
    void read.then(() => {
      this.isDone = true
      this.#changed()
      this.#wake()
    })
  }

  /** Resolves when the member has caught up, when no leader can be expected soon, or when `isBlocked` returns true. */
  async wait(isBlocked: () => boolean): Promise<void> {
    const { clock } = this.#member
    this.update()
    // Without a state there is nothing to show, so give other tabs of this browser time to connect.
    let deadline = this.#member.client.replica.lastApplied === 0 ? TIMEOUT.election : 0
    // Polls are counted instead of time, so that a blocked page does not use up its timeouts.
    for (let waited = 0; waited < TIMEOUT.total && !this.isDone && !isBlocked(); waited += POLL_INTERVAL) {
      const { host, status } = this.#member.client
      if (isLeaderConnected(host)) deadline = waited + TIMEOUT.reconnect
      if (host.options.transport.isConnecting === true && waited < TIMEOUT[host.signaling === 'up' ? 'peerLinks' : 'signaling'])
        deadline = Math.max(deadline, waited + POLL_INTERVAL)
      const mayElect = status.majority || status.peers.length > 0
      if (waited >= deadline + (mayElect ? TIMEOUT.election : 0)) return
      await new Promise<void>((resolve) => clock.wake(clock.now() + POLL_INTERVAL, (this.#wake = resolve)))
    }
  }
}

/** A newcomer learns of the leader from its peers before its own node does. */
export const isLeaderConnected = (host: Host): boolean => hasKnownLeader(host.main) || peersWithLeader(host).length > 0
