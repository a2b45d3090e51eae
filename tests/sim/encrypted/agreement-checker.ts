/**
 * Invariants that hold across time, also between tabs that never meet, until a fault hits the server's storage. Only
 * tabs are observed, because a keeper's memory may be ahead of its log.
 */
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { commandId, type CommandId, type ItemId } from '../../../shared/list/commands.ts'
import type { Index } from '../../../shared/raft/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { hashOf } from '../../../shared/sim/prng.ts'
import type { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { replicaOf } from '../checkers/state-checker.ts'

export class AgreementChecker {
  readonly clusters = new Set<string>()
  /** Items that users only take and never release, with the take that won. */
  readonly contested = new Map<ItemId, CommandId | null>()
  /** How many linearizable reads were checked. */
  reads = 0
  readonly #browsers: CheckedBrowsers
  readonly #states = new Map<string, number>()
  readonly #positions = new WeakMap<SimPage, string>()
  /** For each session, the number of the last addition that a tab has applied. */
  readonly #added = new Map<string, number>()
  #lastApplied: Index = 0

  constructor(browsers: CheckedBrowsers) {
    this.#browsers = browsers
  }

  /** A Stop may force a new cluster, which gives up the single order. */
  get #hasOneOrder(): boolean {
    return this.#browsers.storageFaults === 0 && this.clusters.size === 1
  }

  record(page: SimPage): void {
    const [replica, cluster] = [replicaOf(page), page.client?.host.cluster ?? null]
    if (replica === null || cluster === null) return
    const position = `${replica.lastApplied} of ${cluster}`
    if (this.#positions.get(page) === position) return
    this.#positions.set(page, position)
    this.clusters.add(cluster)
    if (this.#browsers.storageFaults > 0) return
    this.#lastApplied = Math.max(this.#lastApplied, replica.lastApplied)
    const state = hashOf(JSON.stringify([replica.agreed.view(), replica.table, replica.time]))
    if ((this.#states.get(position) ?? state) !== state) {
      this.#browsers.simulation.fail('same index, same state', `${page.name} differs at ${position}`)
    }
    this.#states.set(position, state)
  }

  applied({ session, seq, command, result }: AppliedCommand): void {
    if (command.type === 'add') this.#added.set(session, Math.max(seq, this.#added.get(session) ?? 0))
    if (command.type !== 'take' || !result.ok || !this.contested.has(command.id) || !this.#hasOneOrder) return
    const id = commandId(session, seq)
    const winner = this.contested.get(command.id) ?? id
    if (winner !== id) this.#browsers.simulation.fail('a take has one winner', `${winner} and ${id} both won`)
    this.contested.set(command.id, winner)
  }

  /** An agreed addition that only the `erased` copies have, or null. */
  lostWith(erased: readonly ListReplica[], remaining: readonly ListReplica[]): CommandId | null {
    for (const [session, seq] of this.#added) {
      const has = (copy: ListReplica): boolean => copy.lastSeq(session) >= seq
      if (erased.some(has) && !remaining.some(has)) return commandId(session, seq)
    }
    return null
  }

  async read(client: ListClient): Promise<void> {
    const least = this.#lastApplied
    const { index } = await client.read('linearizable')
    if (!this.#hasOneOrder) return
    this.reads++
    if (index < least) this.#browsers.simulation.fail('no stale read', `read ${index} after a tab applied ${least}`)
  }
}
