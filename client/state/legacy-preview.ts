/**
 * A read-only preview of the list, lent by a tab of protocol 6 or older while there is no leader. It is never stored,
 * and has its own state machine so that nothing in it counts as agreed. Remove together with protocol 6.
 */
import type { Lent } from '../../shared/host/state-transfer.ts'
import { connectedTabsOf, lentTo, missingOf } from '../../shared/list-client/queries.ts'
import type { Hosting } from '../../shared/list-client/queries.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import type { Person } from '../../shared/supervisor/ports.ts'
import { REPLICA } from '../../shared/limits.ts'
import { majorityOf } from '../../shared/raft/quorum.ts'
import type { Item, ItemId } from '../view.ts'

export interface PreviewPage {
  readonly name: string
  readonly items: readonly Item[]
  readonly from: Person
  /** The log time of its newest entry. */
  readonly asOf: number
}

/** Voters that are not connected. `needed` of them would complete a majority. */
export interface Missing {
  readonly nodes: readonly { readonly node: string; readonly person: Person | null }[]
  readonly needed: number
}

export class LegacyPreview {
  readonly #client: Hosting
  #page: PreviewPage | null = null
  #lent: Lent | null = null
  #items: ReadonlyMap<ItemId, Item> = new Map()

  constructor(client: Hosting) {
    this.#client = client
  }

  /** Null until a peer has lent a readable state. */
  get page(): PreviewPage | null {
    const { lent } = lentTo(this.#client)
    if (lent !== null && lent !== this.#lent) this.#decode(lent)
    return this.#page
  }

  get missing(): Missing {
    const { voters } = lentTo(this.#client)
    const nodes = missingOf(this.#client, voters)
    return { nodes, needed: Math.max(majorityOf(voters.length) - (voters.length - nodes.length), 1) }
  }

  /** Decodes a lent state. A state of a newer level cannot be read and is ignored. */
  #decode(lent: Lent): void {
    this.#lent = lent
    const replica = new ListReplica(REPLICA)
    if (!replica.restore(lent.bytes) || replica.stop !== null || replica.lastApplied !== lent.index) return
    const { name, items } = replica.agreed.view()
    const drawn = items.map(({ id, text, revision, done, heading }): Item => {
      const before = this.#items.get(id)
      const isSame =
        before !== undefined &&
        before.text === text &&
        before.revision === revision &&
        before.done === done &&
        before.heading === heading
      return isSame ? before : { id, text, revision, done, ...(heading && { heading }), status: { is: 'agreed' } }
    })
    this.#items = new Map(drawn.map((item) => [item.id, item]))
    const from = connectedTabsOf(this.#client).tabs.find(({ id }) => id === lent.from)?.person ?? {
      id: lent.from,
      name: '',
    }
    this.#page = { name, items: drawn, from, asOf: replica.time }
  }
}
