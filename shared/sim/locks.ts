/**
 * Simulated Web Locks of one machine, and which page hosts which node. A dead page's locks are released after a short
 * delay.
 */
import type { Millis, NodeId } from '../host/ports.ts'
import type { HeldLock, Locks } from '../supervisor/ports.ts'
import type { Prng } from './prng.ts'
import type { Endpoint } from './transport.ts'
import type { Simulation } from './simulation.ts'

const ANSWER_MS: Millis = 200
/** The share of `ask` calls that a busy host answers too late. */
const LATE_ANSWERS = 0.1

interface Holding {
  readonly page: Endpoint
}

interface LockRequest {
  readonly page: Endpoint
  readonly grant: () => void
  isOff: boolean
}

/** The browser-wide lock state that all pages of a machine share. */
export class LockTable {
  readonly #simulation: Simulation
  readonly #held = new Map<string, Holding>()
  readonly #waiting = new Map<string, LockRequest[]>()
  readonly #watchers = new Map<string, (() => void)[]>()
  readonly #hosts = new Map<Endpoint, ReadonlySet<NodeId>>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  get names(): ReadonlySet<string> {
    return new Set(this.#held.keys())
  }

  isFree(name: string): boolean {
    return !this.#held.has(name)
  }

  take(name: string, page: Endpoint): Holding {
    const holding = { page }
    this.#held.set(name, holding)
    return holding
  }

  wait(name: string, waiting: LockRequest): void {
    this.#waiting.set(name, [...(this.#waiting.get(name) ?? []), waiting])
  }

  /** Calls back once, when the lock is released. Does not take it. */
  watch(name: string, check: () => void): void {
    this.#watchers.set(name, [...(this.#watchers.get(name) ?? []), check])
  }

  free(name: string, holding: Holding): void {
    if (this.#held.get(name) !== holding) return
    this.#held.delete(name)
    const watchers = this.#watchers.get(name) ?? []
    this.#watchers.delete(name)
    for (const check of watchers) check()
    const queue = (this.#waiting.get(name) ?? []).filter(({ isOff, page }) => !isOff && page.isAlive)
    const next = queue.shift()
    if (queue.length === 0) this.#waiting.delete(name)
    else this.#waiting.set(name, queue)
    next?.grant()
  }

  /** Releases a dead page's locks after `delay`, the time that the browser takes to notice. */
  freeAll(page: Endpoint, delay: Millis): void {
    this.#hosts.delete(page)
    this.#simulation.after(delay, () => {
      for (const [name, holding] of this.#held) if (holding.page === page) this.free(name, holding)
    })
  }

  answerFor(page: Endpoint, nodes: readonly NodeId[]): void {
    this.#hosts.set(page, new Set(nodes))
  }

  isHosted(node: NodeId): boolean {
    for (const [page, nodes] of this.#hosts) if (page.isAlive && !page.isFrozen && nodes.has(node)) return true
    return false
  }
}

export class SimLocks implements Locks {
  /** Every lock that this page has held, including those that it has released. */
  readonly granted = new Set<string>()
  readonly #table: LockTable
  readonly #page: Endpoint
  readonly #simulation: Simulation
  readonly #prng: Prng
  /** The lock names that this page released at `at`. A request made in the same task may get ahead of the release. */
  #released = { at: -1, names: new Set<string>() }

  constructor(table: LockTable, page: Endpoint, simulation: Simulation) {
    this.#table = table
    this.#page = page
    this.#simulation = simulation
    this.#prng = simulation.prng(`locks ${page.tab}`)
  }

  take(name: string, timeout: Millis): Promise<HeldLock | null> {
    this.#simulation.activity++
    const { at, names } = this.#released
    if (timeout <= 0 && at === this.#simulation.now && names.has(name) && this.#prng.chance(0.5)) {
      return this.#later(0.2, () => null)
    }
    return new Promise((resolve) => {
      const grant = (): void => {
        const holding = this.#table.take(name, this.#page)
        this.granted.add(name)
        this.#page.answer(() => resolve({ release: () => this.#release(name, holding) }))
      }
      this.#simulation.after(0.2, () => {
        if (!this.#page.isAlive) return
        if (this.#table.isFree(name)) return grant()
        if (timeout <= 0) return this.#page.answer(() => resolve(null))
        const waiting = { page: this.#page, grant, isOff: false }
        this.#table.wait(name, waiting)
        this.#simulation.after(timeout, () => {
          waiting.isOff = true
          this.#page.answer(() => resolve(null))
        })
      })
    })
  }

  held(): Promise<ReadonlySet<string>> {
    return this.#later(0.3, () => this.#table.names)
  }

  whenFree(name: string, callback: () => void): () => void {
    let isStopped = false
    const check = (): void => {
      if (isStopped || !this.#page.isAlive) return
      if (this.#table.isFree(name)) return this.#page.deliver(() => (isStopped ? undefined : callback()))
      this.#table.watch(name, check)
    }
    this.#simulation.after(0.2, check)
    return () => {
      isStopped = true
    }
  }

  ask(node: NodeId): Promise<boolean> {
    this.#simulation.activity++
    return new Promise((resolve) => {
      this.#simulation.after(3, () => {
        const isAnswered = this.#table.isHosted(node) && !this.#prng.chance(LATE_ANSWERS)
        if (isAnswered) return this.#page.answer(() => resolve(true))
        this.#simulation.after(ANSWER_MS - 3, () => this.#page.answer(() => resolve(false)))
      })
    })
  }

  answerFor(nodes: readonly NodeId[]): void {
    this.#table.answerFor(this.#page, nodes)
  }

  #release(name: string, holding: Holding): void {
    const { now } = this.#simulation
    if (this.#released.at !== now) this.#released = { at: now, names: new Set() }
    this.#released.names.add(name)
    this.#table.free(name, holding)
  }

  #later<T>(delay: Millis, check: () => T): Promise<T> {
    this.#simulation.activity++
    return new Promise((resolve) => {
      this.#simulation.after(delay, () => {
        const seen = check()
        this.#page.answer(() => resolve(seen))
      })
    })
  }
}
