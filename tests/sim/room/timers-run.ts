/**
 * One run of a room with a timer and `onPeople`, on devices whose clocks are minutes apart. Leaders crash or are cut
 * off while they fire the timer, and in every second run members force new clusters. Afterwards clocks are set
 * forward, and devices are suspended.
 */
import type { Millis, NodeId } from '../../../shared/host/ports.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { ClusterClient } from '../../../shared/recovery/cluster-client.ts'
import type { Context, Person, Rules } from '../../../shared/room/rules.ts'
import { plain } from '../../../shared/room/draft.ts'
import { packCall, type RoomAnswer } from '../../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'
import { RoomClock } from '../../../shared/room/room-clock.ts'
import { replicationOf, RoomReplica } from '../../../shared/room/room-replica.ts'
import { Scheduler } from '../../../shared/room/scheduler.ts'
import { SimMachine } from '../../../shared/sim/machine.ts'
import { SimPage } from '../../../shared/sim/page.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import { createSeededNode, storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Browsers, FIRST } from '../recovery/browsers.ts'
import { observedBy } from './observed-strategy.ts'
import { profileOf } from '../recovery/run.ts'
import { randomScreens } from './random-screens.ts'

export const FIRES_ONCE = 'a timer fires at most once for a time, and not after it was cancelled'
export const NEVER_EARLY = 'no timer fires early'
export const SAME_TIME = 'all members read the same time'
export const REAL_TIME = "the room's clock follows real time when a clock is set forward or devices are suspended"

export interface TimersResult extends Pick<RunResult, 'seed' | 'violation'> {
  /** How many timers have fired in the final state. */
  readonly fired: number
  /** How many leaders crashed or were cut off while they fired. */
  readonly interrupted: number
  readonly clusters: number
}

/** `ring` leaves `endsAt` as it is, so only the room's own record keeps it from firing again. */
interface Alarm {
  endsAt: Millis | null
  /** `endsAt` in simulated time, which no device's clock affects. */
  reallyEndsAt: Millis
  /** For each time that was set, how often the timer fired. */
  rings: number[]
  people: string[]
}

interface Member {
  readonly client: ClusterClient<RoomAnswer, RoomReplica>
  readonly scheduler: Scheduler
}

const START = plain<Alarm>({ endsAt: null, reallyEndsAt: 0, rings: [], people: [] }, 'start')
const FAULTS_FOR: Millis = 60_000
const SETTLE: Millis = 120_000
const SKEW: Millis = 300_000
/** Members measure the leader's clock over a network with delays. */
const CLOCK_ERROR: Millis = 1_000
const CLOCK_FAULTS = [
  'set the leader',
  'set a follower',
  'suspend the leader',
  'suspend a follower',
  'suspend all',
] as const

const leads = ({ nodes }: SimPage): boolean => nodes.some(({ role }) => role.name === 'leader')

export async function runTimersSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<TimersResult> {
  const simulation = new Simulation({ seed, budget: 400_000, trace: trace ?? null })
  const browsers = new AlarmBrowsers(simulation, { ...profileOf(seed), sessions: SESSIONS })
  void browsers.createRoom()
  await simulation.run(2_000)
  for (let k = 0; k < 2 + (seed % 3); k++) browsers.open(browsers.newMachine())
  await simulation.run(10_000)
  browsers.injectUntil(simulation.now + FAULTS_FOR, seed % 2 === 0)
  await simulation.run(simulation.now + FAULTS_FOR)
  await settle(simulation, browsers)
  for (const fault of CLOCK_FAULTS) {
    if (simulation.violation !== null) break
    await browsers.injectClockFault(fault)
    await settle(simulation, browsers)
  }
  const fired = browsers.stateOf(browsers.pages[0]).rings.filter((count) => count > 0).length
  return {
    seed,
    violation: simulation.violation,
    fired,
    interrupted: browsers.interrupted,
    clusters: browsers.clusters,
  }
}

async function settle(simulation: Simulation, browsers: AlarmBrowsers): Promise<void> {
  const end = simulation.now + SETTLE
  do {
    browsers.heal()
    await simulation.run(simulation.now + 1_000)
  } while (simulation.violation === null && browsers.unsettled !== null && simulation.now < end)
  if (browsers.unsettled !== null) simulation.fail('the room settles', browsers.unsettled)
  const { times } = browsers
  if (Math.max(...times) - Math.min(...times) > CLOCK_ERROR) simulation.fail(SAME_TIME, times.join())
}

class AlarmBrowsers extends Browsers {
  interrupted = 0
  readonly #prng = this.simulation.prng('people')
  readonly #screens = randomScreens(this.simulation)
  readonly #members = new WeakMap<SimPage, Member>()
  /** What a browser stores of the room's clock, by machine. */
  readonly #offsets = new Map<number, Millis>()
  #faultsUntil: Millis = 0
  /** How far the room's time was ahead of simulated time before the latest clock fault. */
  #roomOffset: Millis | null = null

  override newMachine(): SimMachine {
    const clock = { rate: 1, rounding: 0, wallOffset: this.#prng.between(-SKEW, SKEW) }
    const machine = new SimMachine(this.simulation, this.machines.length, clock, false)
    this.machines.push(machine)
    return machine
  }

  async createRoom(): Promise<void> {
    const machine = this.newMachine()
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const replica = new RoomReplica(this.#replication, this.#rulesOf(page))
    replica.begin(START, page.clock.wall())
    this.simulation.answered()
    await storeFirstNode(page.options, { cluster: FIRST }, (identity) =>
      createSeededNode(page.options.disk, identity, replica),
    )
    page.crash()
    this.open(machine, tab)
  }

  injectUntil(end: Millis, mayForce: boolean): void {
    const [prng, { simulation }] = [this.#prng, this]
    this.#faultsUntil = end
    if (simulation.now >= end) return
    simulation.after(prng.between(200, 2_000), () => this.injectUntil(end, mayForce))
    const page = this.pages[prng.below(this.pages.length)]
    if (page === undefined || !this.#members.has(page)) return
    const { endsAt, rings } = this.stateOf(page)
    const kind = prng.below(100)
    if (kind < 4) for (const one of this.pages) this.#crash(one)
    else if (kind < 10) this.#cutOff(page)
    else if (kind < 15) this.#submit(page, 'cancel', null)
    else if (kind < 20 || endsAt === null || rings.at(-1) === 1) {
      this.#submit(page, 'set', Math.round(prng.between(0, 5_000)))
    }
    // The next leader inherits a running timer.
    else if (kind < 45) this.pages.filter(leads).forEach((leader) => this.#crash(leader))
    if (mayForce) for (const one of this.pages) if (prng.chance(0.3)) one.deliver(() => this.#forceNewCluster(one))
  }

  /** Call in a settled room. A timer runs meanwhile, and a command arrives right after the fault. */
  async injectClockFault(fault: (typeof CLOCK_FAULTS)[number]): Promise<void> {
    const [prng, { simulation, pages }] = [this.#prng, this]
    this.#roomOffset = this.times[0]! - simulation.now
    this.#submit(prng.pick(pages), 'set', 6_000)
    await simulation.run(simulation.now + 2_000)
    const leader = pages.find(leads) ?? pages[0]!
    const one = fault.endsWith('leader') ? leader : prng.pick(pages.filter((page) => page !== leader))
    const ms = Math.round(prng.between(5_000, 20_000))
    if (fault.startsWith('set')) {
      const machine = this.machines[one.machine]!
      machine.clock = { ...machine.clock, wallOffset: machine.clock.wallOffset + ms }
      one.clock.jump(ms)
      one.clock.skip(ms)
      // A follower's clock matters once it leads.
      if (one !== leader) this.#crash(leader)
    } else {
      const suspended = fault === 'suspend all' ? pages : [one]
      for (const page of suspended) page.freeze()
      await simulation.run(simulation.now + ms)
      for (const page of suspended) {
        page.clock.skip(ms)
        page.thaw()
      }
    }
    this.#submit(one, 'stamp', null)
    await simulation.run(simulation.now + 8_000)
    this.#submit(one, 'stamp', null)
  }

  heal(): void {
    this.network.heal()
    for (const machine of this.machines) if (machine.pages.length === 0) this.open(machine, machine.tabs[0])
  }

  stateOf(page: SimPage | undefined): Readonly<Alarm> {
    const replica = page && this.#members.get(page)?.client.replica
    return replica === undefined || replica.lastApplied === 0 ? START : (replica.agreed as Alarm)
  }

  /** What is still to happen. Null once the timer has fired, `onPeople` has everybody, and the members agree. */
  get unsettled(): string | null {
    const members = this.pages.flatMap((page) => this.#members.get(page) ?? [])
    if (
      members.length < this.machines.length ||
      members.some(({ client }) => !client.isReconciled || client.proposals.count > 0)
    ) {
      return 'a member is busy'
    }
    if (new Set(this.pages.map((page) => JSON.stringify(this.stateOf(page)))).size > 1) return 'the states differ'
    const { endsAt, rings, people } = this.stateOf(this.pages[0])
    if (endsAt !== null && rings.at(-1) !== 1) return 'the timer has not fired'
    // A screen that shows nothing is not a person.
    const ids = members
      .map(({ client }) => client.host.options)
      .flatMap(({ screen, person }) => (screen?.() === undefined ? person.id : []))
    return people.toSorted().join() === ids.toSorted().join() ? null : `onPeople last got ${people.join()}`
  }

  /** The room's time in each page. */
  get times(): readonly Millis[] {
    return this.pages
      .flatMap((page) => this.#members.get(page) ?? [])
      .map(({ client, scheduler }) => scheduler.now(client))
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    const { rings } = this.stateOf(page)
    if (rings.some((count) => count > 1)) this.simulation.fail(FIRES_ONCE, `${page.name} has ${rings.join()}`)
    this.#members.get(page)?.scheduler.changed()
  }

  override stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = this.#members.get(page)?.client.phase
      if (phase?.at === 'stopped') {
        this.simulation.fail('no page stops', `${page.name} stopped ${node}: ${JSON.stringify(phase.why)}`)
      }
    })
  }

  override died(page: SimPage): void {
    super.died(page)
    this.#members.get(page)?.scheduler.stop()
  }

  protected override load(page: SimPage): void {
    this.#screens(page)
    const clock = new RoomClock(() => page.clock.wall())
    clock.offset = this.#offsets.get(page.machine) ?? 0
    clock.onOffsetChanged = () => this.#offsets.set(page.machine, clock.offset)
    const scheduler = new Scheduler(clock)
    const { people, handleClockFrame } = scheduler
    const [replication, rules] = [this.#replication, { ...this.#rulesOf(page), clock, people }]
    const strategy = observedBy(page, roomRecoveryStrategy(replication, rules, page.name))
    page.load(
      (changed) => new ClusterClient({ ...page.options, replication, handleClockFrame }, strategy, { changed }).begin(),
      (client) => {
        this.#members.set(page, { client, scheduler })
        scheduler.start(() => client, rules)
      },
    )
  }

  #rulesOf(page: SimPage): Rules {
    const { simulation } = this
    const commands = {
      set(state: Alarm, delay: Millis, { now }: Context): void {
        // An equal time would not be a new one.
        state.endsAt = now + delay === state.endsAt ? now + delay + 1 : now + delay
        state.reallyEndsAt = simulation.now + delay
        state.rings.push(0)
      },
      stamp: (_: Alarm, __: null, { now }: Context): void => {
        const error = now - simulation.now - this.#roomOffset!
        if (Math.abs(error) > CLOCK_ERROR) simulation.fail(REAL_TIME, `${page.name} is ${error} ms ahead`)
      },
      cancel: (state: Alarm): void => void (state.endsAt = null),
      ring: (state: Alarm, _: undefined, { now }: Context): void => {
        if (state.endsAt === null) return simulation.fail(FIRES_ONCE, `${page.name} fires a cancelled timer`)
        const early = state.reallyEndsAt - simulation.now
        if (now < state.endsAt || early > CLOCK_ERROR) simulation.fail(NEVER_EARLY, `${page.name} is ${early} ms early`)
        state.rings[state.rings.length - 1]!++
        if (simulation.now < this.#faultsUntil && this.#prng.chance(0.5)) this.#interrupt(page)
      },
    }
    return {
      version: 1,
      commands,
      timers: { ring: (state: Alarm) => state.endsAt },
      onPeople: (state: Alarm, people: readonly Person[]) => void (state.people = people.map(({ id }) => id)),
      report: (message) => simulation.fail('no task fails', message),
      wall: () => page.clock.wall(),
    }
  }

  #submit(page: SimPage, name: string, argument: unknown): void {
    const bytes = packCall({ name, argument, by: page.name, version: 1 })
    page.deliver(() => void this.#members.get(page)?.client.submit(bytes))
  }

  /** The delay spans the stages of the entry: not stored, stored here, replicated, committed. */
  #interrupt(leader: SimPage): void {
    this.interrupted++
    const isCrash = this.#prng.chance(0.7)
    this.simulation.after(this.#prng.next() ** 2 * 100, () => (isCrash ? this.#crash(leader) : this.#cutOff(leader)))
  }

  #crash(page: SimPage): void {
    page.crash()
    this.simulation.after(this.#prng.between(100, 7_000), () => this.open(this.machines[page.machine]!, page.seat))
  }

  #cutOff({ machine }: SimPage): void {
    const barrier = (from: { machine: number }, to: { machine: number }): boolean =>
      (from.machine === machine) !== (to.machine === machine)
    this.network.block(barrier)
    this.simulation.after(this.#prng.between(500, 12_000), () => this.network.free(barrier))
  }

  #forceNewCluster(page: SimPage): void {
    const client = this.#members.get(page)?.client
    if (client?.canForceNewCluster === true) void client.forceNewCluster()
  }

  get #replication(): ReturnType<typeof replicationOf> {
    const { checksumEvery, sessions } = this.profile
    return replicationOf(1, { checksumEvery, sessions }, 2)
  }
}
