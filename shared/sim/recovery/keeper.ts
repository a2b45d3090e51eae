/** A server that keeps the list: when it opens and closes its member, as `server/keeper` decides it. The member is a page without a user. */
import { isLed } from '../../host/hosted-nodes.ts'
import type { Millis } from '../../host/ports.ts'
import { isCopied } from '../../life/options.ts'
import { ListLives } from '../../open-list/list-lives.ts'
import { configurationOf, isChangeInFlight } from '../../raft/node.ts'
import type { SimMachine } from '../machine.ts'
import { ROOM } from '../page.ts'
import type { SimPage } from '../page.ts'
import type { Deployment } from './deployment.ts'

const CLOSE_AFTER: Millis = 60_000
const AGAIN_AFTER: Millis = 60_000
const HAND_OVER_WITHIN: Millis = 2_000
const FORGET_WITHIN: Millis = 15_000
const GO_ON_EVERY: Millis = 1_000

export class SimKeeper {
  readonly machine: SimMachine
  readonly name: string
  isRunning = true
  readonly #deployment: Deployment
  /** When a tab was last in the room. */
  #usedAt: Millis = 0
  #closing: { readonly by: Millis; readonly closed: () => void } | null = null
  #failed: SimPage | null = null

  constructor(deployment: Deployment, machine: SimMachine) {
    this.#deployment = deployment
    this.machine = machine
    this.name = `server ${machine.index + 1}`
    machine.newTab(null)
  }

  get keeps(): boolean {
    return this.machine.storage.lists.has(ROOM)
  }

  get #page(): SimPage | null {
    return this.machine.pages[0] ?? null
  }

  keep(): void {
    if (!this.isRunning || this.keeps || this.#closing !== null) return
    this.#deployment.world.trace(this.name, 'keeps the list')
    this.machine.storage.lists.set(ROOM, { room: ROOM, secret: '', name: '', visitedAt: 0, items: 0, pending: 0, agreedAt: null })
    this.open()
  }

  forget(): void {
    if (!this.isRunning || !this.keeps || this.#closing !== null) return
    this.#deployment.world.trace(this.name, 'stops keeping the list')
    this.#close(FORGET_WITHIN, () => this.#deployment.deleteList(this.machine))
  }

  /** A tab has entered the room. */
  open(): void {
    if (!this.isRunning || !this.keeps || this.#page !== null) return
    const seat = this.machine.tabs[0]!
    seat.isHidden = false
    this.#usedAt = this.#deployment.world.now
    this.#deployment.open(this.machine, seat)
  }

  shutDown(isGraceful: boolean, closed: () => void): void {
    if (!this.isRunning) return
    this.#deployment.world.trace(this.name, isGraceful ? 'shuts down' : 'is killed')
    this.isRunning = false
    if (isGraceful && this.#closing === null) return this.#close(HAND_OVER_WITHIN, closed)
    this.#closing = null
    this.#page?.crash()
    closed()
  }

  start(): void {
    if (this.isRunning) return
    this.#deployment.world.trace(this.name, 'starts')
    this.isRunning = true
    this.machine.tabs[0]!.remembered = null
    if (this.#deployment.tabs.length > 0) this.open()
  }

  tick(): void {
    const { world, tabs } = this.#deployment
    const page = this.#page
    if (tabs.length > 0) this.#usedAt = world.now
    if (page === null) return
    if (this.#closing !== null) return this.#finishClosing(page)
    if (world.now - this.#usedAt >= CLOSE_AFTER) return page.leave()
    const phase = page.life?.phase
    if (phase?.at !== 'stopped' || this.#failed === page) return
    this.#failed = page
    page.leave()
    world.after(isCopied(phase) ? 100 : AGAIN_AFTER, () => {
      this.open()
      if (isCopied(phase) && this.#page !== null) this.#goOn(this.#page)
    })
  }

  #goOn(page: SimPage): void {
    page.deliver(() => {
      const { life } = page
      if (life !== null && isLed(life.host.main)) return
      if (life instanceof ListLives && life.canGoOn) void life.goOn()
      this.#deployment.world.after(life === null ? 50 : GO_ON_EVERY, () => this.#goOn(page))
    })
  }

  #close(timeout: Millis, closed: () => void): void {
    const page = this.#page
    if (page === null) return closed()
    this.#closing = { by: this.#deployment.world.now + timeout, closed }
    page.seat.isHidden = true
    page.deliver(() => page.life?.host.announce())
    this.#finishClosing(page)
  }

  #finishClosing(page: SimPage): void {
    const { by, closed } = this.#closing!
    if (isNeeded(page) && this.#deployment.world.now < by) return
    this.#closing = null
    page.leave()
    closed()
  }
}

function isNeeded({ life }: SimPage): boolean {
  const main = life?.host.main ?? null
  if (main === null || life?.host.routes.peers.length === 0) return false
  if (main.role.name !== 'leader') return main.log.termAt(main.commitIndex) !== main.currentTerm
  return configurationOf(main).voters.length <= 2 || isChangeInFlight(main) || main.role.transfer !== null
}
