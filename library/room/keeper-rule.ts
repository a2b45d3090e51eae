/**
 * What happens when a kept room's clusters meet (O27c): the keeper stays, and tabs come to it. A tab whose log
 * supersedes the keeper's takes the encrypted log, and starts the keeper from both.
 */
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../shared/host/ports.ts'
import type { PeerTab } from '../../shared/host/routes.ts'
import { isRefusal, type LogHolder } from '../../shared/keeper/encrypted/holder.ts'
import type { Index } from '../../shared/raft/types.ts'
import type { Copy, KeeperRule } from '../../shared/recovery/strategy.ts'
import { reaches } from '../../shared/replica/levels.ts'
import type { ReseedRequest } from '../../shared/room/reseed.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { idleResultBytes } from '../../shared/room/stored-results.ts'
import type { ClusterId } from '../../shared/wire/envelope.ts'
import { votesAlone, type KeeperStart } from './keeper-member.ts'
import type { RoomClient } from './room-client.ts'

/** A newer result may still be on its way to its caller. */
const DELIVERED_WITHIN: Millis = 10_000
/** After the server has refused this many offers, a log is merged command by command. */
const REFUSALS_MAX = 3

interface KeeperAccess {
  /** The keeper, while it is connected to this tab. */
  peer(): PeerTab | undefined
  /** True while the server is connected, and a tab holds the log. */
  isHeld(): boolean
  /** True if the keeper has the only vote in this tab's cluster, as far as the tab can know during an outage. */
  isOnlyVoter(): boolean
  /** Null for a member that cannot run the keeper. */
  holder(): Pick<LogHolder<RoomClient>, 'restart' | 'member'> | null
}

/** The rule for the tab's own member. `forKeeper` gives that for the keeper which the tab runs. */
export class RoomKeeperRule implements KeeperRule<RoomReplica> {
  /** For the keeper's next run in this tab. */
  readonly start: KeeperStart = { request: null, isDeclined: false, resultLimit: Infinity }
  readonly #client: RoomClient
  readonly #keeper: KeeperAccess
  /** The index of the keeper's snapshot at the last `checkResults`. */
  #checkedAt: Index | undefined
  #refusals = 0
  #hasOfferedOwnState = false

  constructor(client: RoomClient, keeper: KeeperAccess) {
    this.#client = client
    this.#keeper = keeper
  }

  get isKeeperHere(): boolean {
    return this.#keeper.peer()?.hello.cluster === this.#client.host.cluster
  }

  /** A run may take minutes to start on a slow network. Only a connected keeper can show that it has no leader. */
  get #awaitsKeeper(): boolean {
    return this.#keeper.isHeld() && this.#keeper.peer()?.hello.led !== false
  }

  /** A tab never votes beside the keeper, so an outage is no sign that its switch has failed. */
  get staysInCluster(): boolean {
    return this.#awaitsKeeper || this.#keeper.isOnlyVoter()
  }

  chooseCluster(choice: ClusterId | null): ClusterId | null {
    const { host, currentReplica } = this.#client
    const { led, cluster = null, level = 1 } = this.#keeper.peer()?.hello ?? {}
    if (!this.#awaitsKeeper) return choice
    if (led !== true || host.cluster === null) return null
    return cluster !== host.cluster && reaches(currentReplica.levels, level) ? cluster : null
  }

  async offer(copy: Copy<RoomReplica>): Promise<boolean> {
    const { cluster } = this.#client.host
    return cluster !== null && this.#restart({ below: cluster, copy })
  }

  /**
   * Call if a keeper that is still joining this cluster could not store its log. The state may fit without old results
   * (O28b).
   */
  offerOwnState(): void {
    const replica = this.#client.currentReplica
    if (this.#hasOfferedOwnState || replica.lastApplied === 0) return
    this.#hasOfferedOwnState = true
    void this.offer({
      replica,
      // The cluster goes on until the keeper starts.
      get log() {
        const bytes = replica.snapshot()
        return { snapshot: bytes && { bytes }, entries: [] }
      },
    })
  }

  /** A keeper with a leader stays, because every tab follows it (O27c). */
  forKeeper(keeper: RoomClient): KeeperRule<RoomReplica> {
    return { chooseCluster: (choice) => (hasKnownLeader(keeper.host.main) ? null : choice) }
  }

  /** Call after every change. Restarts a keeper that has run for so long that old results crowd its log (O28b). */
  checkResults(): void {
    const holder = this.#keeper.holder()
    const keeper = holder?.member?.client
    const index = keeper?.host.main?.snapshot?.index
    if (keeper === undefined || index === this.#checkedAt || !votesAlone(keeper)) return
    this.#checkedAt = index
    if (idleResultBytes(keeper.replica, DELIVERED_WITHIN) > this.start.resultLimit) void holder?.restart()
  }

  /** Resolves to true if the request will never be met, and to false if it was met or may be repeated. */
  async #restart(request: ReseedRequest): Promise<boolean> {
    const [holder, { start }] = [this.#keeper.holder(), this]
    if (holder === null) return true
    if (start.request !== null) return false
    Object.assign(start, { request, isDeclined: false })
    const end = await holder.restart()
    start.request = null
    if (end !== null && isRefusal(end)) this.#refusals++
    return start.isDeclined || end === 'too-large' || this.#refusals >= REFUSALS_MAX
  }
}
