/**
 * One run of a room that splits in two and meets again, several times. Each side plays or stays idle. Both states are
 * known just before the sides meet, so the result can be checked exactly (O5, O7, O19, O20).
 */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import type { RunResult } from '../harness/run-result.ts'
import { profileOf } from '../recovery/run.ts'
import { RoomBrowsers, UNIQUE_ANSWERS } from './browsers.ts'
import { counterOf, type Counter, type Move } from './counter.ts'
import { reunite } from './reunion.ts'

export const STATE_STAYS = 'the state of a side stays if no agreed command has changed that of the other side'
export const IN_ORDER = 'the commands of a side keep their order'
export const WITHIN_HISTORY = 'a side loses no command unless it has more than the history holds'
export const LOSS_REPORTED = 'lost commands and discarded timer runs are reported'

export interface SplitResult extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  /** How many commands were reported as lost. */
  readonly lost: number
}

interface Side {
  /** The first one has storage. */
  readonly machines: readonly SimMachine[]
  /** How many commands the side has submitted. */
  submitted: number
  hasForced?: boolean
}

const ROUNDS = 3
const HISTORY_LENGTH = 30
const FAILING_COMMANDS = 15
const TIMEOUT: Millis = 90_000

export async function runSplitSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<SplitResult> {
  const simulation = new Simulation({ seed, budget: 600_000, trace: trace ?? null })
  simulation.suspend([UNIQUE_ANSWERS])
  const browsers = new RoomBrowsers(simulation, { ...profileOf(seed), sessions: SESSIONS })
  const prng = simulation.prng('people')
  browsers.app = { hasTasks: prng.chance(0.5), historyLength: HISTORY_LENGTH }
  void browsers.createRoom(browsers.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) {
    browsers.open(browsers.newMachine(browsers.machines.length > 1 && prng.chance(0.3)))
  }
  for (const machine of browsers.machines.slice(0, 2)) if (prng.chance(0.6)) browsers.open(machine)
  for (let round = 0; round < ROUNDS && simulation.violation === null; round++) await new Split(browsers, prng).run()
  if (simulation.violation === null) await new Split(browsers, prng).crashLeader()
  return { seed, violation: simulation.violation, steps: simulation.steps, lost: browsers.reported.commands }
}

class Split {
  readonly #browsers: RoomBrowsers
  readonly #simulation: Simulation
  readonly #prng: Prng
  readonly #sides: readonly Side[]

  constructor(browsers: RoomBrowsers, prng: Prng) {
    this.#browsers = browsers
    this.#simulation = browsers.simulation
    this.#prng = prng
    const sideOf = browsers.machines.map(({ index }) => (index < 2 ? index : prng.below(2)))
    this.#sides = [0, 1].map((side) => ({
      machines: browsers.machines.filter(({ index }) => sideOf[index] === side),
      submitted: 0,
    }))
  }

  async run(): Promise<void> {
    const [browsers, prng, sides] = [this.#browsers, this.#prng, this.#sides]
    await this.#pass(6_000)
    // A timer that is running now goes on ticking on both sides.
    if (prng.chance(0.5)) browsers.submit(browsers.pages[0]!, 'wind', 'shared')
    await this.#pass(100)
    await this.#until(() => this.#isQuiet(browsers.pages))
    const shared = this.#stateOf(sides[0]!)
    const cluster = this.#clusterOf(sides[0]!)
    await this.#partition()
    for (const side of sides) side.hasForced = this.#clusterOf(side) !== cluster
    // Only one side deals, so the other may still be at format 1 when they meet.
    const [dealer, idle] = [prng.pick(sides), prng.chance(0.4) ? prng.pick(sides) : null]
    for (const side of sides) {
      const count = side === idle ? 0 : prng.pick([0, 4, 12, 12, 20, 20, 2 * HISTORY_LENGTH])
      await this.#play(side, count, side === dealer ? ['deal', 'draw', 'wind'] : ['draw', 'wind'])
    }
    if (idle !== null) await this.#submitFailing(idle)
    const [before, reported] = [sides.map((side) => this.#stateOf(side)), browsers.reported]
    if (prng.chance(0.4)) {
      this.#simulation.after(prng.between(1_000, 3_500), () => browsers.reload(prng.pick(browsers.pages)))
    }
    browsers.network.heal()
    await this.#pass(4_000)
    await reunite(browsers)
    const [commands, tasks] = [browsers.reported.commands - reported.commands, browsers.reported.tasks - reported.tasks]
    for (const k of [0, 1]) this.#check(k, shared, before, { commands, tasks })
  }

  /** The leader crashes with a command that only it has, and returns after the others have gone on without it. */
  async crashLeader(): Promise<void> {
    const browsers = this.#browsers
    await this.#pass(6_000)
    browsers.submit(browsers.pages[0]!, 'wind', 'shared')
    await this.#pass(500)
    const leader = browsers.pages.find(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
    const home = browsers.machines.find(({ pages }) => pages.some((page) => page === leader))
    if (leader === undefined || home === undefined) return
    const others = { machines: browsers.machines.filter((machine) => machine !== home), submitted: 0 }
    browsers.network.block((from, to) => (from.machine === home.index) !== (to.machine === home.index))
    browsers.submit(leader, 'wind', 'shared')
    await this.#pass(200)
    const agreed = counterOf(browsers.clientOf(leader)?.replica)
    for (const page of home.pages) page.crash()
    await this.#pass(5_000)
    await this.#goOn([others])
    await this.#play(others, 0, [])
    const before = this.#stateOf(others)
    await reunite(browsers)
    // A leader that was the only voter has agreed on its command.
    if (keepsRolls(agreed, before) && !keepsRolls(before, this.#stateOf(others))) {
      this.#simulation.fail(STATE_STAYS, 'a command that was never agreed replaced the state')
    }
  }

  async #partition(): Promise<void> {
    const browsers = this.#browsers
    const isLeft = (machine: number): boolean => this.#sides[0]!.machines.some(({ index }) => index === machine)
    this.#simulation.trace(
      'network',
      `splits: ${this.#sides.map(({ machines }) => machines.map(({ index }) => index + 1).join()).join(' | ')}`,
    )
    browsers.network.block((from, to) => isLeft(from.machine) !== isLeft(to.machine))
    await this.#pass(5_000)
    await this.#goOn(this.#sides)
  }

  /** Waits until each side has a leader, and forces new clusters where that is needed. */
  async #goOn(sides: readonly Side[]): Promise<void> {
    const browsers = this.#browsers
    await this.#until(() => {
      for (const side of sides) browsers.forceNewCluster(pagesOf(side)[0]!)
      // An idle leader that is cut off keeps its role for a while.
      return sides.every(
        (side) => this.#isQuiet(pagesOf(side)) && browsers.clientOf(pagesOf(side)[0]!)?.status.majority,
      )
    })
  }

  /** The side has a deck of its own, so its commands succeed again if they run in their order. */
  async #play(side: Side, count: number, moves: readonly Move[]): Promise<void> {
    const deck = `deck${Math.round(this.#simulation.now)}`
    for (; side.submitted < count; side.submitted++) {
      this.#browsers.submitAny(this.#prng.pick(pagesOf(side)), this.#prng, deck, moves)
      await this.#pass(this.#prng.between(20, 200))
    }
    await this.#until(() => this.#isQuiet(pagesOf(side)) && this.#stateOf(side).nextTick === null)
  }

  /** Submits commands that throw. They would outweigh a short game of the other side if they counted (O19c). */
  async #submitFailing(side: Side): Promise<void> {
    for (; side.submitted < FAILING_COMMANDS; side.submitted++) {
      this.#browsers.submit(pagesOf(side)[0]!, 'draw', 'no deck')
    }
    await this.#pass(100)
    await this.#until(() => this.#isQuiet(pagesOf(side)))
  }

  #check(k: number, shared: Counter, states: readonly Counter[], reported: RoomBrowsers['reported']): void {
    const before = states[k]!
    // Judged by the state and not by the submitted commands, which is how the code under test might count.
    const isOtherIdle = states[1 - k]!.order.length === shared.order.length
    const [side, other] = [this.#sides[k]!, this.#sides[1 - k]!]
    const after = this.#stateOf(side)
    const fail = (invariant: string, detail: unknown): void =>
      this.#simulation.fail(invariant, `side ${k + 1}: ${JSON.stringify(detail)}`)
    const hasRolls = keepsRolls(before, after)
    const own = before.order.slice(shared.order.length)
    const [kept, lost] = [after.order.filter((id) => own.includes(id)), own.filter((id) => !after.order.includes(id))]
    if (own.length > 0 && isOtherIdle && (!hasRolls || lost.length > 0)) {
      fail(STATE_STAYS, { hasRolls, lost })
    }
    // The other side may have led at first, and logged a run or two before it forced its cluster.
    const hasStayedActive = !side.hasForced && other.hasForced && before.rolls.length > shared.rolls.length + 2
    if (hasStayedActive && isOtherIdle && !hasRolls) {
      fail(STATE_STAYS, 'a forced cluster replaced the original one')
    }
    // A member with a longer log may bring in older commands after the others.
    const fitsHistory = side.submitted < HISTORY_LENGTH
    if (fitsHistory && kept.join() !== own.filter((id) => kept.includes(id)).join()) fail(IN_ORDER, { own, kept })
    if (fitsHistory && (lost.length > 0 || (other.submitted < HISTORY_LENGTH && reported.commands > 0))) {
      fail(WITHIN_HISTORY, { lost, reported })
    }
    // A `draw` may run again and throw, but `add` never does.
    if (lost.filter((id) => id in before.runs).length > reported.commands) fail(LOSS_REPORTED, { lost, reported })
    if (before.lastTaskRoll !== null && !after.rolls.includes(before.lastTaskRoll) && reported.tasks === 0) {
      fail(LOSS_REPORTED, reported)
    }
  }

  /** True if the pages are in one cluster with a leader, and have applied the same commands. */
  #isQuiet(pages: readonly SimPage[]): boolean {
    const clients = pages.map((page) => this.#browsers.clientOf(page))
    const places = new Set(
      clients.map((client) => `${client?.host.cluster} ${client?.replica.history.records.at(-1)?.id}`),
    )
    return (
      places.size === 1 &&
      clients.every((one) => one?.isReconciled && one.proposals.count === 0 && hasKnownLeader(one.host.main))
    )
  }

  #clusterOf(side: Side): string | null | undefined {
    return this.#browsers.clientOf(pagesOf(side)[0]!)?.host.cluster
  }

  #stateOf(side: Side): Counter {
    return counterOf(this.#browsers.clientOf(pagesOf(side)[0]!)?.replica)
  }

  async #until(condition: () => boolean): Promise<void> {
    const end = this.#simulation.now + TIMEOUT
    while (this.#simulation.violation === null && !condition()) {
      if (this.#simulation.now > end) return this.#simulation.fail('each side settles', String(condition))
      await this.#pass(500)
    }
  }

  async #pass(ms: Millis): Promise<void> {
    await this.#simulation.run(this.#simulation.now + ms)
  }
}

const keepsRolls = (before: Counter, after: Counter): boolean =>
  before.rolls.every((roll, at) => after.rolls[at] === roll)

const pagesOf = ({ machines }: Side): readonly SimPage[] => machines.flatMap(({ pages }) => pages)
