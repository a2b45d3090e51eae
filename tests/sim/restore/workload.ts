/** The actions of users and operators in the restore simulation. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { resolveConflict, edit, pressForceNewCluster } from '../recovery/workload.ts'
import type { Deployment } from './deployment.ts'
import type { Scenario } from './scenario.ts'

const BROWSERS_MAX = 4
/** Longer than a server keeps a list open without any tabs. */
const LONG_PAUSE: Millis = 62_000

export class Workload {
  readonly #deployment: Deployment
  readonly #prng: Prng
  readonly #scenario: Scenario
  #edits = 0
  #hasPressedKeep = false
  #hasEnded = false

  constructor(deployment: Deployment, scenario: Scenario, prng: Prng) {
    this.#deployment = deployment
    this.#prng = prng
    this.#scenario = scenario
  }

  /**
   * Users open the list one after another, never at the same time. Faults happen between visits, and sometimes during
   * one.
   */
  async visits(count: number): Promise<void> {
    const prng = this.#prng
    for (const page of this.#deployment.tabs) page.leave()
    await this.#wait(prng.between(1_000, 3_000))
    this.#backUpAll()
    for (let visit = 0; visit < count && this.#deployment.simulation.violation === null; visit++) {
      const machine = this.#browser()
      const isOffline = this.#scenario.faults.includes('partition') && prng.chance(0.3)
      const reconnect = isOffline ? this.#deployment.isolate([machine]) : null
      this.#deployment.open(machine, machine.tabs[0])
      await this.#wait(prng.between(500, 4_000))
      for (let actions = prng.below(6); actions > 0; actions--) {
        for (const page of machine.pages) this.#act(page)
        if (prng.chance(0.08)) this.#fault()
        await this.#wait(prng.between(50, 1_500))
      }
      for (const page of machine.pages) this.#close(page)
      reconnect?.()
      await this.#wait(prng.chance(0.3) ? LONG_PAUSE : prng.between(100, 3_000))
      if (prng.chance(0.5)) this.#fault()
      await this.#wait(prng.between(100, 3_000))
    }
    this.#hasEnded = true
  }

  /** Users open and close tabs at random, and faults happen at any moment. */
  async together(duration: Millis): Promise<void> {
    const prng = this.#prng
    const { simulation } = this.#deployment
    const end = simulation.now + duration
    this.#backUpAll()
    while (simulation.now < end && simulation.violation === null) {
      const { tabs } = this.#deployment
      const page = tabs.length === 0 ? null : prng.pick(tabs)
      const kind = prng.below(100)
      if (page === null || kind < 12) this.#open()
      else if (kind < 22) this.#close(page)
      else if (kind < 24) this.#freeze(page)
      else if (kind < 36) this.#fault()
      else this.#act(page)
      await this.#wait(prng.between(50, 1_500))
    }
    this.#hasEnded = true
  }

  /** A user presses "Keep it on this server, too", unless the server keeps the list already. */
  keep(): void {
    this.#hasPressedKeep = true
    this.#press(true)
  }

  #press(isKeepOnly: boolean): void {
    const { tabs } = this.#deployment
    if (tabs.length > 0) this.#deployment.press(this.#prng.pick(tabs), isKeepOnly)
  }

  #act(page: SimPage): void {
    const prng = this.#prng
    if (prng.chance(this.#scenario.impatience)) pressForceNewCluster(this.#deployment, page)
    if (!this.#hasPressedKeep && prng.chance(0.12)) this.keep()
    if (this.#scenario.faults.includes('keep and stop') && prng.chance(0.08)) this.#press(false)
    if (prng.chance(0.05)) resolveConflict(this.#deployment, page, prng)
    else edit(this.#deployment, page, prng, `w${++this.#edits}w`)
  }

  #browser(): SimMachine {
    const { browsers } = this.#deployment
    const isNew = browsers.length < BROWSERS_MAX && this.#prng.chance(1 / (1 + browsers.length))
    return isNew
      ? this.#deployment.newMachine(this.#scenario.hasGuests && this.#prng.chance(0.5))
      : this.#prng.pick(browsers)
  }

  #open(): void {
    const machine = this.#browser()
    const closed = machine.tabs.find(({ page }) => page === null)
    if (closed !== undefined || machine.tabs.length === 0 || (machine.tabs.length < 2 && this.#prng.chance(0.3))) {
      this.#deployment.open(machine, closed)
    }
  }

  #close(page: SimPage): void {
    if (this.#prng.chance(0.8)) page.leave()
    else page.crash()
  }

  #freeze(page: SimPage): void {
    page.freeze()
    this.#later(() => page.thaw())
  }

  #fault(): void {
    const deployment = this.#deployment
    const prng = this.#prng
    const browser = prng.pick(deployment.browsers)
    switch (prng.pick(this.#scenario.faults)) {
      case 'restore server':
        if (prng.chance(0.3)) return deployment.backUp(prng.pick(deployment.keepers).machine)
        return this.#restart((machine) => deployment.restore(machine))
      case 'empty server':
        this.#restart((machine) => deployment.wipe(machine))
        return prng.chance(0.7) ? this.#later(() => this.keep()) : undefined
      case 'damage server':
        return this.#restart((machine) => deployment.damage(machine, prng))
      case 'restart server':
        return this.#restart(() => {})
      case 'restore browser':
        if (browser.isGuest) return
        return prng.chance(0.3) ? deployment.backUp(browser) : deployment.restore(browser)
      case 'empty browser':
        return deployment.wipe(browser)
      case 'fresh copy':
        return browser.pages.slice(0, 1).forEach((page) => deployment.getFreshCopy(page))
      case 'keep and stop':
        return this.#press(false)
      case 'partition':
        return this.#later(this.#deployment.isolate(deployment.machines.filter(() => prng.chance(0.4))))
    }
  }

  /** Stops one server or all of them, applies `change` to their storage, and restarts them. */
  #restart(change: (machine: SimMachine) => void): void {
    const { keepers, simulation } = this.#deployment
    for (const keeper of this.#prng.chance(0.3) ? keepers : [this.#prng.pick(keepers)]) {
      const downFor = this.#prng.chance(0.8) ? this.#prng.between(200, 2_000) : this.#prng.between(2_000, 20_000)
      keeper.shutDown(this.#prng.chance(0.5), () => {
        change(keeper.machine)
        simulation.after(downFor, () => keeper.start())
      })
    }
  }

  #backUpAll(): void {
    for (const machine of this.#deployment.machines) if (!machine.isGuest) this.#deployment.backUp(machine)
  }

  #later(run: () => void): void {
    this.#deployment.simulation.after(this.#prng.between(1_000, 20_000), () => this.#hasEnded || run())
  }

  #wait(duration: Millis): Promise<void> {
    const { simulation } = this.#deployment
    return simulation.run(simulation.now + duration)
  }
}
