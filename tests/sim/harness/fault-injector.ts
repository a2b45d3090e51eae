/** Injects the faults of a schedule into the full-stack simulation. */
import { unreachable } from '../../../shared/assert.ts'
import type { Cluster } from '../../../shared/sim/cluster.ts'
import { groupOf, isLeaderFault, isNetworkFault, isPageFault, isVisibilityFault } from './fault-schedule.ts'
import type { BrowserFault, Fault, LeaderFault, NetworkFault, PageFault } from './fault-schedule.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage, SaveStage, BrowserTab } from '../../../shared/sim/page.ts'
import type { Barrier, Endpoint } from '../../../shared/sim/transport.ts'
import { VisibilityInjector } from './visibility.ts'

const STAGES: readonly SaveStage[] = ['asked', 'half', 'landed', 'told']

export class FaultInjector {
  readonly visibility: VisibilityInjector
  readonly #cluster: Cluster
  #isOver = false

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.visibility = new VisibilityInjector(cluster, () => this.#isOver)
  }

  plan(faults: readonly Fault[]): void {
    const { simulation } = this.#cluster
    for (const fault of faults) {
      simulation.at(fault.at, () => {
        if (this.#isOver) return
        if (simulation.isTracing) simulation.trace('fault', `${fault.kind} for ${fault.lasts.toFixed(0)}`)
        this.#inject(fault)
      })
    }
  }

  /**
   * Ends the fault phase for these browsers only: they are healed, have at least one open tab, and reach each other but
   * no others. The rest stay as they are.
   */
  healOnly(spared: readonly SimMachine[]): void {
    const { network, simulation } = this.#cluster
    simulation.trace('calm', `for browsers ${spared.map(({ index }) => index + 1).join()} alone`)
    this.#isOver = true
    network.heal()
    const isSpared = ({ machine }: Endpoint): boolean => spared.some(({ index }) => index === machine)
    network.block((from, to) => isSpared(from) !== isSpared(to))
    for (const machine of spared) this.#heal(machine)
  }

  /** Ends the fault phase and heals all browsers and links. */
  end(): void {
    const { network, machines, simulation } = this.#cluster
    simulation.trace('calm', 'for all')
    this.#isOver = true
    network.heal()
    for (const machine of machines) this.#heal(machine)
  }

  /** Reloads pages that have stopped or whose build is too old, as a user would. */
  reloadStopped(pages: readonly SimPage[]): void {
    for (const page of pages) {
      const isTooOld = page.isTooOld || page.client?.host.refusedBy === 'protocol'
      if (page.client?.phase.at === 'stopped' || isTooOld) this.#reload(page, 20)
    }
  }

  #heal(machine: SimMachine): void {
    for (const page of machine.pages) {
      page.trap = null
      page.clock.unthrottle()
      page.thaw()
    }
    if (machine.pages.length === 0) this.#restore(machine, 1)
  }

  #inject(fault: Fault): void {
    const { kind } = fault
    const page = this.#page(fault)
    if (isNetworkFault(kind)) this.#injectNetworkFault(kind, fault)
    else if (isLeaderFault(kind)) this.#injectLeaderFault(kind, fault)
    else if (isVisibilityFault(kind)) this.visibility.inject(fault)
    else if (!isPageFault(kind)) this.#injectBrowserFault(kind, fault)
    else if (page !== null) this.#injectPageFault(kind, page, fault)
  }

  #injectBrowserFault(kind: BrowserFault, fault: Fault): void {
    const { copies, losses, machines, profile, pages } = this.#cluster
    const machine = machines[Math.floor(fault.other * machines.length)]!
    switch (kind) {
      case 'open-tab':
        if (machine.pages.length < profile.pagesMax) this.#cluster.openTab(machine, null)
        return
      case 'new-machine':
        if (machines.length < profile.machinesMax) this.#cluster.openTab(this.#cluster.newMachine(), null)
        return
      case 'kill-browser':
        return this.#kill(machine, fault)
      case 'restart-all':
        for (const each of machines) this.#kill(each, fault)
        return
      case 'close-all':
        for (const each of pages) this.#close(each)
        return this.#later(fault, () => {
          for (const each of machines) if (each.pages.length === 0) this.#cluster.openTab(each, null)
        })
      case 'throttle-many':
        for (const each of pages) if (fault.who < 0.5 || groupOf(each.name, fault) === 0) this.#throttle(each, fault)
        return
      case 'wipe':
        return this.#kill(machine, fault, () => this.#traceDisk('wiped', losses.wipe(machine)))
      case 'roll-back':
        return this.#kill(machine, fault, () => this.#traceDisk('rolled back', losses.rollBack(machine)))
      case 'move':
        return this.#kill(machine, fault, () => this.#traceDisk('moved', copies.move(machine)))
      case 'copy':
        return this.#copy(machine, fault)
      case 'freeze-many':
        for (const each of pages) if (groupOf(each.name, fault) === 0) this.#freeze(each, fault)
        return
      default:
        return unreachable(kind)
    }
  }

  #injectPageFault(kind: PageFault, page: SimPage, fault: Fault): void {
    const { clients, losses, machines, pages, profile } = this.#cluster
    const machine = machines[page.machine]!
    switch (kind) {
      case 'close-tab':
        return this.#close(page)
      case 'crash-tab':
        page.crash()
        return this.#later(fault, () => this.#reopen(machine, page.seat))
      case 'crash-at-save':
        page.trap = STAGES[Math.floor(fault.other * STAGES.length)]!
        return
      case 'reload':
        return this.#reload(page, fault.lasts / 20)
      case 'duplicate':
        if (machine.pages.length < profile.pagesMax) this.#cluster.openTab(machine, page.seat.remembered)
        return
      case 'close-others':
        for (const other of pages) if (other !== page && other.machine === page.machine) this.#close(other)
        return
      case 'freeze':
        return this.#freeze(page, fault)
      case 'suspend':
        return this.#suspend(page, fault)
      case 'throttle':
        return this.#throttle(page, fault)
      case 'jump':
        return this.#jump(page, fault)
      case 'corrupt':
        return losses.corrupt(page)
      case 'burst':
        for (let k = 0; k < 30; k++) clients.submit(page)
        return
      default:
        return unreachable(kind)
    }
  }

  #injectLeaderFault(kind: LeaderFault, fault: Fault): void {
    const { clients, network, pages } = this.#cluster
    const leading = pages.filter(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
    const leader = leading[Math.floor(fault.who * leading.length)]
    if (leader === undefined) return
    // Leader faults must follow each other quickly, before everything is replicated.
    const soon = fault.lasts / 10
    const crash = (page: SimPage, back: number): void => {
      page.crash()
      this.#cluster.simulation.after(back, () => this.#reopen(this.#cluster.machines[page.machine]!, page.seat))
    }
    switch (kind) {
      case 'crash-leader':
        return crash(leader, soon)
      case 'strand-leader': {
        // Creates entries that only a few nodes have, while other nodes become leader.
        const barrier: Barrier = (from, to) =>
          (from === leader) !== (to === leader) && groupOf(`${from.name}${to.name}`, fault) === 0
        network.block(fault.other < 0.5 ? (from, to) => from === leader || to === leader : barrier)
        for (let k = 0; k < 10; k++) clients.submit(leader)
        return this.#later(fault, () => {
          network.heal()
          if (fault.other < 0.7) for (const page of this.#cluster.pages) crash(page, page === leader ? 1 : soon)
        })
      }
      case 'succeed-leader':
        // Crash the next leader too, before it can replicate much.
        crash(leader, soon)
        return this.#later({ ...fault, lasts: soon }, () => {
          for (const page of this.#cluster.pages) {
            if (page.nodes.some(({ role }) => role.name === 'leader' || role.name === 'candidate')) page.trap = 'told'
          }
        })
      default:
        return unreachable(kind)
    }
  }

  #page({ who }: Fault): SimPage | null {
    const { pages } = this.#cluster
    return pages[Math.floor(who * pages.length)] ?? null
  }

  #close(page: SimPage): void {
    page.leave()
    this.#cluster.machines[page.machine]!.removeTab(page.seat)
  }

  #reload(page: SimPage, after: number): void {
    page.leave()
    this.#cluster.simulation.after(after, () => this.#reopen(this.#cluster.machines[page.machine]!, page.seat))
  }

  #reopen(machine: SimMachine, tab: BrowserTab): void {
    if (tab.page === null && machine.tabs.includes(tab)) this.#cluster.open(machine, tab)
  }

  #kill(machine: SimMachine, fault: Fault, meanwhile: () => void = () => {}): void {
    for (const page of machine.pages) page.crash()
    this.#later(fault, () => {
      // Another fault may have restarted the browser already.
      if (machine.pages.length === 0) meanwhile()
      this.#restore(machine, Math.floor(fault.other * 4))
    })
  }

  /** Clones a profile. The clone opens one of the original's tabs, or an empty one. */
  #copy(machine: SimMachine, { who }: Fault): void {
    const copy = this.#cluster.copies.copy(machine)
    this.#traceDisk('copied to one more browser', copy !== null)
    const remembered = machine.tabs[Math.floor(who * (machine.tabs.length + 1))]?.remembered ?? null
    if (copy !== null) this.#cluster.openTab(copy, remembered)
  }

  #traceDisk(what: string, isDone: boolean): void {
    if (isDone) this.#cluster.simulation.trace('disk', `is ${what}`)
  }

  #throttle(page: SimPage, fault: Fault): void {
    page.clock.throttle(fault.other < 0.8 ? 1_000 : 60_000)
    this.#later(fault, () => page.clock.throttle(0))
  }

  /** Restarts the browser with up to `count` of its tabs, or with an empty one. */
  #restore(machine: SimMachine, count: number): void {
    const tabs = machine.tabs.slice(0, count)
    if (tabs.length === 0) return void this.#cluster.openTab(machine, null)
    for (const tab of machine.tabs.slice(count)) if (tab.page === null) machine.removeTab(tab)
    for (const tab of tabs) this.#reopen(machine, tab)
  }

  #freeze(page: SimPage, fault: Fault): void {
    page.freeze()
    this.#later(fault, () => {
      page.thaw()
      // A frozen browser fires `resume`, but a stalled renderer gives no notice.
      if (fault.other < 0.5) page.deliver(() => page.client?.suspended())
    })
  }

  /** A page that is still opening, or that cannot store, freezes without leaving. */
  #suspend(page: SimPage, fault: Fault): void {
    const { machines, simulation } = this.#cluster
    const { client, home, isFrozen } = page
    if (isFrozen || home.isGuest === true || client?.storageError !== null || client.phase.at === 'stopped') {
      return this.#freeze(page, fault)
    }
    page.suspend()
    simulation.after(fault.lasts, () => page.thaw())
    this.#later(fault, () => this.#reopen(machines[page.machine]!, page.seat))
  }

  #jump(page: SimPage, { lasts, other }: Fault): void {
    page.clock.jump(lasts)
    if (other < 0.5) page.deliver(() => page.client?.suspended())
  }

  #injectNetworkFault(kind: NetworkFault, fault: Fault): void {
    const { network } = this.#cluster
    if (kind === 'signaling') {
      network.signaling(false)
      return this.#later(fault, () => network.signaling(true))
    }
    const barrier = this.#barrier(kind, fault)
    if (kind === 'clog') network.clog(barrier, fault.lasts / 4)
    else network.block(barrier)
    return this.#later(fault, () => network.free(barrier))
  }

  /** Builds a barrier between two groups of tabs or machines, between one page and all others, or between two pages. */
  #barrier(kind: Exclude<NetworkFault, 'signaling'>, fault: Fault): Barrier {
    const [page, other] = [this.#page(fault), this.#page({ ...fault, who: fault.other })]
    // The barrier is evaluated twice per frame, so each endpoint's side is cached.
    const sides = new Map<Endpoint, number>()
    const sideOf = (endpoint: Endpoint): number => {
      const known = sides.get(endpoint)
      if (known !== undefined) return known
      const side = groupOf(fault.who < 0.5 ? endpoint.name : `machine ${endpoint.machine}`, fault)
      sides.set(endpoint, side)
      return side
    }
    switch (kind) {
      case 'one-way':
        return (from, to) => sideOf(from) < sideOf(to)
      case 'isolate':
        return (from, to) => from === page || to === page
      case 'cut-pair':
        return (from, to) => (from === page && to === other) || (from === other && to === page)
      case 'partition':
      case 'clog':
        return (from, to) => sideOf(from) !== sideOf(to)
      default:
        return unreachable(kind)
    }
  }

  #later({ lasts }: Fault, what: () => void): void {
    this.#cluster.simulation.after(lasts, () => {
      if (!this.#isOver) what()
    })
  }
}
