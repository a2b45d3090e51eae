/**
 * Devices that open one link, with the real mesh and the server's rate limits, in virtual time. Each is a round trip
 * of 100 ms from the server and from the others. A blocked device can make no direct link.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import type { Endpoint } from '../../../shared/sim/transport.ts'
import { EncryptedDeployment } from '../encrypted/deployment.ts'
import { listApp, roomApp, useTypicalNetwork, type Device, type GroupApp } from './apps.ts'
import type { SignalMeter } from './signal-meter.ts'

/** Whether a device is blocked, by its place in the order of arrival. */
const BLOCKED = {
  none: () => false,
  one: (place: number, size: number) => place === size - 1,
  'a third': (place: number) => place % 3 === 2,
  'the first third': (place: number, size: number) => place < size / 3,
  all: () => true,
}

export const APPS = ['list', 'kept list', 'room', 'kept room'] as const

/** The most devices that take part. A keeper takes one of the room's places. */
export const fullSizeOf = (app: GroupOptions['app']): number => LIMITS.roomTabs - Number(app.startsWith('kept'))

export interface GroupOptions {
  readonly app: (typeof APPS)[number]
  readonly size: number
  readonly blocked: keyof typeof BLOCKED
  readonly items?: number
  readonly seed?: number
}

const POLL: Millis = 50
const WAIT_MAX: Millis = 120_000

export class Group {
  /** The devices that are running, in their order of arrival. */
  readonly devices: Device[] = []
  readonly meter: SignalMeter
  readonly #options: GroupOptions
  readonly #app: GroupApp
  #firstMachine = 0
  #items = 0

  private constructor(options: GroupOptions) {
    const { app, seed = 1 } = options
    this.#options = options
    this.#app = (app.endsWith('list') ? listApp : roomApp)(seed, app.startsWith('kept'))
    const { deployment } = this.#app
    // The keeper's HELLO has all names (K23). These have the length for which its table is sized.
    if (app === 'kept list' && deployment instanceof EncryptedDeployment) deployment.nameOf = (id) => id.slice(0, 20)
    this.meter = useTypicalNetwork(this.#app)
    deployment.directLinks.block((from, to) => this.#isBlocked(from) || this.#isBlocked(to))
  }

  /** Resolves once the first device has its items. */
  static async create(options: GroupOptions): Promise<Group> {
    const group = new Group(options)
    const first = await group.#app.create()
    group.devices.push(first)
    group.#firstMachine = first.tab.page.machine
    group.#items = options.items ?? 1
    for (let k = first.items; k < group.#items; k++) first.add()
    await group.until(() => first.items === group.#items)
    await group.pass(3_000)
    return group
  }

  get now(): Millis {
    return this.#app.deployment.simulation.now
  }

  /** The device that leads, or in which the keeper runs. */
  get leader(): Device {
    const { keeper } = this.#app.deployment.server
    return this.devices.find(({ tab, host }) =>
      keeper === null ? host?.main?.role.name === 'leader' : tab.socket.store.holder?.keeper === keeper,
    )!
  }

  /** How many times the server has granted the encrypted log. */
  get grants(): number {
    return this.#app.deployment.server.grants
  }

  get haveMet(): boolean {
    return this.devices.every(({ others }) => others === this.devices.length - 1)
  }

  /** True if every device that is not blocked has a direct link. */
  get haveLinked(): boolean {
    const channels = [...this.#app.deployment.directLinks.channels].filter((channel) => channel.isConnected())
    return this.#unblocked.every((page) => channels.some(({ endpoint }) => endpoint === page))
  }

  get isIdle(): boolean {
    return this.devices.every(({ host }) => host!.idle.isIdle)
  }

  /** How many of the meter's `pairs` are between two devices that are not blocked. */
  get avoidableSignals(): number {
    const tabs = new Set(this.#unblocked.map(({ tab }) => tab))
    return this.meter.pairs.filter((pair) => pair.every((tab) => tabs.has(tab))).length
  }

  /** Opens the link on more devices, evenly within this time. Resolves once all have the items. */
  async arrive(count: number, within: Millis): Promise<{ longestWait: Millis; lastArrival: Millis }> {
    const waiting = new Map<Device, Millis>()
    let [longestWait, lastArrival] = [0, 0]
    const areServed = (): boolean => {
      for (const [device, since] of waiting) {
        longestWait = Math.max(longestWait, this.now - since)
        if (device.items === this.#items) waiting.delete(device)
      }
      return waiting.size === 0
    }
    const start = this.now
    for (let k = 0; k < count; k++) {
      const at = start + (k * within) / count
      await this.until(() => areServed() || this.now >= at)
      await this.pass(Math.max(0, at - this.now))
      lastArrival = this.now
      this.devices.push(await this.#app.open())
      waiting.set(this.devices.at(-1)!, lastArrival)
    }
    await this.until(areServed)
    return { longestWait, lastArrival }
  }

  /** Resolves to the time until all devices have the edit as agreed. */
  edit(author: Device = this.devices.at(-1)!): Promise<Millis> {
    author.add()
    this.#items++
    return this.until(() => this.devices.every(({ items }) => items === this.#items))
  }

  /** In a room, every device sends one message. Resolves to the number of deliveries that a second later are missing. */
  async sendToAll(): Promise<number> {
    for (const device of this.devices) device.senders?.clear()
    for (const device of this.devices) device.send?.()
    const others = this.devices.length - 1
    const missing = (): number => this.devices.reduce((sum, { senders }) => sum + others - (senders?.size ?? others), 0)
    await this.until(() => missing() === 0, 1_000)
    return missing()
  }

  remove(device: Device, how: 'close' | 'crash' | 'freeze'): void {
    this.devices.splice(this.devices.indexOf(device), 1)
    if (how === 'freeze') device.tab.page.freeze()
    else device.tab[how]()
  }

  /** The page runs nothing for this long, as during a long task. */
  stall({ tab: { page } }: Device, duration: Millis): void {
    page.freeze()
    this.#app.deployment.simulation.after(duration, () => page.thaw())
  }

  /** The signals a second at the server while `work` runs. */
  async signalRate(work: () => Promise<unknown>): Promise<number> {
    const [before, start] = [this.meter.count, this.now]
    await work()
    return (1_000 * (this.meter.count - before)) / (this.now - start)
  }

  async pass(duration: Millis): Promise<void> {
    await this.#app.wait(duration)
  }

  /** Resolves to the time until the condition holds, or to Infinity after `limit`. */
  async until(holds: () => boolean, limit = WAIT_MAX): Promise<Millis> {
    const start = this.now
    while (!holds()) {
      if (this.now - start >= limit) return Infinity
      await this.pass(POLL)
    }
    return this.now - start
  }

  get #unblocked(): readonly Endpoint[] {
    return this.devices.map(({ tab }) => tab.page).filter((page) => !this.#isBlocked(page))
  }

  #isBlocked({ machine }: Endpoint): boolean {
    return BLOCKED[this.#options.blocked](machine - this.#firstMachine, this.#options.size)
  }
}
