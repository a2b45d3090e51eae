/** An in-memory test environment for rooms: browsers and their tabs, all running the same app. */
import { expect } from 'vitest'
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import { createSeededNode, storeFirstNode } from '../../shared/supervisor/create-node.ts'
import { REPLICA } from '../../shared/limits.ts'
import { plain } from '../../shared/room/draft.ts'
import type { Loss } from '../../shared/room/fork.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import type { Rules } from '../../shared/room/room-replica.ts'
import { packCall } from '../../shared/room/payload.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../shared/room/recovery-strategy.ts'
import { RoomClock } from '../../shared/room/room-clock.ts'
import { Scheduler } from '../../shared/room/scheduler.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'

export type RoomTab = ClusterClient<RoomAnswer, RoomReplica>

/** All browsers share one clock and one network. */
export class Rooms {
  readonly first: Machine
  /** What the tabs have reported as lost. */
  readonly losses: Loss[] = []
  #historyLength: number | undefined
  readonly #rules: Omit<Rules, 'wall' | 'version'>
  readonly #schedulers = new Map<RoomTab, Scheduler>()
  #ids = 0

  private constructor(rules: Omit<Rules, 'wall' | 'version'>) {
    this.#rules = rules
    this.first = new Machine(0)
  }

  static async begin(
    start: object,
    rules: Omit<Rules, 'wall' | 'version'>,
    { cluster = '0'.repeat(32), historyLength }: { readonly cluster?: string; readonly historyLength?: number } = {},
  ): Promise<Rooms> {
    const rooms = new Rooms(rules)
    rooms.#historyLength = historyLength
    const machine = new RoomReplica(replicationOf(1, REPLICA), rooms.rules(1))
    machine.begin(plain(start, 'start'), 0)
    const options = { ...rooms.first.options('founding'), room: ROOM }
    const created = await storeFirstNode(options, { cluster }, (identity) =>
      createSeededNode(options.disk, identity, machine),
    )
    expect(created?.ok).toBe(true)
    return rooms
  }

  rules(version: number, skew = 0): Rules {
    return { ...this.#rules, version, wall: () => this.first.clock.wall() + skew }
  }

  /** Opens a tab. `skew` is how many ms its wall clock is ahead. A guest has no storage. `me` is its presence. */
  async tab(
    browser: Machine,
    name: string,
    { version = 1, skew = 0, isGuest = false, me = {} } = {},
  ): Promise<RoomTab> {
    const { clock, net } = this.first
    const replication = replicationOf(version, { ...REPLICA, historyLength: this.#historyLength })
    const ports = { ...browser.options(name), ...(isGuest && { locks: null }) }
    const options = {
      ...ports,
      replication,
      clock,
      transport: net.open(name),
      randomId: () => `${name}-${++this.#ids}`,
    }
    const roomClock = new RoomClock(() => clock.wall() + skew)
    const scheduler = new Scheduler(roomClock)
    const { people, handleClockFrame, changed } = scheduler
    const rules = { ...this.rules(version, skew), clock: roomClock, people }
    const strategy = roomRecoveryStrategy(
      replication,
      rules,
      name,
      (loss) => loss.commands + loss.tasks > 0 && this.losses.push(loss),
    )
    const opening = new ClusterClient({ ...options, handleClockFrame, presence: () => JSON.stringify(me) }, strategy, {
      changed,
    }).begin()
    await this.pass(50)
    const tab = await opening
    this.#schedulers.set(tab, scheduler)
    scheduler.start(() => tab, rules)
    return tab
  }

  /** The room's time in this tab. */
  now(tab: RoomTab): number {
    return this.#schedulers.get(tab)!.now(tab)
  }

  close(tab: RoomTab): void {
    this.#schedulers.get(tab)!.stop()
    tab.leave()
  }

  pass(ms: number): Promise<void> {
    return this.first.clock.pass(ms)
  }

  async until(condition: () => boolean): Promise<void> {
    for (let polls = 0; polls < 2_000 && !condition(); polls++) await this.pass(50)
    expect(condition()).toBe(true)
  }

  submit(tab: RoomTab, name: string, argument: unknown = null, version = 1): Promise<RoomAnswer> {
    return tab.submit(packCall({ name, argument, by: 'somebody', version }))
  }

  async submitAndWait(tab: RoomTab, name: string, argument: unknown = null, version = 1): Promise<RoomAnswer> {
    let answer: RoomAnswer | null = null
    void this.submit(tab, name, argument, version).then((given) => (answer = given))
    await this.until(() => answer !== null)
    return answer!
  }
}
