/** Simulated users who request linearizable reads from random tabs. */
import type { Millis } from '../host/ports.ts'
import { readList, type ListRead } from '../list-client/list-client.ts'
import type { Clients } from './clients.ts'
import type { Prng } from './prng.ts'
import { NAME, seenOf } from './client-history.ts'
import type { Oracle } from './oracle.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'

export class Readers {
  readonly #simulation: Simulation
  readonly #oracle: Oracle
  readonly #clients: Clients
  readonly #prng: Prng
  /** The number of unanswered reads per page. */
  readonly #waiting = new Map<SimPage, number>()

  constructor(simulation: Simulation, oracle: Oracle, clients: Clients) {
    this.#simulation = simulation
    this.#oracle = oracle
    this.#clients = clients
    this.#prng = simulation.prng('readers')
  }

  /** Reads from random pages, on average every `every` ms, until `until`. */
  startReading(pages: () => readonly SimPage[], every: Millis, until: Millis): void {
    this.#simulation.after(this.#prng.between(0, 2 * every), () => {
      if (this.#simulation.now > until) return
      const ready = pages().filter(mayRead)
      if (ready.length > 0) this.read(this.#prng.pick(ready))
      this.startReading(pages, every, until)
    })
  }

  read(page: SimPage): void {
    page.deliver(() => {
      const { client } = page
      if (client === null) return
      const { history } = this.#clients
      const agreed = this.#oracle.lastApplied
      const called = history.now()
      const subject = this.#subject()
      this.#waiting.set(page, this.waiting(page) + 1)
      if (this.#simulation.isTracing) this.#simulation.trace(page.name, `reads, with ${agreed} agreed`)
      void readList(client, 'linearizable').then((read) => {
        if (!page.isAlive) return
        this.#waiting.set(page, this.waiting(page) - 1)
        this.#oracle.read(page.name, read, agreed)
        history.recordRead(subject, seenIn(read, subject), { called, at: read.index })
      })
    })
  }

  waiting(page: SimPage): number {
    return this.#waiting.get(page) ?? 0
  }

  /** Picks the item, or the list's name, to check for linearizability. The read itself returns the whole list. */
  #subject(): string {
    const items = this.#clients.items
    return items.length === 0 || this.#prng.chance(0.2) ? NAME : this.#prng.pick(items)
  }
}

function seenIn({ name, items }: ListRead, subject: string): unknown {
  if (subject === NAME) return name
  return seenOf(items.find(({ id }) => id === subject) ?? null)
}

function mayRead({ isAlive, isFrozen, client }: SimPage): boolean {
  return isAlive && !isFrozen && client !== null
}
