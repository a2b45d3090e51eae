/** Hides and shows tabs, and counts the leadership transfers that this causes (L13). */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { BrowserTab, SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { Fault } from './fault-schedule.ts'

const CLOSED_MAX_MS: Millis = 3_000

interface OpenBrowsers {
  readonly simulation: Simulation
  readonly machines: readonly SimMachine[]
  readonly pages: readonly SimPage[]
  open(machine: SimMachine, tab: BrowserTab): unknown
}

export class VisibilityInjector {
  /** Transfers that a leader began because its browser had no visible tab. */
  transfers = 0
  readonly #browsers: OpenBrowsers
  readonly #isOver: () => boolean

  /** Once `isOver` returns true, tabs stay as they are. Hidden ones must make progress too. */
  constructor(browsers: OpenBrowsers, isOver: () => boolean) {
    this.#browsers = browsers
    this.#isOver = isOver
  }

  inject({ kind, who, other, lasts }: Fault): void {
    const page = this.#select(who)
    if (page === undefined) return
    const machine = this.#browsers.machines[page.machine]!
    const tabs = kind === 'hide-browser' ? [...machine.tabs] : [page.seat]
    for (const tab of tabs) this.#setHidden(tab, true)
    this.#after(lasts, () => {
      if (kind === 'hide-and-close') this.#close(machine, page, other * CLOSED_MAX_MS)
      for (const tab of tabs) this.#setHidden(tab, false)
    })
  }

  /** Call this with every transition. */
  observe(transition: Transition, page: SimPage): void {
    if (page.seat.isHidden !== true || transition.type !== 'stepped') return
    const transfer = transition.inputs.find((input) => input.type === 'transfer')
    if (transfer === undefined) return
    const { pages } = this.#browsers
    const target = pages.find(({ nodes }) => nodes.some(({ id }) => id === transfer.to))
    // A leader whose timers are late hands over whether or not it is visible (L11).
    const isOnTime = target?.client?.host.routes.peer(page.tab)?.hello.late === false
    const isBrowserHidden = pages.every(({ machine, seat }) => machine !== page.machine || seat.isHidden === true)
    if (isOnTime && isBrowserHidden) this.transfers++
  }

  /** Half of the faults strike a leader, if there is one. */
  #select(who: number): SimPage | undefined {
    const { pages } = this.#browsers
    const leading = pages.filter(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
    const candidates = who < 0.5 && leading.length > 0 ? leading : pages
    return candidates[Math.floor(((2 * who) % 1) * candidates.length)]
  }

  #close(machine: SimMachine, page: SimPage, reopensAfter: Millis): void {
    const { seat } = page
    if (seat.page !== page) return
    page.leave()
    this.#after(reopensAfter, () => {
      if (seat.page === null && machine.tabs.includes(seat)) this.#browsers.open(machine, seat)
    })
  }

  #setHidden(tab: BrowserTab, isHidden: boolean): void {
    if ((tab.isHidden ?? false) === isHidden) return
    tab.isHidden = isHidden
    const { page } = tab
    page?.deliver(() => {
      this.#browsers.simulation.trace(tab.name, isHidden ? 'is hidden' : 'is visible')
      page.client?.host.announce()
      if (!isHidden) page.client?.host.idle.recordActivity()
    })
  }

  #after(delay: Millis, run: () => void): void {
    this.#browsers.simulation.after(delay, () => {
      if (!this.#isOver()) run()
    })
  }
}
