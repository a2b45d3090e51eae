/** Simulated browsers whose pages run different versions of a counter app, in a room without a keeper (O4). */
import type { KnownPeople } from '../../../library/room/known-people.ts'
import { RoomViewBuilder, type RoomView } from '../../../library/room/view.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import type { Rules } from '../../../shared/room/command-runner.ts'
import { plain } from '../../../shared/room/draft.ts'
import { packCall, type RoomAnswer } from '../../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../../shared/room/room-replica.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { SimPage, type BrowserTab } from '../../../shared/sim/page.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import { createSeededNode, storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import { Browsers, FIRST } from '../recovery/browsers.ts'
import { profileOf } from '../recovery/run.ts'
import { observedBy } from './observed-strategy.ts'
import { ClusterClient, roomRecoveryStrategy } from './upgrade-library.ts'

const CURRENT_LIBRARY = { ClusterClient, roomRecoveryStrategy }
export type Library = typeof CURRENT_LIBRARY

/** What a tab loads, and how. */
export interface PageSetup {
  readonly version: number
  readonly failsUpgrade?: boolean
  /** The page's timers are late. */
  readonly isSlow?: boolean
  readonly isHidden?: boolean
  readonly library?: Library
}

/** A submitted command. `answer` is set when it arrives. */
export interface Call {
  readonly page: SimPage
  readonly submittedAt: Millis
  answer?: RoomAnswer
}

interface Member {
  readonly client: ClusterClient<RoomAnswer, RoomReplica>
  readonly view: RoomViewBuilder
}

const BUDGET = 400_000
const UPGRADE_ERROR = 'The state cannot be converted.'
const START = plain({ count: 0 }, 'start')
const COMMANDS = { add: (state: { count: number }) => ++state.count }
/** A slow page's timers fire only at multiples of this. */
const SLOW_FRAME: Millis = 200

export class UpgradeBrowsers extends Browsers {
  /** The page that led in each term, in order. */
  readonly leaders: SimPage[] = []
  readonly #leaderTerms = new Set<number>()
  readonly #nextSetups = new WeakMap<BrowserTab, PageSetup>()
  readonly #setups = new WeakMap<SimPage, PageSetup>()
  readonly #members = new WeakMap<SimPage, Member>()
  readonly #counts = new Set<unknown>()

  constructor(seed: number) {
    const profile = { ...profileOf(seed), restAfter: Infinity, reportsVisibility: true }
    super(new Simulation({ seed, budget: BUDGET, trace: null }), profile)
  }

  async createRoom(setup: PageSetup): Promise<SimPage> {
    const machine = this.newMachine()
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const replica = new RoomReplica(this.#replication(setup), rulesOf(page, setup))
    replica.begin(START, Math.round(page.clock.wall()))
    this.simulation.answered()
    void storeFirstNode(page.options, { cluster: FIRST }, (identity) =>
      createSeededNode(page.options.disk, identity, replica),
    ).then(() => page.crash())
    await this.pass(1_000)
    const opened = this.openWith(setup, machine, tab)
    await this.pass(1_000)
    return opened
  }

  openWith(setup: PageSetup, machine: SimMachine = this.newMachine(), tab = machine.newTab(null)): SimPage {
    this.#nextSetups.set(tab, setup)
    tab.isHidden = setup.isHidden === true
    this.open(machine, tab)
    return tab.page!
  }

  openBeside(page: SimPage, setup: PageSetup): SimPage {
    return this.openWith(setup, this.machines[page.machine])
  }

  reloadWith(page: SimPage, setup: PageSetup): SimPage {
    page.leave()
    return this.openWith(setup, this.machines[page.machine], page.seat)
  }

  pass(ms: Millis): Promise<unknown> {
    return this.simulation.run(this.simulation.now + ms)
  }

  /** Submits a command once the page has loaded, and again if a leader whose `upgrade` fails refuses it (O4b). */
  add(page: SimPage): Call {
    const call: Call = { page, submittedAt: this.simulation.now }
    const submitLater = (): void => void this.simulation.after(100, () => page.deliver(submit))
    const submit = (): void => {
      const client = this.#members.get(page)?.client
      if (client === undefined) return submitLater()
      const { version } = this.setupOf(page)
      void client.submit(packCall({ name: 'add', argument: null, by: page.name, version })).then((answer) => {
        if (answer[0] === 1 && answer[1].includes(UPGRADE_ERROR)) return submitLater()
        call.answer = answer
        if (this.#counts.has(answer[1])) this.simulation.fail('no two answers are the same number', page.name)
        this.#counts.add(answer[1])
      })
    }
    page.deliver(submit)
    return call
  }

  setupOf(page: SimPage): PageSetup {
    return this.#setups.get(page)!
  }

  /** The `waiting` of a page that has finished opening the room. */
  waitingOf(page: SimPage): RoomView['waiting'] | undefined {
    return this.#members.get(page)?.view.view('current').waiting
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    for (const { role, currentTerm } of nodes) {
      if (role.name !== 'leader' || this.#leaderTerms.has(currentTerm)) continue
      this.#leaderTerms.add(currentTerm)
      this.leaders.push(page)
    }
    // The view starts its timers when it is read.
    if (this.setupOf(page).version > 1) this.waitingOf(page)
  }

  protected override load(page: SimPage): void {
    const setup = this.#nextSetups.get(page.seat)!
    this.#setups.set(page, setup)
    const library = setup.library ?? CURRENT_LIBRARY
    const { clock, name: me } = page
    if (setup.isSlow === true) clock.throttle(SLOW_FRAME)
    const replication = this.#replication(setup)
    const strategy = observedBy(page, library.roomRecoveryStrategy(replication, rulesOf(page, setup), me))
    const names = { update: () => {}, of: () => undefined } as unknown as KnownPeople
    const shared = { clock, names, start: START, me, shown: { all: {}, text: '{}' }, isOnline: () => true }
    page.load(
      (changed) => new library.ClusterClient({ ...page.options, replication }, strategy, { changed }).begin(),
      (client) => this.#members.set(page, { client, view: new RoomViewBuilder({ ...shared, client }, () => {}) }),
    )
  }

  #replication({ version }: PageSetup): ReturnType<typeof replicationOf> {
    const { checksumEvery, sessions } = this.profile
    return replicationOf(version, { checksumEvery, sessions })
  }
}

function rulesOf(page: SimPage, { version, failsUpgrade = false }: PageSetup): Rules {
  const upgrade = (): void => {
    if (failsUpgrade) throw new Error(UPGRADE_ERROR)
  }
  return { version, commands: COMMANDS, upgrade, wall: () => page.clock.wall() }
}
