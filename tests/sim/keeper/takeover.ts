/** Runs without random faults, in which an encrypted keeper joins a list that is in use (K45). */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { SETTINGS } from '../../../shared/host/settings.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import { profileOf } from '../recovery/run.ts'
import { edit } from '../recovery/workload.ts'
import { Deployment } from '../restore/deployment.ts'

const TICK: Millis = 250

export class Takeover {
  readonly #deployment: Deployment
  readonly #prng: Prng
  #edits = 0

  constructor(seed: number) {
    const simulation = new Simulation({ seed, budget: 100_000, trace: null })
    this.#deployment = new Deployment(simulation, { ...profileOf(seed), settings: SETTINGS, restAfter: 10_000 })
    this.#prng = simulation.prng('people')
  }

  get phones(): readonly SimMachine[] {
    return this.#deployment.browsers
  }

  /** The leader's term, and the kind of each of its voters. Null without a leader. */
  get leadership(): { readonly term: number; readonly voters: readonly string[] } | null {
    const { pages, keepers, browsers } = this.#deployment
    const leader = pages.flatMap(({ nodes }) => nodes).find(({ role }) => role.name === 'leader')
    if (leader === undefined) return null
    const voters = configurationOf(leader).voters.map(({ machine }) =>
      machine === keepers[0]?.machine.id ? 'encrypted' : browsers.some(({ id }) => id === machine) ? 'phone' : 'remote',
    )
    return { term: leader.currentTerm, voters: voters.toSorted() }
  }

  /** Opens a new list on this many phones. With `hasRemoteKeeper`, `flotilla keep` runs beside them. */
  async start(phones: number, hasRemoteKeeper = false): Promise<void> {
    const deployment = this.#deployment
    void deployment.createList(deployment.newMachine())
    deployment.addKeeper(true)
    await this.wait(1_000)
    for (let k = 1; k < phones; k++) deployment.open(deployment.newMachine())
    if (hasRemoteKeeper) deployment.open(Object.assign(deployment.newMachine(), { isKeeper: true }))
    await this.wait(5_000)
  }

  /** Presses Keep, and waits until a tab has started the keeper. */
  async keep(): Promise<void> {
    const { simulation, tabs, keepers } = this.#deployment
    this.#deployment.press(tabs[0]!, true)
    await simulation.run(simulation.now + 15_000, () => keepers[0]!.machine.pages.length > 0)
  }

  /** Every open page edits once a second. */
  async use(seconds: number): Promise<void> {
    for (let k = 0; k < seconds; k++) {
      for (const page of this.#deployment.tabs) {
        page.deliver(() => page.client?.host.idle.recordActivity())
        edit(this.#deployment, page, this.#prng, `w${++this.#edits}w`)
      }
      await this.wait(1_000)
    }
  }

  async closeAll(): Promise<void> {
    for (const page of this.#deployment.tabs) page.leave()
    await this.wait(2_000)
  }

  /** Opens the list on a phone, by default a new one. True if it gets a leader without a forced cluster. */
  async visit(phone: SimMachine = this.#deployment.newMachine()): Promise<boolean> {
    const hasLeader = (): boolean => hasKnownLeader(phone.pages[0]!.client?.host.main ?? null)
    this.#deployment.open(phone, phone.tabs[0])
    for (let waited = 0; waited < 15_000 && !hasLeader(); waited += TICK) await this.wait(TICK)
    return hasLeader() && this.#deployment.clusters === 1
  }

  /** Throws if an invariant is violated. */
  async wait(duration: Millis): Promise<void> {
    const { simulation } = this.#deployment
    for (let left = duration; left > 0; left -= TICK) {
      this.#deployment.tick()
      await simulation.run(simulation.now + Math.min(left, TICK))
    }
    if (simulation.violation !== null) throw new Error(JSON.stringify(simulation.violation))
  }
}
