/** Fixture of full-stack tabs in a simulation, in browsers with their own clocks. */
import { configurationOf } from '../../../shared/raft/node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { drawProfile, ORDINARY } from '../../../shared/sim/parameters.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import { ROOMY } from '../../support/settings.ts'

/** Layouts that map the nth tab to its browser. */
const BROWSERS = {
  'one each': (nth: number) => nth,
  'one for all': () => 0,
  'one and another': (nth: number) => Math.min(nth, 1),
  'by turns in two': (nth: number) => nth % 2,
} as const

export type BrowserLayout = keyof typeof BROWSERS
export const BROWSER_LAYOUTS = Object.keys(BROWSERS) as readonly BrowserLayout[]

export class SimTabs {
  readonly simulation: Simulation
  readonly cluster: Cluster

  constructor(seed: number, restAfter: number, [saveMin, saveMax]: readonly [number, number]) {
    this.simulation = new Simulation({ seed, budget: 3_000_000, trace: null })
    const drawn = drawProfile(this.simulation.prng('profile'))
    this.cluster = new Cluster(this.simulation, {
      ...drawn,
      settings: ROOMY,
      network: { ...drawn.network, delayMax: 5, handshake: [20, 60] },
      disk: { ...drawn.disk, saveMin, saveMax },
      clock: { drift: 0.000_05, rounding: 0.1 },
      ...ORDINARY,
      restAfter,
    })
    this.cluster.calm()
  }

  /**
   * Opens `count` tabs and waits for a leader and for all eligible tabs to become voters. `browsers` selects the
   * layout. With several browsers, only one tab of each votes (A14). `saves`: the minimum and maximum duration of a
   * save, in ms.
   */
  static async open(
    seed: number,
    count: number,
    browsers: BrowserLayout = 'one each',
    restAfter = Infinity,
    saves: readonly [number, number] = [0.5, 2],
  ): Promise<SimTabs> {
    const tabs = new SimTabs(seed, restAfter, saves)
    const places = Array.from({ length: count }, (_, nth) => BROWSERS[browsers](nth))
    const all = Array.from({ length: Math.max(...places) + 1 }, () => tabs.cluster.newMachine())
    const machines = places.map((place) => all[place]!)
    const voting = browsers === 'one for all' ? count : all.length
    void tabs.cluster.createList(machines[0]!)
    await tabs.until('a first leader', () => tabs.leader !== null)
    for (const machine of machines.slice(1)) {
      tabs.cluster.openTab(machine, null)
      await tabs.pass(400)
    }
    await tabs.until(
      'everybody votes',
      () => tabs.leader !== null && configurationOf(tabs.leader.node).voters.length === voting,
    )
    await tabs.pass(1_000)
    return tabs
  }

  get pages(): readonly SimPage[] {
    return this.cluster.pages.filter((page) => page.isAlive)
  }

  get leader(): { readonly page: SimPage; readonly node: RaftNode } | null {
    for (const page of this.pages) for (const node of page.nodes) if (node.role.name === 'leader') return { page, node }
    return null
  }

  async pass(ms: number): Promise<void> {
    await this.simulation.run(this.simulation.now + ms)
    if (this.simulation.violation !== null) throw new Error(JSON.stringify(this.simulation.violation))
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    for (let waited = 0; waited < 60_000; waited += 50) {
      if (holds()) return
      await this.pass(50)
    }
    throw new Error(`never: ${what}`)
  }
}
