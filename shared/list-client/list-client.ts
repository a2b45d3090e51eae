/** One list in one tab, across its clusters, with the conflicts between them. */
import type { CommandResult } from '../list/commands.ts'
import type { Conflict, RecordedConflict, Resolve } from '../list/conflicts.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { personOf } from '../replica/session-name.ts'
import { packCommand } from '../wire/commands.ts'
import { planConflicts } from './conflict-plan.ts'
import { asRecorded, conflictsIn, forgetConflict } from './conflicts.ts'
import { listKind, reachableLevel, type ListWatch } from './recovery-strategy.ts'
import { ClusterClient, type ClusterClientEvents } from '../recovery/cluster-client.ts'
import type { ListClientApi } from './queries.ts'
import type { ListReplica } from './list-replica.ts'
import { shownTo, type OpenConflict } from './shown-conflicts.ts'
import { packUnion } from './union-plan.ts'
import type { Host } from '../host/host.ts'
import type { Item } from '../list/list.ts'
import type { Index } from '../raft/types.ts'

export type ListClientEvents = ListWatch & Pick<ClusterClientEvents, 'moved'>

export class ListClient extends ClusterClient<CommandResult, ListReplica> implements ListClientApi {
  readonly #in: Pick<SupervisorOptions, 'registry' | 'room'>
  readonly #changed: () => void
  /** The conflicts in this browser's registry, each as the list would record it. */
  #stored = new Map<Conflict, RecordedConflict>()
  #shown: readonly OpenConflict[] = []
  /** True for a keeper that is open, unless it is publishing already. */
  #canPublish = false

  private constructor(options: SupervisorOptions, changed: () => void, watch: ListClientEvents) {
    super(options, listKind(options.replication, watch), { changed, moved: watch.moved, stored: (records) => this.#note(records) })
    this.#in = options
    this.#changed = changed
  }

  static async open(options: SupervisorOptions, changed: () => void, watch: ListClientEvents = {}): Promise<ListClient> {
    const list = await new ListClient(options, changed, watch).begin()
    list.#canPublish = options.device === 'server'
    return list
  }

  /** See `readList`. A read that waits for a leader continues to wait in another cluster. */
  read(by: Consistency): Promise<ListRead> {
    return by === 'local' ? readList(this, by) : this.ask((client) => readList(client, by))
  }

  /** The conflicts that this page shows until its user calls `decide`. The same array until they change. */
  get conflicts(): readonly OpenConflict[] {
    const { replica, proposals, host } = this
    const recorded = replica.conflicts.open
    if (recorded.length + this.#stored.size + this.#shown.length === 0) return this.#shown
    const person = personOf(proposals.session)
    const present = new Set(host.routes.peers.map(({ hello }) => personOf(hello.person.id)))
    const decided = new Set(proposals.pending().map(({ bytes }) => replica.readResolve(bytes)?.conflict))
    // This browser's copy had the stored versions, whoever wrote them. Only a take is a matter of one person.
    const stored = [...this.#stored].map(([asStored, one]) => {
      const isOfCopy = !('authors' in asStored) && one.what !== 'holder'
      return isOfCopy ? { ...one, authors: [person, ...one.authors] } : one
    })
    const all = new Map([...recorded, ...stored].flatMap((one) => (decided.has(one.id) ? [] : [[one.id, one] as const])))
    const shown = shownTo({ person, present }, [...all.values()], replica.agreed)
    if (JSON.stringify(shown) !== JSON.stringify(this.#shown)) this.#shown = shown
    return this.#shown
  }

  /** The user is satisfied with the current version, or has submitted the other one (`isUsed`). */
  async decide(conflict: string, isUsed = false): Promise<void> {
    if (this.replica.conflicts.find(conflict) !== null) {
      const resolve: Resolve = { type: 'resolve', conflict, by: personOf(this.proposals.session), used: isUsed }
      void this.submit(packCommand(resolve))
    }
    await this.#forget(conflict)
  }

  async #forget(conflict: string): Promise<void> {
    const { registry, room } = this.#in
    const stored = [...this.#stored].flatMap(([one, { id }]) => (id === conflict ? one : []))
    for (const one of stored) this.#stored.delete(one)
    this.#changed()
    for (const { id } of stored) await forgetConflict(registry, room, id)
  }

  #note(records: readonly NodeRecord[]): void {
    const conflicts = conflictsIn(records)
    if (idsOf(conflicts) !== idsOf([...this.#stored.keys()])) {
      this.#stored = new Map(conflicts.map((one) => [one, asRecorded(one)]))
      this.#changed()
    }
    if (this.#canPublish) void this.#publish()
  }

  /** A keeper has no page, so the conflicts that it had to store go into the list as soon as the list can record them. */
  async #publish(): Promise<void> {
    this.#canPublish = false
    try {
      for (const conflict of this.#stored.values()) {
        const { agreed, conflicts } = this.replica
        const { changes, unrecorded } = planConflicts({ open: [conflict], closed: [] }, { level: reachableLevel(this), agreed, conflicts })
        if (unrecorded.size > 0) return
        const contents = [...changes.open, ...changes.closed]
        const results = contents.length === 0 ? [] : await Promise.all(packUnion(contents, 0).map((part) => this.submit(part)))
        if (results.every(({ ok }) => ok)) await this.#forget(conflict.id)
      }
    } catch {
      // The registry did not answer. The next read of it tries again.
    } finally {
      this.#canPublish = true
    }
  }
}

const idsOf = (conflicts: readonly Conflict[]): string => JSON.stringify(conflicts.map(({ id }) => id))

// The result of `flotilla.read`: the agreed list at one moment.

/** `local`: as this tab knows it. `linearizable`: with everything that was agreed anywhere before the call. */
export type Consistency = 'linearizable' | 'local'

export interface ListRead {
  readonly ok: true
  readonly name: string
  readonly items: readonly Item[]
  /** The index of the last log entry in it. */
  readonly index: Index
}

/** A linearizable read waits through elections and partitions until the page closes. */
export function readList({ host, replica }: { readonly host: Host; readonly replica: ListReplica }, by: Consistency): Promise<ListRead> {
  const look = (): ListRead => {
    const { name, items } = replica.agreed.view()
    return { ok: true, name, items, index: replica.lastApplied }
  }
  if (by === 'local') return Promise.resolve(look())
  const seen = host.reads.linearizable(look)
  // Reads that are asked at the same time share one question.
  void Promise.resolve().then(() => host.propose())
  return seen
}
