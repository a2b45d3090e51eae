/** What players do in a kept room, and what they may expect of it. */
import type { Millis } from '../../../shared/host/ports.ts'
import { GRACE } from '../../../shared/room/people-tracker.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { FIRST_DATABASE_SEED } from '../database/server-pair.ts'
import { drain } from '../encrypted/deployment.ts'
import { PRIVATE } from '../encrypted/secret.ts'
import { Violated } from '../harness/violated.ts'
import { NO_GO_ON } from './checker.ts'
import { HOUR, type KeptRoomDeployment } from './deployment.ts'
import type { RoomTab, Visit } from './tab.ts'

export const OPENS_BY_NAME = 'a room by name opens without goOn, whoever comes first'
const NO_GRACE = 'a lone visit opens without the grace period, and with only its visitor present'

/** Longer than the longest probe timeout (K41). */
const AGREED_WITHIN: Millis = 30_000
/** The sum of the timeouts of `openRoom`. */
const OPEN_WITHIN: Millis = 61_000
/** How long a player looks at `waiting.for === 'people'` before calling `goOn`. */
const GO_ON_AFTER: Millis = 8_000
const POLL_EVERY: Millis = 250

/** The first of 100,000 seeds whose room is opened by name. With a database they begin a million later. */
export const FIRST_BY_NAME_SEED = 400_001

export class Players {
  readonly deployment: KeptRoomDeployment
  readonly prng: Prng
  /** The newest released version of the app. */
  version = 1
  /** Draws `early`, and how the room is created. Null leaves these options out. */
  readonly options: Prng | null
  /** Every page has `create`, and the app never calls `goOn`. */
  readonly isByName: boolean
  #commands = 0
  #square = 0

  constructor(deployment: KeptRoomDeployment, drawsOptions = true) {
    this.deployment = deployment
    const offset = (deployment.simulation.options.seed % FIRST_DATABASE_SEED) - FIRST_BY_NAME_SEED
    this.isByName = offset >= 0 && offset < 100_000
    this.options = drawsOptions ? deployment.simulation.prng('options') : null
    this.prng = deployment.simulation.prng('players')
  }

  /** Resolves with `openRoom`, or with `early` once the room has stopped opening. */
  async open(machine: SimMachine, visit: Partial<Visit> = {}): Promise<RoomTab> {
    const tab = this.load(machine, visit)
    await this.expect('openRoom resolves', () => tab.isOpen, OPEN_WITHIN)
    return tab
  }

  /** Most pages have the option, some do not, and some are screens. */
  load(machine: SimMachine, visit: Partial<Visit> = {}): RoomTab {
    const keeper = this.prng.pick(['server', 'server', 'server', 'server', false, !machine.isGuest] as const)
    const { version } = this
    const byName = this.isByName && ({ keeper: 'server', create: true } as const)
    return this.deployment.visit(machine, {
      version,
      keeper,
      ...this.#drawOptions(machine, visit),
      ...visit,
      ...byName,
    })
  }

  /** Some devices always pass a `person`, and two of them may pass the same one. */
  #drawOptions(machine: SimMachine, { createsRoom = false }: Partial<Visit>): Partial<Visit> {
    if (this.options === null) return {}
    const person = [undefined, 'ann', 'ann', 'ben'][(this.deployment.simulation.options.seed + machine.index) % 4]
    const early = !createsRoom && this.options.chance(0.4)
    if (person !== undefined) this.deployment.cover('option person')
    return { ...(person !== undefined && { person }), ...(early && { early }) }
  }

  /** Opens the room while nobody else is connected. */
  async openAlone(machine: SimMachine, visit: Partial<Visit> = {}): Promise<RoomTab> {
    const { deployment } = this
    const { simulation, server, checker } = deployment
    const [start, isAlone] = [simulation.now, server.sockets.size === 0]
    const wakingBefore = server.wakingTime ?? 0
    const tab = await this.open(machine, visit)
    const wakingTime = (server.wakingTime ?? 0) - wakingBefore
    // Only the option tells `openRoom` that a slow server is worth waiting for.
    if (wakingTime > 0 && tab.visit.keeper !== 'server' && tab.room!.waiting !== null && !deployment.mayNeedGoOn) {
      await this.expect(
        'a visitor is served once the database has woken',
        () => tab.room!.waiting === null,
        AGREED_WITHIN,
      )
    }
    const { state, me, kept } = tab.room!
    const isDetached = deployment.detached.has(machine.index)
    if (deployment.mayNeedGoOn) return tab
    checker.checkSeen(tab)
    if (!isAlone || deployment.restored > 0) return tab
    deployment.cover(`lone visit with keeper: ${tab.visit.keeper}`)
    if (tab.visit.isHidden === true) deployment.cover('lone visit in a hidden tab')
    if (machine.isGuest) deployment.cover('lone visit without storage')
    const { wallOffset } = machine.clock
    if (wallOffset !== 0) deployment.cover(`lone visit with a clock that is ${wallOffset > 0 ? 'ahead' : 'behind'}`)
    await this.expect('a lone visit opens a kept room', () => kept, 0)
    if (isDetached) return tab
    // With `early`, `onPeople` may not have run yet.
    if (tab.visit.early === true) return tab
    await this.expect(NO_GRACE, () => simulation.now - start - wakingTime < GRACE && state.present.join() === me.id, 0)
    return tab
  }

  newId(): string {
    return `${PRIVATE}${++this.#commands}`
  }

  add(tab: RoomTab): void {
    tab.do('add', this.newId())
  }

  /** Adds, claims the contested square, or sets an alarm of seconds or hours. */
  act(tab: RoomTab): void {
    const { prng } = this
    if (tab.room === null || tab.room.waiting?.for === 'anybody') return
    if (prng.chance(0.3)) this.#square++
    const kind = prng.pick(['add', 'add', 'claim', 'claim', 'arm'])
    if (kind === 'add') this.add(tab)
    else if (kind === 'claim') tab.do('claim', [this.newId(), `square${this.#square}`])
    else tab.do('arm', [this.newId(), prng.pick([500, 4_000, HOUR, HOUR, 20 * HOUR])])
  }

  /**
   * Sends `count` commands at once. Most are moves, which conflict with those of another side. Some moves are one turn
   * early, so they are refused here, and would succeed after a move of the other side.
   */
  play(tab: RoomTab, count: number): void {
    let { turn } = tab.room!.state
    for (let k = 0; k < count; k++) {
      const kind = this.prng.pick(['move', 'move', 'early move', 'other'])
      if (kind === 'other') this.act(tab)
      else tab.do('move', [this.newId(), kind === 'move' ? turn++ : turn + 1])
    }
  }

  /** Each tab adds. Resolves as soon as the last command is agreed. */
  async agree(tabs: readonly RoomTab[]): Promise<void> {
    for (const tab of tabs) this.add(tab)
    await this.settle(NO_GO_ON, () => tabs.every(({ pending }) => pending === 0))
  }

  /** Like `expect`, but after a loss of the log, a player whose room waits for people calls `goOn`. */
  async settle(invariant: string, isDone: () => boolean, within = AGREED_WITHIN): Promise<void> {
    const { deployment } = this
    if (this.isByName && deployment.mayNeedGoOn) return this.expect(OPENS_BY_NAME, isDone, within)
    for (let calls = 0; deployment.mayNeedGoOn && calls < 4; calls++) {
      if (await this.wait(GO_ON_AFTER, isDone)) return
      const tab = deployment.tabs.find(({ room, page }) => !page.isFrozen && room?.waiting?.for === 'people')
      if (tab !== undefined) this.goOn(tab)
    }
    await this.expect(invariant, isDone, within)
  }

  goOn(tab: RoomTab): void {
    const { deployment } = this
    deployment.checker.mayFork = true
    deployment.cover('goOn')
    tab.goOn()
  }

  /** Resolves to `isDone()`. */
  async wait(duration: Millis, isDone: () => boolean = () => false): Promise<boolean> {
    const { simulation, checker } = this.deployment
    const end = simulation.now + duration
    await drain()
    do {
      const isShared = this.deployment.tabs.filter(({ page }) => !page.isFrozen).length > 1
      await simulation.run(isShared ? Math.min(end, simulation.now + POLL_EVERY) : end, isDone)
      checker.compareTabs()
    } while (simulation.violation === null && simulation.now < end && !isDone())
    const { violation } = simulation
    if (violation !== null) throw new Violated(`${violation.invariant}: ${violation.detail}`)
    return isDone()
  }

  async expect(invariant: string, isDone: () => boolean, within = AGREED_WITHIN): Promise<void> {
    if (await this.wait(within, isDone)) return
    const { simulation, server, tabs, holder } = this.deployment
    const lines = tabs.map(({ page, room, client, pending }) => {
      const { role, term, commitIndex, voters } = client?.status ?? {}
      const shown = { kept: room?.kept, waiting: room?.waiting, present: room?.state.present, pending }
      return `${page.name} ${JSON.stringify({ ...shown, cluster: client?.host.cluster, role, term, commitIndex, voters })}`
    })
    simulation.fail(invariant, [...lines, `${JSON.stringify(server.status)}, held by ${holder?.page.name}`].join('\n'))
    await this.wait(0)
  }
}
