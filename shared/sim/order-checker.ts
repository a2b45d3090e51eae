/**
 * Checks that the commands of a browser's successive pages are shown and applied in the order in which they were made
 * (C5). A command that never takes effect constrains nothing.
 */
import { commandId } from '../list/commands.ts'
import type { Index } from '../raft/types.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'
import type { Storage } from './storage.ts'

const SHOWN_IN_ORDER = "a browser's commands are shown in the order in which they were made"
const APPLIED_IN_ORDER = "a browser's commands are applied in the order in which they were made"

/** Pages of one browser, each of which had left before the next one opened. */
interface Succession {
  /** A second page has opened beside the last one. Either may hold the waiting commands, so they have no order. */
  isOver: boolean
  /** For each sequence, the last command in the order of making that was first applied in it. */
  readonly newest: Map<string, { readonly command: MadeCommand; readonly index: Index }>
}

interface MadeCommand {
  readonly id: string
  readonly number: number
  readonly succession: Succession
  awaitsConsent: boolean
}

export class OrderChecker {
  readonly #simulation: Simulation
  readonly #running = new Set<SimPage>()
  readonly #successions = new Map<Storage, Succession>()
  /** The commands that no page has applied yet. */
  readonly #waiting = new Map<string, MadeCommand>()
  readonly #pendingCounts = new WeakMap<SimPage, number>()
  #made = 0

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  opened(page: SimPage): void {
    this.#running.add(page)
    const succession = this.#successions.get(page.storage)
    if (succession === undefined || this.#isAlone(page)) return
    succession.isOver = true
    this.#successions.delete(page.storage)
  }

  left(page: SimPage): void {
    this.#running.delete(page)
  }

  made(page: SimPage, id: string): void {
    if (!this.#running.has(page) || !this.#isAlone(page)) return
    const succession = this.#successions.get(page.storage) ?? { isOver: false, newest: new Map() }
    this.#successions.set(page.storage, succession)
    this.#waiting.set(id, { id, number: ++this.#made, succession, awaitsConsent: false })
  }

  /** Only a command's first application counts: a merge may run it again, after newer ones. */
  applied(id: string, index: Index, cluster: string | null = null): void {
    const command = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (command === undefined || command.succession.isOver) return
    const sequence = `${cluster} ${command.awaitsConsent ? 'after consent' : 'at once'}`
    const newest = command.succession.newest.get(sequence)
    if (newest === undefined || newest.command.number < command.number) {
      command.succession.newest.set(sequence, { command, index })
    } else if (newest.index < index) {
      this.#simulation.fail(APPLIED_IN_ORDER, `${newest.command.id} at ${newest.index} overtook ${id} at ${index}`)
    }
  }

  /** A refusal by the app is an application too, although no state shows it. After a restore, it may run again. */
  refused(id: string): void {
    this.#waiting.delete(id)
  }

  /** Later commands may overtake these, which must still keep their order among themselves (C5d). */
  awaitConsent(ids: readonly string[]): void {
    for (const id of ids) {
      const command = this.#waiting.get(id)
      if (command !== undefined) command.awaitsConsent = true
    }
  }

  /** Checks the pending commands, which a list's page draws in this order. Call whenever the page may have changed. */
  checkShown(page: SimPage): void {
    const { client } = page
    if (client === null || client.proposals.count === this.#pendingCounts.get(page)) return
    this.#pendingCounts.set(page, client.proposals.count)
    let before: MadeCommand | undefined
    for (const { session, seq } of client.proposals.pending()) {
      const command = this.#waiting.get(commandId(session, seq))
      if (command === undefined || command.succession !== this.#successions.get(page.storage)) continue
      if (before !== undefined && before.number > command.number) {
        return this.#simulation.fail(SHOWN_IN_ORDER, `${page.name} shows ${before.id} before ${command.id}`)
      }
      before = command
    }
  }

  #isAlone(page: SimPage): boolean {
    return [...this.#running].every((other) => other === page || other.storage !== page.storage)
  }
}
