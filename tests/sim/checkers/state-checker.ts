/**
 * Invariant: connected members of one cluster that have applied the same index have the same state.
 *
 * After a cluster's storage was rolled back, two members can have different histories before they meet. They must then
 * detect that within `DETECTED_WITHIN`, counted while both are awake, connected and know a leader. In any other
 * cluster, the first difference is a violation.
 */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { ListReplica } from '../../../shared/list-client/list-replica.ts'
import type { Index } from '../../../shared/raft/types.ts'
import { hashOf } from '../../../shared/sim/prng.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from '../recovery/browsers.ts'

const DETECTED_WITHIN: Millis = 5_000
const TICK: Millis = 250

/** A state's hash, and its log time unless that is not comparable. */
type Hashes = Map<Index, { readonly hash: number; readonly time: number | null }>

export class StateChecker {
  /** How many times two members had different states within the tolerated time. */
  tolerated = 0
  readonly #browsers: Browsers
  readonly #hashes = new WeakMap<ListReplica, Hashes>()
  /** Since when each pair of pages has differed. */
  #differing: ReadonlyMap<string, Millis> = new Map()

  constructor(browsers: Browsers) {
    this.#browsers = browsers
    browsers.simulation.after(TICK, () => this.#tick())
  }

  /** Records a page's state hash. Call it after every step. */
  record(page: SimPage): void {
    const replica = replicaOf(page)
    if (replica === null || replica.lastApplied === 0) return
    const hashes: Hashes = this.#hashes.get(replica) ?? new Map()
    this.#hashes.set(replica, hashes)
    if (hashes.has(replica.lastApplied)) return
    // Avoids `snapshot()`, which would make the replica compare its checksums earlier than it does in production.
    const hash = hashOf(JSON.stringify([replica.agreed.view(), replica.table, replica.level]))
    // An older build that stops at a level entry has already taken that entry's log time.
    hashes.set(replica.lastApplied, { hash, time: replica.stop?.type === 'level' ? null : replica.time })
  }

  #tick(): void {
    const { pages, simulation } = this.#browsers
    const members = pages.filter(
      ({ isFrozen, client }) => !isFrozen && client?.phase.at === 'here' && hasKnownLeader(client.host.main),
    )
    const differing = new Map<string, Millis>()
    for (const [at, a] of members.entries()) {
      for (const b of members.slice(at + 1)) {
        const { cluster } = a.client!.host
        if (cluster === null || cluster !== b.client!.host.cluster || !areConnected(a, b)) continue
        const index = this.#difference(a, b)
        if (index === null) continue
        const pair = `${a.tab} ${b.tab}`
        const since = this.#differing.get(pair) ?? simulation.now
        if (since === simulation.now) this.tolerated++
        differing.set(pair, since)
        if (this.#browsers.isUnchecked(cluster) && simulation.now - since < DETECTED_WITHIN) continue
        const lists = [a, b].map((page) => `${page.name} has [${textsOf(page)}]`).join(', ')
        simulation.fail(
          'same index, same state',
          `different at ${index}, connected since ${since.toFixed(0)}: ${lists}`,
        )
      }
    }
    this.#differing = differing
    simulation.after(TICK, () => this.#tick())
  }

  /**
   * The newest index that both have applied, if their states differed there. A snapshot may have replaced older states.
   */
  #difference(a: SimPage, b: SimPage): Index | null {
    const [ours, theirs] = [a, b].map((page) => this.#hashes.get(replicaOf(page)!))
    const index = [...(ours?.keys() ?? [])].findLast((one) => theirs?.has(one))
    if (index === undefined) return null
    const [one, other] = [ours!.get(index)!, theirs!.get(index)!]
    const isSameTime = one.time === null || other.time === null || one.time === other.time
    return one.hash === other.hash && isSameTime ? null : index
  }
}

/**
 * The replica of the page's current cluster. During a cluster switch, `client.replica` is still that of the previous
 * one.
 */
export function replicaOf({ client }: SimPage): ListReplica | null {
  const replica = client?.host.options.replica
  return replica instanceof ListReplica ? replica : null
}

function areConnected(a: SimPage, b: SimPage): boolean {
  return a.client!.host.routes.peer(b.tab) !== null && b.client!.host.routes.peer(a.tab) !== null
}

function textsOf(page: SimPage): string {
  const { items } = replicaOf(page)!.agreed.view()
  return items.map(({ text }) => text).join()
}
