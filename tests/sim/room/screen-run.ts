/**
 * One run of a party: in each round a countdown runs on the screen while phones freeze, crash or lose their network,
 * and the screen may reload. At the end the screen is lost, the phones go on without it, and it may return.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { BrowserTab } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import type { RunResult } from '../harness/run-result.ts'
import { profileOf } from '../recovery/run.ts'
import { RoomBrowsers, UNIQUE_ANSWERS } from './browsers.ts'
import { counterOf } from './counter.ts'
import { reunite } from './reunion.ts'

export const ON_TIME = 'a countdown on the screen never waits for a phone'
export const KEEPER_LEADS = 'a keeper leads, and one on a server before a screen'

/** What else is in the room, besides the screen and the phones. */
export const COMPANIONS = ['nothing', 'tab in its browser', 'screen in its browser', 'screen', 'server'] as const
const ROUNDS = 3
const SETTLE: Millis = 15_000
/**
 * The longest pause between two ticks of the countdown, which are due every 100 ms. Noticing a silent voter would take
 * longer.
 */
const PAUSE_MAX: Millis = 800
const RELOAD_WITHIN: Millis = 6_000

export async function runScreenSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<Pick<RunResult, 'seed' | 'violation' | 'steps'>> {
  const party = new Party(seed, trace)
  const { simulation } = party
  const prng = simulation.prng('party')
  const companion = COMPANIONS[seed % COMPANIONS.length]!
  const home = party.newMachine()
  const phones = Array.from({ length: 2 + prng.below(4) }, () => party.newMachine())
  await party.create(companion === 'tab in its browser' && prng.chance(0.5) ? home : phones[0]!)
  if (companion === 'tab in its browser' && home.pages.length === 0) party.open(home)
  if (companion === 'screen in its browser') party.openScreen(home)
  if (companion === 'screen') party.openScreen()
  if (prng.chance(0.5)) await party.wake(phones)
  const screen = party.openScreen(home)
  await party.play(prng.between(0, 5_000))
  const server = companion === 'server' ? party.open(party.newMachine('server')) : null
  for (let round = 0; round < ROUNDS && simulation.violation === null; round++) {
    await party.wake(phones)
    const { leader } = party
    if (server === null ? leader?.screen === undefined : leader !== server) {
      simulation.fail(KEEPER_LEADS, `${leader?.name} leads`)
    }
    party.browsers.submit(screen.page!, 'wind', 'deck')
    const together = prng.between(0, 1_000)
    for (const phone of phones.filter(() => prng.chance(0.75))) {
      simulation.after(prng.chance(0.6) ? together : prng.between(0, 1_000), () => losePhone(party, phone, prng))
    }
    await party.checkCountdown(screen, PAUSE_MAX, 3_000)
    if (prng.chance(0.6)) {
      screen.page![prng.pick(['leave', 'crash'] as const)]()
      await party.play(prng.between(50, 1_500))
      party.browsers.open(home, screen)
      await party.checkCountdown(screen, RELOAD_WITHIN, RELOAD_WITHIN + 1_000)
    }
  }
  await party.wake(phones)
  await loseScreen(party, home, prng)
  return { seed, violation: simulation.violation, steps: simulation.steps }
}

function losePhone({ browsers }: Party, phone: SimMachine, prng: Prng): void {
  const fault = prng.pick(['freeze', 'freeze', 'crash', 'leave', 'cut'] as const)
  if (fault === 'cut') {
    browsers.network.block((from, to) => (from.machine === phone.index) !== (to.machine === phone.index))
  } else for (const page of phone.pages) page[fault]()
}

async function loseScreen(party: Party, home: SimMachine, prng: Prng): Promise<void> {
  const { browsers, simulation } = party
  if (simulation.violation !== null) return
  simulation.suspend([UNIQUE_ANSWERS])
  for (const page of browsers.pages) browsers.add(page)
  await simulation.run(simulation.now + prng.between(0, 100))
  const fault = prng.pick(['crash', 'freeze', 'leave'] as const)
  for (const page of home.pages) page[fault]()
  await party.play(SETTLE)
  browsers.forceNewCluster(prng.pick(browsers.pages))
  await party.play(SETTLE)
  await reunite(browsers)
  const final = counterOf(browsers.clientOf(browsers.pages[0]!)?.replica)
  browsers.commands.checkFinal(final)
  browsers.heldAnswers.checkFinal(final)
}

/** A room whose tabs report their visibility and are all in use. */
export class Party {
  readonly simulation: Simulation
  readonly browsers: RoomBrowsers

  constructor(seed: number, trace?: Trace) {
    this.simulation = new Simulation({ seed, budget: 600_000, trace: trace ?? null })
    this.browsers = new RoomBrowsers(this.simulation, { ...profileOf(seed), sessions: SESSIONS })
    this.browsers.app = { hasTasks: true }
  }

  newMachine(kind: 'browser' | 'guest' | 'server' = 'browser'): SimMachine {
    const machine = this.browsers.newMachine(kind === 'guest')
    machine.isKeeper = kind === 'server'
    return machine
  }

  async create(machine: SimMachine): Promise<void> {
    void this.browsers.createRoom(machine)
    await this.play(2_000)
  }

  open(machine: SimMachine, tab = machine.newTab(null)): BrowserTab {
    this.browsers.open(machine, tab)
    return tab
  }

  openScreen(machine = this.newMachine()): BrowserTab {
    return this.open(machine, Object.assign(machine.newTab(null), { screen: 'keeping' as const }))
  }

  /** Brings all phones back, and gives the membership time to settle. */
  async wake(phones: readonly SimMachine[]): Promise<void> {
    this.browsers.network.heal()
    for (const phone of phones) this.open(phone, phone.tabs[0]).page?.thaw()
    await this.play()
  }

  /** Lets time pass, with a command from every page every five seconds. */
  async play(duration = SETTLE): Promise<void> {
    const { browsers, simulation } = this
    for (let left = duration; left > 0; left -= 5_000) {
      for (const page of browsers.pages) browsers.add(page)
      await simulation.run(simulation.now + Math.min(left, 5_000))
    }
  }

  /** Fails if the running countdown stands still on the screen for longer than `pauseMax`. */
  async checkCountdown(screen: BrowserTab, pauseMax: Millis, duration: Millis): Promise<void> {
    const { browsers, simulation } = this
    let last = { ticksLeft: NaN, at: simulation.now }
    for (let passed = 0; passed < duration; passed += 100) {
      await simulation.run(simulation.now + 100)
      const { ticksLeft, count } = counterOf(browsers.clientOf(screen.page!)?.replica)
      const isOver = pauseMax > PAUSE_MAX && ticksLeft === 0 && count > 0
      if (isOver) return
      if (ticksLeft !== last.ticksLeft) last = { ticksLeft, at: simulation.now }
      if (simulation.now - last.at > pauseMax) return simulation.fail(ON_TIME, `it stands at ${ticksLeft}`)
    }
  }

  get leader(): BrowserTab | undefined {
    return this.browsers.pages.find(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))?.seat
  }

  /** The names of the open tabs that vote according to the leader. */
  get voters(): readonly string[] {
    const node = this.leader?.page?.nodes.find(({ role }) => role.name === 'leader')
    const ids = node === undefined ? [] : configurationOf(node).voters.map((voter) => voter.node)
    return this.browsers.pages.filter(({ nodes }) => nodes.some(({ id }) => ids.includes(id))).map(({ name }) => name)
  }
}
