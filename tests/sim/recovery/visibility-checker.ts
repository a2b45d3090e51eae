/** What a person has seen for a while in a browser must stay visible there, in whichever cluster its next page opens. */
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { ownCopy } from '../../../shared/list-client/queries.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { ItemId } from '../../../shared/list/commands.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { HistoryChecker } from './edit-checker.ts'

const EVERY: Millis = 500
/** By then, the browser has stored that an item is agreed. */
const SEEN: Millis = 6_000
/** Longer than a tab waits for a leader before it moves, and for its own items there. */
const LACKED: Millis = 16_000

interface SightedFleet {
  readonly machines: readonly SimMachine[]
  readonly restored: number
  readonly truth: HistoryChecker
  readonly simulation: Simulation
}

interface KnownText {
  readonly text: string
  readonly since: Millis
}

export class VisibilityChecker {
  readonly #browsers: SightedFleet
  #lookedAt: Millis = 0
  readonly #known = new WeakMap<Storage, Map<ItemId, KnownText>>()
  readonly #arrived = new WeakSet<SimPage>()
  readonly #lacks = new WeakMap<SimPage, Map<ItemId, Millis>>()

  constructor(browsers: SightedFleet) {
    this.#browsers = browsers
  }

  /** Call whenever a page may look different. */
  look(): void {
    const { machines, restored, simulation } = this.#browsers
    if (simulation.now - this.#lookedAt < EVERY) return
    this.#lookedAt = simulation.now
    // Nobody expects of an old backup that it has everything.
    if (restored > 0) return
    for (const { isGuest, pages } of machines) {
      const [page, ...others] = pages
      // Of two tabs, one may wait in a cluster that the other has left.
      if (page !== undefined && others.length === 0 && !isGuest && !page.isFrozen) this.#lookAt(page)
    }
  }

  /** The browser has lost its copies. */
  forget(storage: Storage): void {
    this.#known.delete(storage)
  }

  #lookAt(page: SimPage): void {
    const { truth, simulation } = this.#browsers
    const { client, storage } = page
    if (!(client instanceof ListClient) || !this.#hasArrived(page, client)) return
    const known = this.#known.get(storage) ?? new Map<ItemId, KnownText>()
    const lacks = this.#lacks.get(page) ?? new Map<ItemId, Millis>()
    this.#known.set(storage, known)
    this.#lacks.set(page, lacks)
    const shown = client.replica.agreed.view().items
    for (const { id, text } of shown) if (!known.has(id)) known.set(id, { text, since: simulation.now })
    const ids = new Set(shown.map(({ id }) => id))
    for (const [id, { text, since }] of known) {
      if (ids.has(id)) lacks.delete(id)
      else if (truth.isDeleted(id) || (!lacks.has(id) && simulation.now - since < SEEN)) known.delete(id)
      else if (!lacks.has(id)) lacks.set(id, simulation.now)
      else if (simulation.now - lacks.get(id)! >= LACKED)
        simulation.fail('what was seen stays visible', `${page.name} lacks "${text}" (${id})`)
    }
  }

  /** The page shows its copy as the list. */
  #hasArrived(page: SimPage, client: ListClient): boolean {
    const copy = ownCopy(client)
    const isWhole = copy !== null && copy.isMember && copy.committedElsewhere > 0 && client.replica.lastApplied >= copy.committedElsewhere
    if (client.replica.lastApplied > 0 && (client.hadStored || isWhole)) this.#arrived.add(page)
    // A page of an older build cannot read all of a newer list, and asks its user to reload.
    return this.#arrived.has(page) && client.phase.at === 'here' && client.replica.stop === null
  }
}
