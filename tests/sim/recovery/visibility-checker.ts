/**
 * Invariant: an item that a browser has shown for a while stays visible there, whichever cluster its next page opens
 * in. The only exception is G5d.
 */
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { ownCopy } from '../../../shared/list-client/queries.ts'
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { ItemId } from '../../../shared/list/commands.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { ClusterId } from '../../../shared/wire/envelope.ts'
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
  /** The clusters in whose list the browser has shown the item. */
  readonly clusters: Set<ClusterId | null>
}

export class VisibilityChecker {
  readonly #browsers: ObservedBrowsers
  #checkedAt: Millis = 0
  readonly #known = new WeakMap<Storage, Map<ItemId, KnownText>>()
  readonly #arrived = new WeakSet<SimPage>()
  readonly #missingSince = new WeakMap<SimPage, Map<ItemId, Millis>>()
  /** For each page, the other clusters in which tabs of its browser closed while it was open. */
  readonly #closedElsewhere = new WeakMap<SimPage, readonly ClusterId[]>()
  /** Browsers whose tabs closed while in different clusters, and that have had no leader since (G5d). */
  readonly #split = new WeakSet<Storage>()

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
    for (const { isGuest, pages, storage } of machines) {
      if (this.#split.has(storage) && pages.some(({ nodes }) => nodes.some(hasKnownLeader))) this.#split.delete(storage)
      const [page, ...others] = pages
      // Only browsers with one tab are checked: of two, one may wait in a cluster that the other has left.
      if (page !== undefined && others.length === 0 && !isGuest && !page.isFrozen) this.#checkPage(page)
    }
  }

  /** Call this when a page closes or crashes. */
  closed(page: SimPage): void {
    const cluster = page.client?.host.cluster ?? null
    if (cluster === null) return
    if (this.#closedElsewhere.get(page)?.some((other) => other !== cluster)) this.#split.add(page.storage)
    for (const other of this.#browsers.machines[page.machine]!.pages) {
      if (other.client === null || other.client.host.cluster === cluster) continue
      this.#closedElsewhere.set(other, [...(this.#closedElsewhere.get(other) ?? []), cluster])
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
    const { cluster } = client.host
    for (const { id, text } of shown) {
      if (!known.has(id)) known.set(id, { text, since: simulation.now, clusters: new Set() })
      // During a switch, the page still shows the previous cluster's list.
      if (client.replica === client.currentReplica) known.get(id)!.clusters.add(cluster)
    }
    const ids = new Set(shown.map(({ id }) => id))
    for (const [id, { text, since, clusters }] of known) {
      if (ids.has(id)) missingSince.delete(id)
      else if (truth.isDeleted(id) || (!missingSince.has(id) && simulation.now - since < SEEN_MS)) known.delete(id)
      else if (this.#split.has(storage) && !clusters.has(cluster)) missingSince.delete(id)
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
