/** One run of the upgrade simulation: pages of a newer version come to a room of old ones that has no keeper (O4). */
import type { Millis } from '../../../shared/host/ports.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { RunResult } from '../harness/run-result.ts'
import { UpgradeBrowsers, type Call, type Library, type PageSetup } from './upgrade-browsers.ts'

export interface UpgradeRunResult extends Pick<RunResult, 'seed' | 'violation'> {
  /** The kinds of pages and waits that the run had. */
  readonly cases: readonly string[]
}

/** For a newer page that can vote, from its load to its first answer. */
const ANSWER_WITHIN: Millis = 6_000
/** How long `waiting` may stay null while a command has no answer. */
const EXPLAIN_WITHIN: Millis = 4_000
/** Nothing happens for this long, so that the leader has no reason to change more than a few times. */
const QUIET_MS: Millis = 12_000
const QUIET_CHANGES_MAX = 3
const SETTLE_MS: Millis = 30_000
const STEP_MS: Millis = 250

class UpgradeRun {
  readonly browsers: UpgradeBrowsers
  readonly cases = new Set<string>()
  readonly #prng: Prng
  /** In a third of the runs, the old pages have the older library. */
  readonly #oldSetup: PageSetup
  /** The first command of each newer page whose `upgrade` works. */
  readonly #calls: Call[] = []
  /** When each page's `waiting` last gave a reason. */
  readonly #explainedAt = new Map<SimPage, Millis>()

  constructor(seed: number, olderLibrary: Library) {
    this.browsers = new UpgradeBrowsers(seed)
    this.#prng = this.browsers.simulation.prng('versions')
    this.#oldSetup = { version: 1, ...(seed % 3 === 0 && { library: olderLibrary }) }
  }

  async run(): Promise<void> {
    const [browsers, prng] = [this.browsers, this.#prng]
    await browsers.createRoom(this.#oldSetup)
    for (let k = prng.pick([0, 1, 1, 1, 2, 4, 5]); k > 0; k--) {
      const setup = { ...this.#oldSetup, isHidden: prng.chance(0.2) }
      if (prng.chance(0.2)) browsers.openBeside(prng.pick(browsers.pages), setup)
      else browsers.openWith(setup)
    }
    await browsers.pass(4_000)
    // Between two browsers, the lead follows the edits (L13).
    for (let k = prng.below(3); k > 0; k--) {
      browsers.add(prng.pick(browsers.pages))
      await browsers.pass(3_000)
    }
    for (let k = prng.below(3); k >= 0; k--) {
      await this.#openNewerPage()
      await this.#watch(prng.between(0, 5_000))
    }
    const changesBefore = browsers.leaders.length
    await this.#watch(QUIET_MS)
    const leaders = browsers.leaders.slice(changesBefore).map(({ name }) => name)
    if (leaders.length > QUIET_CHANGES_MAX) browsers.simulation.fail('the lead comes to rest', leaders.join())
    this.#checkLeaders()
    await this.#reloadOthers()
  }

  async #openNewerPage(): Promise<void> {
    const [browsers, prng] = [this.browsers, this.#prng]
    const [failsUpgrade, isSlow, isHidden] = [prng.chance(0.25), prng.chance(0.3), prng.chance(0.25)]
    const setup = { version: 2, failsUpgrade, isSlow, isHidden }
    const oldPages = browsers.pages.filter((page) => browsers.setupOf(page).version === 1)
    const kind = oldPages.length === 0 ? 'browser' : prng.pick(['reload', 'tab', 'tab', 'browser', 'guest'])
    const page =
      kind === 'reload'
        ? browsers.reloadWith(prng.pick(oldPages), setup)
        : kind === 'tab'
          ? browsers.openBeside(prng.pick(oldPages), setup)
          : browsers.openWith(setup, browsers.newMachine(kind === 'guest'))
    this.cases.add(failsUpgrade ? 'failing' : isSlow ? 'slow' : kind)
    if (isSlow && kind === 'browser') await this.#connectLate(page)
    if (!failsUpgrade) this.#calls.push(browsers.add(page))
  }

  /** Keeps the page apart until it has noticed that its timers are late. */
  async #connectLate({ name }: SimPage): Promise<void> {
    const barrier = (from: { name: string }, to: { name: string }): boolean => from.name === name || to.name === name
    this.browsers.network.block(barrier)
    await this.#watch(6_000)
    this.browsers.network.free(barrier)
  }

  async #watch(ms: Millis): Promise<void> {
    const { simulation } = this.browsers
    for (const end = simulation.now + ms; simulation.now < end && simulation.violation === null;) {
      await this.browsers.pass(STEP_MS)
      for (const call of this.#calls) if (call.answer === undefined) this.#checkWait(call)
    }
  }

  #checkWait({ page, submittedAt }: Call): void {
    const { simulation } = this.browsers
    const waited = simulation.now - submittedAt
    const obstacle = this.#isGuest(page) ? 'a guest waits' : this.#oldSetup.library && 'an older library delays'
    if (waited > ANSWER_WITHIN) {
      if (obstacle === undefined) return simulation.fail('a newer page writes within seconds', page.name)
      this.cases.add(obstacle)
    }
    if (this.browsers.waitingOf(page)) this.#explainedAt.set(page, simulation.now)
    const unexplained = simulation.now - (this.#explainedAt.get(page) ?? submittedAt)
    if (obstacle !== undefined && unexplained > EXPLAIN_WITHIN) simulation.fail('every wait has a reason', page.name)
  }

  /** No old page leads after one whose `upgrade` works. A failing one may, once nothing is left to convert. */
  #checkLeaders(): void {
    const { leaders, simulation } = this.browsers
    const first = leaders.findIndex((page) => this.#isUpgraded(page))
    if (first >= 0 && leaders.slice(first).some((page) => this.browsers.setupOf(page).version === 1)) {
      simulation.fail('the lead does not pass back', leaders.map(({ name }) => name).join())
    }
  }

  /** Reloads the old and the failing pages into a version that works. Every page must then be able to write. */
  async #reloadOthers(): Promise<void> {
    const { browsers } = this
    const { simulation } = browsers
    for (const page of browsers.pages.filter((one) => !this.#isUpgraded(one))) {
      this.#calls.push(browsers.add(browsers.reloadWith(page, { version: 2 })))
      await browsers.pass(this.#prng.between(0, 1_000))
    }
    const stuck = (): readonly Call[] =>
      this.#calls.filter(({ page, answer }) => answer?.[0] !== 0 || browsers.waitingOf(page) !== null)
    const end = simulation.now + SETTLE_MS
    while (simulation.violation === null && stuck().length > 0 && simulation.now < end) await browsers.pass(STEP_MS)
    const names = stuck().map(({ page }) => page.name)
    if (names.length > 0) simulation.fail('all pages write in the end', names.join())
  }

  #isUpgraded(page: SimPage): boolean {
    const { version, failsUpgrade = false } = this.browsers.setupOf(page)
    return version === 2 && !failsUpgrade
  }

  #isGuest(page: SimPage): boolean {
    return this.browsers.machines[page.machine]!.isGuest
  }
}

export async function runUpgradeSeed(seed: number, olderLibrary: Library): Promise<UpgradeRunResult> {
  const run = new UpgradeRun(seed, olderLibrary)
  await run.run()
  return { seed, violation: run.browsers.simulation.violation, cases: [...run.cases] }
}
