/**
 * A server that can keep the list. Its member is a page without a user, supervised by the product's code
 * (`shared/keeper`). Only what `server/keeper` adds to that is modelled here: when the list is opened, closed and
 * deleted.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { isNewer, type KeepDecision } from '../../../shared/keeper/decision.ts'
import {
  HAND_OVER_WITHIN,
  HeadlessMember,
  STOP_WITHIN,
  type ReasonToClose,
} from '../../../shared/keeper/headless-member.ts'
import { ListRepair } from '../../../shared/keeper/list-repair.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'

export interface KeeperEnvironment extends Pick<CheckedBrowsers, 'simulation' | 'tabs' | 'open'> {
  deleteList(machine: SimMachine): void
}

const CLOSE_AFTER: Millis = 60_000
const RETRY_AFTER: Millis = 2_000

export class SimKeeper {
  readonly machine: SimMachine
  readonly name: string
  isRunning = true
  readonly #deployment: KeeperEnvironment
  #member: HeadlessMember<ListClient> | null = null
  #repair: ListRepair | null = null
  /** When a tab was last in the room. */
  #usedAt: Millis = 0
  /** Called once the member that is being closed has left. */
  #onClosed: (() => void) | null = null
  /** A tab has refused the last member as a clone. */
  protected wasRestored = false

  constructor(deployment: KeeperEnvironment, machine: SimMachine) {
    this.#deployment = deployment
    this.machine = machine
    this.name = `server ${machine.index + 1}`
    machine.newTab(null)
  }

  get decision(): KeepDecision | null {
    return this.machine.storage.decision
  }

  get keeps(): boolean {
    return this.decision?.on === true
  }

  /** False while the member is being closed. Requests wait for that. */
  get isReady(): boolean {
    return this.isRunning && this.#onClosed === null
  }

  get #page(): SimPage | null {
    return this.machine.pages[0] ?? null
  }

  /**
   * Stores and carries out a Keep or Stop decision from a tab or the other server, if it is newer than the current one.
   */
  apply(decision: KeepDecision): void {
    if (!this.isReady || !isNewer(decision, this.decision)) return
    this.#deployment.simulation.trace(this.name, decision.on ? 'keeps the list' : 'stops keeping the list')
    this.machine.storage.decision = decision
    if (decision.on) this.open()
    else this.#close(STOP_WITHIN, () => this.#deployment.deleteList(this.machine))
  }

  /** Opens the list, if this server keeps it. Called when a tab enters the room. */
  open(): void {
    if (!this.isReady || !this.keeps || this.#page !== null) return
    const tab = this.machine.tabs[0]!
    tab.isHidden = false
    this.#member = null
    this.#usedAt = this.#deployment.simulation.now
    this.#deployment.open(this.machine, tab)
  }

  /** Loads the list in this page, as `serveList` does. */
  load(page: SimPage, open: (changed: () => void) => Promise<ListClient>): void {
    const { simulation } = this.#deployment
    const reports = {
      report: (_: string, why: string) => simulation.trace(this.name, `reports that ${why}`),
      resolve() {},
    }
    const repair = new ListRepair(page.options, reports, page.options.room)
    this.#repair = repair
    page.load(
      (changed) => repair.inspect().then(() => open(changed)),
      (client) => this.#supervise(page, client),
    )
  }

  #supervise(page: SimPage, client: ListClient): void {
    page.client = client
    this.#member = new HeadlessMember(client, {
      clock: page.clock,
      beginLeaving: () => void (page.seat.isHidden = true),
      leave: () => this.end(page),
      onFailure: (reason) => this.#deployment.simulation.after(0, () => this.#giveUp(page, reason)),
    })
    this.#member.update()
    if (this.wasRestored) this.#member.forceWhenPossible()
    this.wasRestored = false
  }

  /** Updates the member and the repair logic. Call it whenever the member may have changed. */
  update(): void {
    const [member, page] = [this.#member, this.#page]
    if (member === null) return
    member.update()
    void Promise.resolve().then(() => page?.isAlive === true && this.#repair?.update(member))
  }

  shutDown(isGraceful: boolean, onStopped: () => void): void {
    if (!this.isRunning) return
    this.#deployment.simulation.trace(this.name, isGraceful ? 'shuts down' : 'is killed')
    this.isRunning = this.wasRestored = false
    if (isGraceful && this.#onClosed === null) return this.#close(HAND_OVER_WITHIN, onStopped)
    this.#onClosed = null
    this.#page?.crash()
    onStopped()
  }

  start(): void {
    if (this.isRunning) return
    this.#deployment.simulation.trace(this.name, 'starts')
    this.isRunning = true
    this.machine.tabs[0]!.remembered = null
    if (!this.keeps && this.machine.storage.journals.size > 0) this.#deployment.deleteList(this.machine)
    if (this.#deployment.tabs.length > 0) this.open()
  }

  tick(): void {
    const { simulation, tabs } = this.#deployment
    if (tabs.length > 0) this.#usedAt = simulation.now
    if (this.isReady && simulation.now - this.#usedAt >= CLOSE_AFTER) this.#page?.leave()
  }

  #giveUp(page: SimPage, reason: ReasonToClose): void {
    if (!page.isAlive) return
    this.#deployment.simulation.trace(this.name, `closes the list: ${reason}`)
    this.wasRestored = reason === 'copied'
    this.end(page)
    this.#deployment.simulation.after(this.wasRestored ? 50 : RETRY_AFTER, () => this.open())
  }

  #close(timeout: Millis, onClosed: () => void): void {
    const [page, member] = [this.#page, this.#member]
    if (page === null) return onClosed()
    this.#onClosed = onClosed
    if (member === null) this.end(page)
    else page.deliver(() => void member.close(timeout))
  }

  protected end(page: SimPage, isGraceful = true): void {
    if (!page.isAlive) return
    const onClosed = this.#onClosed
    this.#onClosed = null
    if (isGraceful) page.leave()
    else page.crash()
    onClosed?.()
  }
}
