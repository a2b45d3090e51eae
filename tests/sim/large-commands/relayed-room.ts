/**
 * An unkept room on the real mesh, in virtual time, whose members may reach each other only through a relay. All lines
 * are fast, and the server's rate limits apply.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Endpoint } from '../../../shared/sim/transport.ts'
import { FAST } from '../encrypted/deployment.ts'
import { roomApp, useTypicalNetwork, type Device, type GroupApp } from '../group/apps.ts'

/** How the first two members reach each other. With `server`, no member has a direct link. */
export type Path = 'server' | 'relay peer' | 'direct'

export interface RelayedRoomOptions {
  readonly size?: number
  readonly path?: Path
  readonly roundTrip?: Millis
  readonly seed?: number
}

export interface Cost {
  /** Until every member has applied every command. Infinity if that takes more than `WAIT_MAX`. */
  readonly time: Millis
  /** The most bytes that one member has received from the server, with their framing. */
  readonly serverBytes: number
  /** The most bytes of messages that one member has sent, on any path. It includes those that still wait in a queue. */
  readonly sentBytes: number
}

const POLL: Millis = 50
const WAIT_MAX: Millis = 300_000

export class RelayedRoom {
  /** The members whose pages are open, in their order of arrival. */
  readonly members: Device[] = []
  readonly #app: GroupApp
  #path: Path
  #commandCount = 0

  private constructor({ path = 'server', roundTrip = 100, seed = 1 }: RelayedRoomOptions) {
    this.#app = roomApp(seed, false)
    this.#path = path
    useTypicalNetwork(this.#app)
    const { deployment } = this.#app
    deployment.roundTrip = roundTrip
    Object.assign(deployment.profile.network, { delayMin: roundTrip / 2, delayMax: roundTrip / 2 })
    deployment.directLinks.block((from, to) => this.#isBlocked(from, to))
  }

  /** Resolves once the members have met and have their votes. */
  static async create(options: RelayedRoomOptions = {}): Promise<RelayedRoom> {
    const room = new RelayedRoom(options)
    room.members.push(await room.#app.create())
    while (room.members.length < (options.size ?? 2)) room.members.push(await room.#app.open())
    await room.wait(8_000)
    return room
  }

  get leader(): Device {
    return this.members.find(({ host }) => host?.main?.role.name === 'leader')!
  }

  get follower(): Device {
    return this.members.find((member) => member !== this.leader)!
  }

  /** Runs a command with a small argument that changes this many bytes. */
  change(author: Device, bytes: number): void {
    this.#commandCount++
    author.change!(bytes)
  }

  /** Runs commands that store their argument, of this many bytes. Each puts twice as many into the log. */
  upload(author: Device, count: number, bytes: number): void {
    for (let k = 0; k < count; k++) author.change!(`${++this.#commandCount}`.padEnd(bytes, '.'))
  }

  /** The direct links that the new path lacks fall `silent`, or are `closed` at once. */
  setPath(path: Path, links: 'silent' | 'closed' = 'silent'): void {
    const { directLinks } = this.#app.deployment
    this.#path = path
    directLinks.updateLinks()
    if (links === 'closed') for (const channel of directLinks.channels) channel.closeIfCut()
  }

  /** The member's line passes nothing for this long. With `reset`, its socket loses what is in flight. */
  async outage(member: Device, duration: Millis, kind: 'stall' | 'reset'): Promise<void> {
    const { deployment } = this.#app
    const setRate = (rate: number): void => {
      Object.assign(deployment.routeOf(member.tab.page.machine), { up: rate, down: rate })
      deployment.directLinks.updateLinks()
    }
    setRate(0)
    if (kind === 'reset') member.tab.socket.reset()
    await this.wait(duration)
    setRate(FAST)
  }

  close(member: Device): void {
    this.members.splice(this.members.indexOf(member), 1)
    member.tab.close()
  }

  /** Opens the room again in the browser of a closed page. */
  async reopen({ tab }: Device): Promise<void> {
    this.members.push(await this.#app.open(this.#app.deployment.machines[tab.page.machine]))
  }

  async wait(duration: Millis): Promise<void> {
    await this.#app.wait(duration)
  }

  /** Runs `act`, and waits until every member has applied every command. */
  async measure(act: () => void | Promise<void>): Promise<Cost> {
    const { deployment } = this.#app
    const counters = deployment.machines.map(({ index }) => (deployment.routeOf(index).traffic = { up: 0, down: 0 }))
    const sentBy = ({ host }: Device): number => host?.frames.bytes.sent ?? 0
    const sentBefore = new Map(this.members.map((member) => [member, sentBy(member)]))
    const start = deployment.simulation.now
    const elapsed = (): Millis => deployment.simulation.now - start
    const isAgreed = (): boolean => this.members.every(({ items }) => items === this.#commandCount)
    await act()
    while (!isAgreed() && elapsed() < WAIT_MAX) await this.wait(POLL)
    return {
      time: isAgreed() ? elapsed() : Infinity,
      serverBytes: Math.max(...counters.map(({ down }) => down)),
      sentBytes: Math.max(...this.members.map((member) => sentBy(member) - (sentBefore.get(member) ?? 0))),
    }
  }

  #isBlocked(from: Endpoint, to: Endpoint): boolean {
    const machines = [from.machine, to.machine]
    const isOffline = machines.some((machine) => this.#app.deployment.routeOf(machine).up === 0)
    if (this.#path === 'server' || isOffline) return true
    return this.#path === 'relay peer' && machines.every((machine) => machine < 2)
  }
}
