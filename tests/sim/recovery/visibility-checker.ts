/**
 * Invariant: an item that a browser has shown for a while stays visible there, whichever cluster its next page opens
 * in.
 */
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { ownCopy } from '../../../shared/list-client/queries.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { ItemId } from '../../../shared/list/commands.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { HistoryChecker } from './edit-checker.ts'

const INTERVAL_MS: Millis = 500
/** After an item has been visible for this long, the browser has stored that it is agreed. */
const SEEN_MS: Millis = 6_000
/**
 * How long a seen item may be missing. Longer than a tab waits for a leader before it switches clusters, and then for
 * its own items.
 */
const MISSING_MAX_MS: Millis = 16_000

interface ObservedBrowsers {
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
  readonly #browsers: ObservedBrowsers
  #checkedAt: Millis = 0
  readonly #known = new WeakMap<Storage, Map<ItemId, KnownText>>()
  readonly #arrived = new WeakSet<SimPage>()
  readonly #missingSince = new WeakMap<SimPage, Map<ItemId, Millis>>()

  constructor(browsers: ObservedBrowsers) {
    this.#browsers = browsers
  }

  /** Checks all browsers, at most once per `INTERVAL_MS`. Call it whenever a page may have changed. */
  check(): void {
    const { machines, restored, simulation } = this.#browsers
    if (simulation.now - this.#checkedAt < INTERVAL_MS) return
    this.#checkedAt = simulation.now
    // A restored backup is not expected to have every item.
    if (restored > 0) return
    for (const { isGuest, pages } of machines) {
      const [page, ...others] = pages
      // Only browsers with one tab are checked: of two, one may wait in a cluster that the other has left.
      if (page !== undefined && others.length === 0 && !isGuest && !page.isFrozen) this.#checkPage(page)
    }
  }

  /** Forgets what a browser has shown, because it lost its journals. */
  forget(storage: Storage): void {
    this.#known.delete(storage)
  }

  #checkPage(page: SimPage): void {
    const { truth, simulation } = this.#browsers
    const { client, storage } = page
    if (!(client instanceof ListClient) || !this.#hasArrived(page, client)) return
    const known = this.#known.get(storage) ?? new Map<ItemId, KnownText>()
    const missingSince = this.#missingSince.get(page) ?? new Map<ItemId, Millis>()
    this.#known.set(storage, known)
    this.#missingSince.set(page, missingSince)
    const shown = client.replica.agreed.view().items
    for (const { id, text } of shown) if (!known.has(id)) known.set(id, { text, since: simulation.now })
    const ids = new Set(shown.map(({ id }) => id))
    for (const [id, { text, since }] of known) {
      if (ids.has(id)) missingSince.delete(id)
      else if (truth.isDeleted(id) || (!missingSince.has(id) && simulation.now - since < SEEN_MS)) known.delete(id)
      else if (!missingSince.has(id)) missingSince.set(id, simulation.now)
      else if (simulation.now - missingSince.get(id)! >= MISSING_MAX_MS) {
        simulation.fail('what was seen stays visible', `${page.name} lacks "${text}" (${id})`)
      }
    }
  }

  /** True if the page has finished joining and shows its replica as the list. */
  #hasArrived(page: SimPage, client: ListClient): boolean {
    const copy = ownCopy(client)
    const isCaughtUp =
      copy !== null &&
      copy.isMember &&
      copy.committedElsewhere > 0 &&
      client.replica.lastApplied >= copy.committedElsewhere
    if (client.replica.lastApplied > 0 && (client.hadStored || isCaughtUp)) this.#arrived.add(page)
    // A page of an older build cannot read all of a newer list, and asks its user to reload.
    return this.#arrived.has(page) && client.phase.at === 'here' && client.replica.stop === null
  }
}
