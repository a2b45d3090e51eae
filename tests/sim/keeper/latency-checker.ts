/** The law of worlds with a keeper: an edit of a page that is linked with it is agreed within five seconds. */
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { isVoter } from '../../../shared/raft/quorum.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { picture } from '../recovery/run.ts'

const WITHIN: Millis = 5_000
const LOOK: Millis = 250
/** Two voters that vanish within this time may take the majority with them. The keeper then waits for one of them. */
const TOGETHER: Millis = 2_000

export class Patience {
  readonly #browsers: Browsers
  readonly #keeper: SimMachine
  /** Since when each page has had something that waits while it was linked with the keeper. */
  readonly #waiting = new Map<SimPage, Millis>()
  #vanished: readonly Millis[] = []
  /** The keeper lacks two voters that vanished together. */
  #isExcused = false
  #hasEnded = false
  looked = 0
  paired = 0

  constructor(browsers: Browsers, keeper: SimMachine) {
    this.#browsers = browsers
    this.#keeper = keeper
    this.#look()
  }

  end(): void {
    this.#hasEnded = true
  }

  /** A phone is lost, with or without a word. */
  vanish(page: SimPage, how: () => void): void {
    const { now } = this.#browsers.simulation
    const [kept] = this.#keeper.pages
    const isVoting = kept?.nodes.some((node) => page.nodes.some(({ id }) => isVoter(configurationOf(node), id))) === true
    if (isVoting) this.#vanished = [...this.#vanished.filter((at) => now - at < TOGETHER), now]
    this.#isExcused ||= this.#vanished.length > 1
    this.#browsers.simulation.trace(page.name, `vanishes${isVoting ? ' with a vote' : ''}`)
    how()
  }

  /** The keeper stops, perhaps beside a single other voter. If that one vanishes, too, the keeper waits for it. */
  stop(): void {
    this.#isExcused = true
  }

  #look(): void {
    if (this.#hasEnded) return
    const { simulation, pages } = this.#browsers
    const [kept] = this.#keeper.pages
    const leading = kept?.nodes.find(({ role }) => role.name === 'leader')
    if (leading !== undefined && configurationOf(leading).voters.length > 1) this.paired++
    // The keeper may not have noticed yet that somebody vanished.
    const isOver = simulation.now - (this.#vanished.at(-1) ?? 0) > 2 * TOGETHER
    if (isOver && leading !== undefined && leading.commitIndex === leading.log.lastIndex) this.#isExcused = false
    for (const page of pages) {
      const { client } = page
      const isLinked = kept !== undefined && client?.host.routes.peer(kept.tab) !== null && kept.client?.host.routes.peer(page.tab) !== null
      if (!isLinked || page.isFrozen || this.#isExcused || client === null || client.proposals.count === 0) this.#waiting.delete(page)
      else this.#check(page, simulation.now)
    }
    simulation.after(LOOK, () => this.#look())
  }

  #check(page: SimPage, now: Millis): void {
    const since = this.#waiting.get(page) ?? now
    this.#waiting.set(page, since)
    this.looked++
    if (now - since < WITHIN) return
    this.#browsers.simulation.fail('nobody waits beside a keeper', `${page.name} has waited since ${since}: ${picture(this.#browsers)}`)
  }
}
