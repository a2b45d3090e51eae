/**
 * The option `create` (O36). No tab begins a cluster of its own. The keeper does, in an empty log, so the server's lock
 * decides between simultaneous creators, and there is nothing to merge. If a copy has outlived the log, the keeper goes
 * on from that copy instead.
 */
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { forgetNode } from '../../shared/recovery/node-records.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { hasNoCommand } from '../../shared/room/unused.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { lastOf, readJournal } from '../../shared/supervisor/stored-log.ts'
import { storeFirstVoter } from './create-room.ts'
import type { RoomClient } from './room-client.ts'

interface CreationPorts {
  readonly clock: Clock
  readonly client: RoomClient
  /** The keeper, while this tab runs it. */
  readonly keeper: () => RoomClient | undefined
  /** The new room's state. Undefined without the option. */
  readonly start: () => unknown
  /** True if neither this member nor a connected one has a state, and no tab with a list has been here. */
  readonly hasMetNoState: () => boolean
  /** True while tabs are connecting. A keeper that is starting counts as one. */
  readonly isConnecting: () => boolean
  /** True while a keeper is connected that has no leader. */
  readonly isKeeperWaiting: () => boolean
  /** Takes the log, and runs the keeper in this tab. */
  readonly restartKeeper: () => unknown
}

/** Up to twice this, at random, so that creators do not keep taking the log from each other. */
const RESTART_AFTER: Millis = 750
/** Likewise. A keeper whose own page has `create` goes on before this. */
const TAKE_OVER_AFTER: Millis = 5_000

export class KeptRoomCreation {
  readonly #ports: CreationPorts
  /** True once the tabs that were there have connected, because one of them might have had the room. */
  #hasMetTabs = false
  #hasFoundNodes = false
  #cancelRestart: (() => void) | null = null
  /** Stays set after the takeover until there is a leader, so that pages do not interrupt a slow transfer in turn. */
  #cancelTakeover: (() => void) | null = null

  constructor(ports: CreationPorts) {
    this.#ports = ports
  }

  /** True if this page would create the room now, provided that the server's log is empty. */
  get isDue(): boolean {
    const { start, isConnecting, hasMetNoState } = this.#ports
    this.#hasMetTabs ||= !isConnecting()
    return start() !== undefined && this.#hasMetTabs && hasMetNoState()
  }

  /** True if this page consents to a keeper without a leader forcing a new cluster (O36b). */
  get mayGoOn(): boolean {
    const { start, client, keeper } = this.#ports
    return start() !== undefined && [client, keeper()].some((one) => one !== undefined && hasKeptCopy(one))
  }

  /**
   * Call before a keeper's node starts, if `isDue`. `time` is the server's. A node stays, even a damaged one, unless it
   * is empty because the page with the copy left too early.
   */
  async seed(keeper: SupervisorOptions, empty: RoomReplica, time: Millis): Promise<void> {
    const { registry, room, disk } = keeper
    const { nodes } = splitRecords(await registry.nodes(room))
    this.#hasFoundNodes = true
    for (const { node, lastIndex } of nodes) {
      // A record's index may lag behind its journal.
      const journal = lastIndex === 0 ? await readJournal(disk, node) : null
      if (!journal?.ok || lastOf(journal.value).lastIndex > 0) return
    }
    this.#hasFoundNodes = false
    for (const { node } of nodes) {
      await disk.remove(node)
      await forgetNode(registry, room, node)
    }
    empty.begin(this.#ports.start(), Math.round(time))
    await storeFirstVoter(keeper, empty)
  }

  /** Call after every change. A keeper may have started in a page without the option, or before all tabs had met. */
  update(): void {
    const { clock, isKeeperWaiting, restartKeeper } = this.#ports
    this.#watchOtherHolder()
    const needsRestart = (): boolean => this.isDue && isKeeperWaiting() && !this.#hasFoundNodes
    if (this.#cancelRestart !== null || !needsRestart()) return
    this.#cancelRestart = clock.wake(clock.now() + RESTART_AFTER * (1 + clock.random()), () => {
      this.#cancelRestart = null
      if (needsRestart()) restartKeeper()
    })
  }

  close(): void {
    this.#cancelRestart?.()
    this.#cancelTakeover?.()
  }

  /** A keeper has only the consent of the page that runs it, which may lack the option. */
  #watchOtherHolder(): void {
    const { clock, client, keeper, isKeeperWaiting, restartKeeper } = this.#ports
    const isStuck = (): boolean => isKeeperWaiting() && keeper() === undefined && this.mayGoOn
    if (hasKnownLeader(client.host.main)) {
      this.#cancelTakeover?.()
      this.#cancelTakeover = null
    } else if (isStuck()) {
      this.#cancelTakeover ??= clock.wake(clock.now() + TAKE_OVER_AFTER * (1 + clock.random()), () => {
        if (isStuck()) restartKeeper()
        else this.#cancelTakeover = null
      })
    }
  }
}

/**
 * True for a copy with one voter, and with a command that the server kept or none at all. The log must tell, because a
 * newcomer has never met the lost keeper.
 */
function hasKeptCopy({ host: { main }, currentReplica }: RoomClient): boolean {
  if (main === null || configurationOf(main).voters.length !== 1) return false
  return currentReplica.history.lastKept !== null || hasNoCommand(currentReplica, main)
}
