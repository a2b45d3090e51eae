/** A simulated browser on one device: its profile, locks and open tabs. */
import type { MachineId, NodeId } from '../host/ports.ts'
import type { SimClockOptions } from './clock.ts'
import { LockTable } from './locks.ts'
import type { PageDevice, SimPage, BrowserTab } from './page.ts'
import { Storage } from './storage.ts'
import type { Simulation } from './simulation.ts'

export class SimMachine implements PageDevice {
  readonly index: number
  readonly isGuest: boolean
  isKeeper: boolean | undefined = undefined
  id: MachineId
  clock: SimClockOptions
  storage = new Storage()
  locks: LockTable
  readonly tabs: BrowserTab[] = []
  readonly #simulation: Simulation
  #opened = 0

  constructor(simulation: Simulation, index: number, clock: SimClockOptions, isGuest = false) {
    this.#simulation = simulation
    this.index = index
    this.isGuest = isGuest
    this.id = simulation.randomId()
    this.clock = clock
    this.locks = new LockTable(simulation)
  }

  /** Deletes all stored data, including the machine id. Writes in flight are lost. */
  wipe(): void {
    this.id = this.#simulation.randomId()
    this.storage = new Storage()
    for (const tab of this.tabs) tab.remembered = null
  }

  /** Restores an earlier copy of the storage. Writes in flight are lost. */
  restore(storage: Storage): void {
    this.storage = storage
  }

  /** Moves the profile to another device, with a new clock and new locks. The old device is not used again. */
  moveTo(clock: SimClockOptions, storage: Storage): void {
    this.clock = clock
    this.storage = storage
    this.locks = new LockTable(this.#simulation)
  }

  get pages(): readonly SimPage[] {
    return this.tabs.flatMap(({ page }) => (page === null ? [] : [page]))
  }

  newTab(remembered: NodeId | null): BrowserTab {
    const tab: BrowserTab = { name: `${this.index + 1}.${++this.#opened}`, remembered, page: null, loads: 0 }
    this.tabs.push(tab)
    return tab
  }

  /** Adds the tab to the open tabs, unless it is already there. */
  addTab(tab: BrowserTab): void {
    if (!this.tabs.includes(tab)) this.tabs.push(tab)
  }

  /** Closes the tab, not only its page. */
  removeTab(tab: BrowserTab): void {
    const at = this.tabs.indexOf(tab)
    if (at >= 0) this.tabs.splice(at, 1)
  }
}
