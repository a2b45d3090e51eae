/** Scripted visits to a kept room with any app. A scenario asserts for itself, so the game's checker sees no page. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { Loss } from '../../../shared/room/fork.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { drain } from '../encrypted/deployment.ts'
import type { ServerDisk } from '../encrypted/server.ts'
import { HOUR, KeptRoomDeployment } from './deployment.ts'
import { RoomPage } from './room-page.ts'

interface App<State> {
  readonly start: State
  readonly commands: Readonly<Record<string, (state: State, argument: never) => unknown>>
}

interface PageOptions {
  readonly keeper?: 'server' | boolean
  readonly createsRoom?: boolean
  readonly early?: boolean
  readonly create?: boolean
  readonly start?: object
  readonly version?: number
  readonly upgrade?: (state: never) => void
  readonly person?: string
  readonly onRefused?: unknown
  readonly onChangedAnswer?: ((change: object) => void) | undefined
}

const ANSWERED_WITHIN: Millis = 30_000
/** Longer than the timeouts of `openRoom` together. */
const OPEN_WITHIN: Millis = 70_000

export class Scenario<State extends object> {
  readonly app: App<State>
  readonly deployment: KeptRoomDeployment
  readonly server: KeptRoomDeployment['server']
  /** What `onLostChanges` got in any page. */
  readonly losses: Loss[] = []
  /** The arguments of the commands that `onChangedAnswer` named in any page. */
  readonly changedAnswers: unknown[] = []
  /** What `onRefused` got in any page. */
  readonly refusals: unknown[] = []

  constructor(app: App<State>, seed = 1, trace: Trace | null = null) {
    this.app = app
    this.deployment = new KeptRoomDeployment(seed, trace)
    this.server = this.deployment.server
  }

  /** A browser whose clock is right. */
  newBrowser({ isGuest = false } = {}): SimMachine {
    const machine = this.deployment.newMachine(isGuest)
    machine.clock = { ...machine.clock, wallOffset: 0 }
    return machine
  }

  load(machine: SimMachine, options: PageOptions = {}): ScenarioTab<State> {
    return new ScenarioTab(this, this.deployment.newPage(machine), options)
  }

  /** Resolves with `openRoom`. */
  async open(machine: SimMachine, options: PageOptions = {}): Promise<ScenarioTab<State>> {
    const tab = this.load(machine, options)
    if (!(await this.wait(OPEN_WITHIN, () => tab.room !== null))) throw new Error('openRoom did not resolve')
    return tab
  }

  /** Opens the room, acts, stays for a second, and closes the page. Then an hour passes. */
  async visit<T>(
    machine: SimMachine,
    act: (tab: ScenarioTab<State>) => T | Promise<T>,
    options: PageOptions = {},
  ): Promise<T> {
    const tab = await this.open(machine, options)
    const result = await act(tab)
    await this.wait(1_000)
    tab.close()
    await this.wait(HOUR)
    return result
  }

  async restore(backup: ServerDisk): Promise<void> {
    this.server.kill()
    this.deployment.restored++
    this.server.disk = backup
    this.server.start()
    await this.wait(1_000)
  }

  /** Call while no page is open. */
  async removeLog(how: 'delete' | 'expiry'): Promise<void> {
    if (how === 'expiry') this.server.disk = { decision: null, records: [] }
    else this.server.disk = { decision: { ...this.server.disk.decision!, on: false }, records: [] }
    await this.wait(1_000)
  }

  /** Resolves to `isDone()`. */
  async wait(duration: Millis, isDone: () => boolean = () => false): Promise<boolean> {
    const { simulation } = this.deployment
    await drain()
    await simulation.run(simulation.now + duration, isDone)
    const { violation } = simulation
    if (violation !== null) throw new Error(`${violation.invariant}: ${violation.detail}`)
    return isDone()
  }
}

export class ScenarioTab<State extends object> extends RoomPage<State> {
  /** Every reason that `room.waiting` has given. */
  readonly waitedFor = new Set<string>()
  /** Every code that `room.whyNotKept` has given. */
  readonly reasonsNotKept = new Set<string>()
  /** What the room showed at the moment at which `openRoom` resolved. */
  opened: { readonly kept: boolean; readonly state: State } | null = null
  readonly #scenario: Scenario<State>

  constructor(
    scenario: Scenario<State>,
    page: SimPage,
    { keeper = 'server', createsRoom = false, ...more }: PageOptions,
  ) {
    super(scenario.deployment, page)
    this.#scenario = scenario
    const options: UntypedRoomOptions = {
      ...(scenario.app as unknown as UntypedRoomOptions),
      onRefused: (refusal) => page.isAlive && scenario.refusals.push(this.room === null ? 'before openRoom' : refusal),
      onChangedAnswer: ({ argument }) => page.isAlive && scenario.changedAnswers.push(argument),
      ...(more as unknown as Partial<UntypedRoomOptions>),
      keeper,
      onLostChanges: (loss) => page.isAlive && scenario.losses.push(loss),
    }
    this.open(options, createsRoom, (room) => {
      this.opened = { kept: room.kept, state: this.state }
      room.subscribe(({ kept, waiting, whyNotKept }) => {
        if (!page.isAlive) return
        scenario.deployment.simulation.trace(page.name, `shows ${JSON.stringify({ kept, waiting })}`)
        if (waiting !== null) this.waitedFor.add(waiting.for)
        if (whyNotKept !== null) this.reasonsNotKept.add(whyNotKept)
      })
    })
  }

  get state(): State {
    return this.room!.state as State
  }

  get status(): { readonly kept: boolean; readonly waiting: string | null } {
    return { kept: this.room!.kept, waiting: this.room!.waiting?.for ?? null }
  }

  /** Settles like the command, and rejects if that gets no answer. */
  async do(name: string, argument?: unknown): Promise<unknown> {
    const outcomes: PromiseSettledResult<unknown>[] = []
    this.page.deliver(
      () => void Promise.allSettled([this.room!.do[name]!(argument)]).then((all) => outcomes.push(...all)),
    )
    await this.#scenario.wait(ANSWERED_WITHIN, () => outcomes.length > 0)
    const [outcome] = outcomes
    if (outcome === undefined) throw new Error(`${name} got no answer, with ${JSON.stringify(this.status)}`)
    if (outcome.status === 'rejected') throw outcome.reason
    return outcome.value
  }
}
