/**
 * Invariant of the keeper simulation: an edit from a page that is connected to the keeper is agreed within five
 * seconds.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { isVoter } from '../../../shared/raft/quorum.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { describeBrowsers } from '../recovery/run.ts'

const LATENCY_MAX_MS: Millis = 5_000
const TICK_MS: Millis = 250
/** Two voters that vanish within this time may take the majority with them. The keeper then waits for one of them. */
const TOGETHER_MS: Millis = 2_000

export class LatencyChecker {
  readonly #browsers: Browsers
  readonly #keeper: SimMachine
  /** Since when each page has had a pending edit while connected to the keeper. */
  readonly #waiting = new Map<SimPage, Millis>()
  #vanished: readonly Millis[] = []
  /** The invariant is suspended, because the keeper may have lost its majority. */
  #isExcused = false
  #hasEnded = false
  looked = 0
  paired = 0

  constructor(browsers: Browsers, keeper: SimMachine) {
    this.#browsers = browsers
    this.#keeper = keeper
    this.#tick()
  }

  end(): void {
    this.#hasEnded = true
  }

  /** Runs `how`, which makes a phone vanish with or without a farewell, and notes whether a voter was lost. */
  vanish(page: SimPage, how: () => void): void {
    const { now } = this.#browsers.simulation
    const [keeperPage] = this.#keeper.pages
    const isVoting =
      keeperPage?.nodes.some((node) => page.nodes.some(({ id }) => isVoter(configurationOf(node), id))) === true
    if (isVoting) this.#vanished = [...this.#vanished.filter((at) => now - at < TOGETHER_MS), now]
    this.#isExcused ||= this.#vanished.length > 1
    this.#browsers.simulation.trace(page.name, `vanishes${isVoting ? ' with a vote' : ''}`)
    how()
  }

  /**
   * Notes that the keeper stops. If its only other voter vanishes meanwhile, the keeper has to wait for it, which is
   * excused.
   */
  stop(): void {
    this.#isExcused = true
  }

  #tick(): void {
    if (this.#hasEnded) return
    const { simulation, pages } = this.#browsers
    const [keeperPage] = this.#keeper.pages
    const leading = keeperPage?.nodes.find(({ role }) => role.name === 'leader')
    if (leading !== undefined && configurationOf(leading).voters.length > 1) this.paired++
    // The keeper may not have noticed yet that a voter vanished.
    const isOver = simulation.now - (this.#vanished.at(-1) ?? 0) > 2 * TOGETHER_MS
    if (isOver && leading !== undefined && leading.commitIndex === leading.log.lastIndex) this.#isExcused = false
    for (const page of pages) {
      const { client } = page
      const isLinked =
        keeperPage !== undefined &&
        client?.host.routes.peer(keeperPage.tab) !== null &&
        keeperPage.client?.host.routes.peer(page.tab) !== null
      if (!isLinked || page.isFrozen || this.#isExcused || client === null || client.proposals.count === 0) {
        this.#waiting.delete(page)
      } else this.#check(page, simulation.now)
    }
    simulation.after(TICK_MS, () => this.#tick())
  }

  #check(page: SimPage, now: Millis): void {
    const since = this.#waiting.get(page) ?? now
    this.#waiting.set(page, since)
    this.looked++
    if (now - since < LATENCY_MAX_MS) return
    this.#browsers.simulation.fail(
      'nobody waits beside a keeper',
      `${page.name} has waited since ${since}: ${describeBrowsers(this.#browsers)}`,
    )
  }
}
