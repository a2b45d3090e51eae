/**
 * The option `create` (O36). No tab begins a cluster of its own. The keeper does, in an empty log, so the server's lock
 * decides between simultaneous creators, and there is nothing to merge.
 */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { storeFirstVoter } from './create-room.ts'

interface CreationPorts {
  readonly clock: Clock
  /** The new room's state. Undefined without the option. */
  readonly start: () => unknown
  /** True if neither this member nor a connected one has a state. */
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

export class KeptRoomCreation {
  readonly #ports: CreationPorts
  /** True once the tabs that were there have connected, because one of them might have had the room. */
  #hasMetTabs = false
  #hasFoundNodes = false
  #cancelRestart: (() => void) | null = null

  constructor(ports: CreationPorts) {
    this.#ports = ports
  }

  /** True if this page would create the room now, provided that the server's log is empty. */
  get isDue(): boolean {
    const { start, isConnecting, hasMetNoState } = this.#ports
    this.#hasMetTabs ||= !isConnecting()
    return start() !== undefined && this.#hasMetTabs && hasMetNoState()
  }

  /** Call before a keeper's node starts, if `isDue`. `time` is the server's. A log with any node, even a damaged one, stays. */
  async seed(keeper: SupervisorOptions, empty: RoomReplica, time: Millis): Promise<void> {
    this.#hasFoundNodes = splitRecords(await keeper.registry.nodes(keeper.room)).nodes.length > 0
    if (this.#hasFoundNodes) return
    empty.begin(this.#ports.start(), Math.round(time))
    await storeFirstVoter(keeper, empty)
  }

  /** Call after every change. A keeper may have started in a page without the option, or before all tabs had met. */
  update(): void {
    const { clock, isKeeperWaiting, restartKeeper } = this.#ports
    const needsRestart = (): boolean => this.isDue && isKeeperWaiting() && !this.#hasFoundNodes
    if (this.#cancelRestart !== null || !needsRestart()) return
    this.#cancelRestart = clock.wake(clock.now() + RESTART_AFTER * (1 + clock.random()), () => {
      this.#cancelRestart = null
      if (needsRestart()) restartKeeper()
    })
  }

  close(): void {
    this.#cancelRestart?.()
  }
}
