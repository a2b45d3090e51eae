/** What users and operators do in a recovery simulation. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Dice } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { decide, edit, goOn } from '../recovery/workload.ts'
import type { Deployment } from './deployment.ts'
import type { Scenario } from './scenario.ts'

const BROWSERS_MAX = 4
/** Longer than a server keeps a list open for nobody. */
const LONG_PAUSE: Millis = 62_000

export class Workload {
  readonly #deployment: Deployment
  readonly #dice: Dice
  readonly #scenario: Scenario
  #edits = 0
  #hasPressedKeep = false
  #hasEnded = false

  constructor(deployment: Deployment, scenario: Scenario, dice: Dice) {
    this.#deployment = deployment
    this.#dice = dice
    this.#scenario = scenario
  }

  /** Users open the list one after the other and never meet. Faults happen between visits, and sometimes during one. */
  async visits(count: number): Promise<void> {
    const dice = this.#dice
    for (const page of this.#deployment.tabs) page.leave()
    await this.#wait(dice.between(1_000, 3_000))
    this.#backUpAll()
    for (let visit = 0; visit < count && this.#deployment.world.violation === null; visit++) {
      const machine = this.#browser()
      const isOffline = this.#scenario.faults.includes('partition') && dice.chance(0.3)
      const reconnect = isOffline ? this.#deployment.isolate([machine]) : null
      this.#deployment.open(machine, machine.tabs[0])
      await this.#wait(dice.between(500, 4_000))
      for (let actions = dice.below(6); actions > 0; actions--) {
        for (const page of machine.pages) this.#act(page)
        if (dice.chance(0.08)) this.#fault()
        await this.#wait(dice.between(50, 1_500))
      }
      for (const page of machine.pages) this.#close(page)
      reconnect?.()
      await this.#wait(dice.chance(0.3) ? LONG_PAUSE : dice.between(100, 3_000))
      if (dice.chance(0.5)) this.#fault()
      await this.#wait(dice.between(100, 3_000))
    }
    this.#hasEnded = true
  }

  /** Users come and go as they like, and faults happen at any moment. */
  async together(duration: Millis): Promise<void> {
    const dice = this.#dice
    const { world } = this.#deployment
    const end = world.now + duration
    this.#backUpAll()
    while (world.now < end && world.violation === null) {
      const { tabs } = this.#deployment
      const page = tabs.length === 0 ? null : dice.pick(tabs)
      const kind = dice.below(100)
      if (page === null || kind < 12) this.#open()
      else if (kind < 22) this.#close(page)
      else if (kind < 24) this.#freeze(page)
      else if (kind < 36) this.#fault()
      else this.#act(page)
      await this.#wait(dice.between(50, 1_500))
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
    if (tabs.length > 0) this.#deployment.press(this.#dice.pick(tabs), isKeepOnly)
  }

  #act(page: SimPage): void {
    const dice = this.#dice
    if (dice.chance(this.#scenario.impatience)) goOn(this.#deployment, page)
    if (!this.#hasPressedKeep && dice.chance(0.12)) this.keep()
    if (this.#scenario.faults.includes('keep and stop') && dice.chance(0.08)) this.#press(false)
    if (dice.chance(0.05)) decide(this.#deployment, page, dice)
    else edit(this.#deployment, page, dice, `w${++this.#edits}w`)
  }

  #browser(): SimMachine {
    const { browsers } = this.#deployment
    const isNew = browsers.length < BROWSERS_MAX && this.#dice.chance(1 / (1 + browsers.length))
    return isNew ? this.#deployment.newMachine(this.#scenario.hasGuests && this.#dice.chance(0.5)) : this.#dice.pick(browsers)
  }

  #open(): void {
    const machine = this.#browser()
    const closed = machine.tabs.find(({ page }) => page === null)
    if (closed !== undefined || machine.tabs.length === 0 || (machine.tabs.length < 2 && this.#dice.chance(0.3)))
      this.#deployment.open(machine, closed)
  }

  #close(page: SimPage): void {
    if (this.#dice.chance(0.8)) page.leave()
    else page.crash()
  }

  #freeze(page: SimPage): void {
    page.freeze()
    this.#later(() => page.thaw())
  }

  #fault(): void {
    const deployment = this.#deployment
    const dice = this.#dice
    const browser = dice.pick(deployment.browsers)
    switch (dice.pick(this.#scenario.faults)) {
      case 'restore server':
        if (dice.chance(0.3)) return deployment.backUp(dice.pick(deployment.keepers).machine)
        return this.#restart((machine) => deployment.restore(machine))
      case 'empty server':
        this.#restart((machine) => deployment.wipe(machine))
        return dice.chance(0.7) ? this.#later(() => this.keep()) : undefined
      case 'damage server':
        return this.#restart((machine) => deployment.damage(machine, dice))
      case 'restart server':
        return this.#restart(() => {})
      case 'restore browser':
        if (browser.isGuest) return
        return dice.chance(0.3) ? deployment.backUp(browser) : deployment.restore(browser)
      case 'empty browser':
        return deployment.wipe(browser)
      case 'fresh copy':
        return browser.pages.slice(0, 1).forEach((page) => deployment.getFreshCopy(page))
      case 'keep and stop':
        return this.#press(false)
      case 'partition':
        return this.#later(this.#deployment.isolate(deployment.machines.filter(() => dice.chance(0.4))))
    }
  }

  /** Stops one server or all, changes their folders, and starts them again. */
  #restart(change: (machine: SimMachine) => void): void {
    const { keepers, world } = this.#deployment
    for (const keeper of this.#dice.chance(0.3) ? keepers : [this.#dice.pick(keepers)]) {
      const downFor = this.#dice.chance(0.8) ? this.#dice.between(200, 2_000) : this.#dice.between(2_000, 20_000)
      keeper.shutDown(this.#dice.chance(0.5), () => {
        change(keeper.machine)
        world.after(downFor, () => keeper.start())
      })
    }
  }

  #backUpAll(): void {
    for (const machine of this.#deployment.machines) if (!machine.isGuest) this.#deployment.backUp(machine)
  }

  #later(run: () => void): void {
    this.#deployment.world.after(this.#dice.between(1_000, 20_000), () => this.#hasEnded || run())
  }

  #wait(duration: Millis): Promise<void> {
    const { world } = this.#deployment
    return world.run(world.now + duration)
  }
}
