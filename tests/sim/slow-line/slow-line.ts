/** A computer on a fast line and a phone on a throttled one, with the real mesh, in virtual time. */
import { localSignaling } from '../../../server/keeper/readable/local-signaling.ts'
import type { Clock, Millis } from '../../../shared/host/ports.ts'
import { initializeStore } from '../../../shared/keeper/encrypted/decisions.ts'
import { EncryptedStore } from '../../../shared/keeper/encrypted/store.ts'
import { serveList } from '../../../shared/keeper/list-member.ts'
import { portsOn } from '../../../shared/keeper/ports.ts'
import { WALL_ORIGIN } from '../../../shared/sim/clock.ts'
import { FAST } from '../encrypted/deployment.ts'
import { SECRET, STORE_KEY } from '../encrypted/secret.ts'
import { listApp, roomApp, useTypicalNetwork, type Device, type GroupApp } from '../group/apps.ts'
import type { SignalMeter } from '../group/signal-meter.ts'

export interface SlowLineOptions {
  readonly app: 'unkept list' | 'readable list' | 'encrypted list' | 'unkept room' | 'kept room'
  /** Without it, the devices can make no direct link. */
  readonly isDirect?: boolean
  /** In kbit/s, in each direction. */
  readonly bandwidth: number
  /** How many devices are on fast lines. */
  readonly others?: number
  readonly seed?: number
}

const BACKLOG = 300
const POLL: Millis = 100
const WAIT_MAX: Millis = 120_000

/** Each scenario resolves to the time that the slow device needs, or to Infinity after two minutes. */
export const SCENARIOS = {
  async 'sends 300 offline edits'(options: SlowLineOptions): Promise<Millis> {
    const line = await SlowLine.create(options, 20)
    const phone = await line.awayPhone()
    for (let k = 0; k < BACKLOG; k++) phone.add()
    await line.app.wait(2_000)
    line.setBandwidth(phone.tab.page.machine, options.bandwidth)
    return line.until(() => phone.items === 20 + BACKLOG)
  },
  async 'catches up on 300 edits'(options: SlowLineOptions): Promise<Millis> {
    const line = await SlowLine.create(options, 20)
    const phone = await line.awayPhone()
    await line.fill(20 + BACKLOG)
    line.setBandwidth(phone.tab.page.machine, options.bandwidth)
    return line.edit(phone, 20 + BACKLOG)
  },
  async 'first opens 300 items'(options: SlowLineOptions): Promise<Millis> {
    const line = await SlowLine.create(options, BACKLOG)
    line.setBandwidth(line.first.tab.page.machine + (options.others ?? 1), options.bandwidth)
    return line.join()
  },
  async 'serves 300 items to a fast newcomer'(options: SlowLineOptions): Promise<Millis> {
    const line = await SlowLine.create(options, BACKLOG)
    line.setBandwidth(line.first.tab.page.machine, options.bandwidth)
    return line.join()
  },
}

/** The time that a phone needs for its offline edits after an outage that its channels survive, with what they queued. */
export async function sendsAfterShortOutage(options: SlowLineOptions): Promise<Millis> {
  const line = await SlowLine.create(options, 20)
  const phone = await line.awayPhone(20_000)
  for (let k = 0; k < BACKLOG / 2; k++) phone.add()
  line.setBandwidth(phone.tab.page.machine, options.bandwidth)
  return line.until(() => phone.items === 20 + BACKLOG / 2)
}

/** The bytes that a phone sends and receives until its offline edits are agreed, for each edit. */
export async function bytesPerOfflineEdit(options: SlowLineOptions): Promise<{ up: number; down: number }> {
  const line = await SlowLine.create(options, 20)
  const phone = await line.awayPhone()
  for (let k = 0; k < BACKLOG; k++) phone.add()
  await line.app.wait(2_000)
  const traffic = { up: 0, down: 0 }
  line.app.deployment.routeOf(phone.tab.page.machine).traffic = traffic
  line.setBandwidth(phone.tab.page.machine, options.bandwidth)
  if ((await line.until(() => phone.items === 20 + BACKLOG)) === Infinity) throw new Error('the edits were not agreed')
  return { up: traffic.up / BACKLOG, down: traffic.down / BACKLOG }
}

export class SlowLine {
  readonly app: GroupApp
  /** Fails the run if a device exceeds the server's rate limits. */
  readonly meter: SignalMeter
  first!: Device
  /** The further devices on fast lines. */
  readonly others: Device[] = []

  private constructor({ app, isDirect = false, seed = 1 }: SlowLineOptions) {
    this.app = (app.endsWith('list') ? listApp : roomApp)(seed, app === 'encrypted list' || app === 'kept room')
    const { deployment } = this.app
    this.meter = useTypicalNetwork(this.app)
    deployment.directLinks.block(
      (...ends) => !isDirect || ends.some(({ machine }) => deployment.routeOf(machine).up === 0),
    )
  }

  static async create(options: SlowLineOptions, items: number): Promise<SlowLine> {
    const line = new SlowLine(options)
    line.first = await line.app.create()
    if (options.app === 'readable list') await line.#startReadableKeeper()
    for (let k = 1; k < (options.others ?? 1); k++) line.others.push(await line.app.open())
    await line.fill(items)
    await line.app.wait(3_000)
    return line
  }

  setBandwidth(machine: number, kbitPerSecond: number): void {
    const { deployment } = this.app
    const rate = Math.min(kbitPerSecond / 8, FAST)
    Object.assign(deployment.routeOf(machine), { up: rate, down: rate })
    if (rate > 0) deployment.directLinks.lines.throttle(machine, kbitPerSecond)
    deployment.directLinks.updateLinks()
  }

  /** The first device adds items until there are this many. */
  async fill(items: number): Promise<void> {
    for (let k = this.first.items; k < items; k++) this.first.add()
    if ((await this.until(() => this.first.items === items)) === Infinity) throw new Error('the items were not agreed')
  }

  /** A member that has lost its signal so long ago that the others go on without it. */
  async awayPhone(outage: Millis = 40_000): Promise<Device> {
    const phone = await this.app.open()
    await this.app.wait(8_000)
    this.first.host!.idle.recordActivity()
    await this.app.wait(2_000)
    this.setBandwidth(phone.tab.page.machine, 0)
    await this.app.wait(outage)
    return phone
  }

  /** The time until a newcomer has the backlog, and an edit of its own is agreed. */
  async join(): Promise<Millis> {
    const newcomer = await this.app.open()
    const opening = await this.until(() => newcomer.items === BACKLOG)
    return opening === Infinity ? opening : opening + (await this.edit(newcomer, BACKLOG))
  }

  edit(device: Device, itemsBefore: number): Promise<Millis> {
    device.add()
    return this.until(() => device.items === itemsBefore + 1)
  }

  async until(holds: () => boolean): Promise<Millis> {
    const { simulation } = this.app.deployment
    const start = simulation.now
    while (!holds()) {
      if (simulation.now - start >= WAIT_MAX) return Infinity
      await this.app.wait(POLL)
    }
    return simulation.now - start
  }

  async #startReadableKeeper(): Promise<void> {
    const { simulation, server } = this.app.deployment
    const prng = simulation.prng('keeper')
    const clock: Clock = {
      now: () => simulation.now,
      wall: () => WALL_ORIGIN + Math.floor(simulation.now),
      random: () => prng.between(0, 1),
      wake(at, run) {
        const event = simulation.at(at, () => {
          simulation.touch()
          run()
        })
        return () => void (event.run = null)
      },
    }
    const randomId = (): string => simulation.randomId()
    const store = new EncryptedStore(STORE_KEY, null, async () => {})
    await initializeStore(store, 'server', randomId)
    let leads = (): boolean => false
    void serveList(portsOn(store, clock, randomId)(), SECRET, {
      hasUnlimitedSignals: true,
      signalingFor: (request) =>
        localSignaling(
          ({ tab }, listener) => server.accept()!.takeSeat(tab, listener),
          request,
          clock,
          () => {},
        ),
    }).then(({ client }) => (leads = () => client.status.role === 'leader'))
    if ((await this.until(() => leads())) === Infinity) throw new Error('the keeper does not lead')
  }
}
