/**
 * Holds the copies from a list's earlier links that have other people's edits, until the user accepts or declines those
 * (G25). Each is the journal of a node that never runs. The answer hands the node to the reconciler, which merges and
 * deletes it.
 */
import type { Millis, NodeId } from '../host/ports.ts'
import { createSeededNode } from '../supervisor/create-node.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { Person } from '../supervisor/ports.ts'
import {
  findHeldCopy,
  putHeldCopy,
  splitRecords,
  type HeldCopyRecord,
  type RecordsByKind,
} from '../supervisor/records.ts'
import { readJournal, replayLog, storedLog } from '../supervisor/stored-log.ts'
import { ListReplica } from './list-replica.ts'
import { withheldChanges, type WithheldChange } from './withheld-changes.ts'

export interface ConsentRequest {
  /** Pass these to `answer`, so that it covers only what the user was shown. */
  readonly copies: readonly NodeId[]
  readonly changes: readonly WithheldChange[]
  /** The people that this browser knew under the earlier links. */
  readonly people: readonly Person[]
}

interface HoldingClient {
  readonly currentReplica: ListReplica
  reconcile(): void
}

interface HeldCopy {
  readonly replica: ListReplica
  readonly people: readonly Person[]
  /** The last comparison, and the state of the list that it holds for. */
  compared: { readonly list: ListReplica; readonly index: number; readonly changes: readonly WithheldChange[] } | null
}

/** While a copy is held, another tab may answer, and its authors may bring their edits themselves. */
const POLL_MS: Millis = 1_000
const LOCK_TIMEOUT_MS: Millis = 5_000

export class HeldCopies {
  /** Null if there is nothing to ask. The same object until it changes. */
  request: ConsentRequest | null = null
  readonly #options: SupervisorOptions
  readonly #client: HoldingClient
  readonly #changed: () => void
  /** Null for a journal that cannot be read. */
  readonly #copies = new Map<NodeId, HeldCopy | null>()
  #cancelPoll: (() => void) | null = null
  #isClosed = false

  constructor(options: SupervisorOptions, client: HoldingClient, changed: () => void) {
    this.#options = options
    this.#client = client
    this.#changed = changed
  }

  /**
   * Stores the state of an old node, if it has changes by other people that the list lacks. Rejects if storage fails.
   */
  async hold(old: NodeId, people: readonly Person[]): Promise<void> {
    const { registry, room, disk, clock, randomId } = this.#options
    const read = await this.#read(old)
    if (
      read === null ||
      withheldChanges(read.replica, this.#client.currentReplica, (await registry.person()).id).length === 0
    ) {
      return
    }
    const { replica, cluster } = read
    const identity = {
      node: randomId(),
      machine: await registry.machine(),
      cluster,
      nonce: randomId(),
      at: Math.round(clock.wall()),
    }
    const created = await createSeededNode(disk, identity, replica)
    if (created?.ok !== true) throw new Error('the old copy was not stored')
    created.value.journal.close()
    const place = { node: identity.node, room, cluster, lastTerm: 1, lastIndex: replica.lastApplied, incarnation: 1 }
    await putHeldCopy(registry, place, people)
  }

  /** The first answer of any tab counts. Rejects if storage fails, and the request then stays. */
  async answer(copies: readonly NodeId[], isAccepted: boolean): Promise<void> {
    const { registry, room, locks } = this.#options
    const lock = await locks?.take(`answer:${room}`, LOCK_TIMEOUT_MS)
    if (!lock) throw new Error('another tab holds the lock')
    try {
      for (const node of copies) {
        const held = await findHeldCopy(registry, room, node)
        if (held === undefined) continue
        await registry.putNode({ ...held.record, isCopied: true, isFormer: true, merges: isAccepted ? 'all' : 'own' })
      }
    } finally {
      lock.release()
    }
    for (const node of copies) this.#copies.delete(node)
    this.#publish()
    if (!this.#isClosed) this.#client.reconcile()
  }

  /** The changes in these held copies. Null until all have been compared with the list. */
  changesIn(held: readonly HeldCopyRecord[]): readonly WithheldChange[] | null {
    const changes = held.map(({ record }) => this.#copies.get(record.node)?.compared?.changes)
    return changes.every((some) => some !== undefined) ? changes.flat() : null
  }

  /** Call with the list's registry records whenever they are read. */
  handleRecords({ heldCopies }: RecordsByKind): void {
    if (this.#cancelPoll === null && heldCopies.length > 0) this.#pollAfter(0)
  }

  close(): void {
    this.#isClosed = true
    this.#cancelPoll?.()
  }

  #pollAfter(delay: Millis): void {
    const { clock } = this.#options
    if (!this.#isClosed) this.#cancelPoll = clock.wake(clock.now() + delay, () => void this.#poll())
  }

  async #poll(): Promise<void> {
    // After a storage error, the next poll tries again.
    const holdsAny = await this.#update().catch(() => true)
    this.#cancelPoll = null
    if (holdsAny) this.#pollAfter(POLL_MS)
  }

  /** Returns true if a copy was held. */
  async #update(): Promise<boolean> {
    const { registry, room } = this.#options
    const person = await registry.person()
    const { heldCopies } = splitRecords(await registry.nodes(room))
    for (const node of this.#copies.keys()) {
      if (!heldCopies.some(({ record }) => record.node === node)) this.#copies.delete(node)
    }
    for (const { record, people } of heldCopies.filter((held) => !this.#copies.has(held.record.node))) {
      const read = await this.#read(record.node)
      this.#copies.set(record.node, read && { replica: read.replica, people, compared: null })
    }
    const list = this.#client.currentReplica
    const index = list.lastApplied
    for (const copy of this.#copies.values()) {
      if (copy !== null && index > 0 && (copy.compared?.list !== list || copy.compared.index !== index)) {
        copy.compared = { list, index, changes: withheldChanges(copy.replica, list, person.id) }
      }
    }
    this.#publish()
    const settled = [...this.#copies].flatMap(([node, copy]) =>
      copy === null || copy.compared?.changes.length === 0 ? node : [],
    )
    if (settled.length > 0) await this.answer(settled, false)
    return heldCopies.length > 0
  }

  #publish(): void {
    const copies = [...this.#copies].flatMap(([node, copy]) =>
      copy?.compared ? { node, ...copy, ...copy.compared } : [],
    )
    // The nodes of one browser mostly have the same changes.
    const changes = [
      ...new Map(copies.flatMap((copy) => copy.changes).map((change) => [JSON.stringify(change), change])).values(),
    ]
    const people = copies.flatMap((copy) => copy.people)
    const request = changes.length === 0 ? null : { copies: copies.map(({ node }) => node), changes, people }
    if (this.#isClosed || JSON.stringify(request) === JSON.stringify(this.request)) return
    this.request = request
    this.#changed()
  }

  /** Null if the journal is missing or damaged. Rejects if it may be readable later, or by a newer build. */
  async #read(node: NodeId): Promise<{ readonly replica: ListReplica; readonly cluster: string } | null> {
    const read = await readJournal(this.#options.disk, node)
    if (!read.ok && read.error !== 'unanswered') return null
    const replica = read.ok ? replayLog(new ListReplica(this.#options.replication), storedLog(read.value)) : null
    if (!read.ok || replica === null) throw new Error('the old copy cannot be read now')
    return { replica, cluster: read.value.cluster }
  }
}
