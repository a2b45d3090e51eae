/** The cluster client of one list in one tab. Adds reads, and the conflicts that arise between the list's clusters. */
import type { CommandResult } from '../list/commands.ts'
import type { Conflict, RecordedConflict, Resolve } from '../list/conflicts.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { RecordsByKind } from '../supervisor/records.ts'
import { personOf } from '../replica/session-name.ts'
import { packCommand } from '../wire/commands.ts'
import { planConflicts } from './conflict-plan.ts'
import { asRecorded, conflictsIn, forgetConflict } from './conflicts.ts'
import { HeldCopies } from './held-copies.ts'
import { LinkReplacement, type LinkOptions } from './link-replacement.ts'
import { withReplacements } from './link-strategy.ts'
import { NameExchange } from './name-exchange.ts'
import { ReplacedLink } from './replaced-link.ts'
import { listRecoveryStrategy, type ListWatch } from './recovery-strategy.ts'
import { ClusterClient, type ClusterClientEvents } from '../recovery/cluster-client.ts'
import type { ListClientApi } from './queries.ts'
import type { ListReplica } from './list-replica.ts'
import { shownTo, type OpenConflict } from './shown-conflicts.ts'
import { packUnion } from './union-plan.ts'
import type { Host } from '../host/host.ts'
import type { Item } from '../list/list.ts'
import type { Index, NodeId } from '../raft/types.ts'

export type ListClientEvents = ListWatch & Pick<ClusterClientEvents, 'handleClusterSwitch'>

export class ListClient extends ClusterClient<CommandResult, ListReplica> implements ListClientApi {
  readonly link: LinkReplacement
  readonly heldCopies: HeldCopies
  readonly names: NameExchange
  /** The nodes whose logs this tab has merged into the list. */
  readonly mergedNodes: ReadonlySet<NodeId>
  readonly #replaced: ReplacedLink
  readonly #options: Pick<SupervisorOptions, 'registry' | 'room'>
  readonly #changed: () => void
  /** The conflicts in this browser's registry, each as the list would record it. */
  #stored = new Map<Conflict, RecordedConflict>()
  #shown: readonly OpenConflict[] = []
  /** True for an opened keeper while no `#publish` is running. */
  #canPublish = false

  private constructor(
    options: SupervisorOptions,
    changed: () => void,
    watch: ListClientEvents,
    link: LinkOptions | null,
  ) {
    const handleChange = (): void => {
      if (replaced.client !== null) this.link.update()
      names.update()
      changed()
    }
    const names = new NameExchange(options)
    const replaced: ReplacedLink = new ReplacedLink(options, handleChange)
    const merged = new Set<NodeId>()
    const strategy = withReplacements(listRecoveryStrategy(options.replication, watch), replaced, merged)
    const inHello = { replacementNotice: () => replaced.notice, names: () => names.offered }
    super({ ...options, ...inHello, transport: replaced.transport }, strategy, {
      changed: handleChange,
      handleClusterSwitch: watch.handleClusterSwitch,
      stored: (records) => this.#updateStored(records),
    })
    this.link = new LinkReplacement(options, link, this, replaced, changed)
    this.heldCopies = new HeldCopies(options, this, changed)
    this.names = names
    this.mergedNodes = merged
    this.#replaced = replaced
    this.#options = options
    this.#changed = changed
  }

  /**
   * Without `link`, the client heeds a replacement of the link, but cannot make one or merge what is stored under
   * earlier links.
   */
  static async open(
    options: SupervisorOptions,
    changed: () => void,
    watch: ListClientEvents = {},
    link?: LinkOptions,
  ): Promise<ListClient> {
    const list = await new ListClient(options, changed, watch, link ?? null).begin()
    list.#replaced.client = list
    await list.link.begin()
    list.names.start(list)
    list.#canPublish = options.device === 'server'
    return list
  }

  override get canForceNewCluster(): boolean {
    return !this.link.isReplaced && super.canForceNewCluster
  }

  override async forceNewCluster(): Promise<boolean> {
    return !this.link.isReplaced && super.forceNewCluster()
  }

  override leave(): void {
    super.leave()
    this.link.close()
    this.heldCopies.close()
    this.names.close()
    this.#replaced.client = null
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
    // Locally stored conflicts came from this browser's copy, so its user counts as an author, except for takes, which
    // belong to one person.
    const stored = [...this.#stored].map(([asStored, one]) => {
      const isOfCopy = !('authors' in asStored) && one.what !== 'holder'
      return isOfCopy ? { ...one, authors: [person, ...one.authors] } : one
    })
    const all = new Map(
      [...recorded, ...stored].flatMap((one) => (decided.has(one.id) ? [] : [[one.id, one] as const])),
    )
    const shown = shownTo({ person, present }, [...all.values()], replica.agreed)
    if (JSON.stringify(shown) !== JSON.stringify(this.#shown)) this.#shown = shown
    return this.#shown
  }

  /** Resolves a conflict: the user accepts the current version, or has submitted the other one (`isUsed`). */
  async decide(conflict: string, isUsed = false): Promise<void> {
    if (this.replica.conflicts.find(conflict) !== null) {
      const resolve: Resolve = { type: 'resolve', conflict, by: personOf(this.proposals.session), used: isUsed }
      void this.submit(packCommand(resolve))
    }
    await this.#forget(conflict)
  }

  async #forget(conflict: string): Promise<void> {
    const { registry, room } = this.#options
    const stored = [...this.#stored].flatMap(([one, { id }]) => (id === conflict ? one : []))
    for (const one of stored) this.#stored.delete(one)
    this.#changed()
    for (const { id } of stored) await forgetConflict(registry, room, id)
  }

  #updateStored(records: RecordsByKind): void {
    this.link.handleFacts(records.link)
    this.names.load(records.link.names)
    if (this.#replaced.client !== null) this.heldCopies.handleRecords(records)
    const conflicts = conflictsIn(records.conflicts)
    if (idsOf(conflicts) !== idsOf([...this.#stored.keys()])) {
      this.#stored = new Map(conflicts.map((one) => [one, asRecorded(one)]))
      this.#changed()
    }
    if (this.#canPublish) void this.#publish()
  }

  /** A keeper has no UI, so it moves its locally stored conflicts into the list as soon as the list can record them. */
  async #publish(): Promise<void> {
    this.#canPublish = false
    try {
      for (const conflict of this.#stored.values()) {
        const { agreed, conflicts } = this.replica
        const { changes, unrecorded } = planConflicts(
          { open: [conflict], closed: [] },
          { level: this.replica.levels.max, agreed, conflicts },
        )
        if (unrecorded.size > 0) return
        const contents = [...changes.open, ...changes.closed]
        const results =
          contents.length === 0 ? [] : await Promise.all(packUnion(contents, 0).map((part) => this.submit(part)))
        if (results.every(({ ok }) => ok)) await this.#forget(conflict.id)
      }
    } catch {
      // The registry failed. The next registry read triggers a retry.
    } finally {
      this.#canPublish = true
    }
  }
}

const idsOf = (conflicts: readonly Conflict[]): string => JSON.stringify(conflicts.map(({ id }) => id))

// Reads, as exposed by `flotilla.read`.

/**
 * `local`: the state as this tab knows it. `linearizable`: includes everything that was agreed anywhere before the
 * call.
 */
export type Consistency = 'linearizable' | 'local'

export interface ListRead {
  readonly ok: true
  readonly name: string
  readonly items: readonly Item[]
  /** The index of the last log entry that the result reflects. */
  readonly index: Index
}

/** A linearizable read waits through elections and partitions until the page closes. */
export function readList(
  { host, replica }: { readonly host: Host; readonly replica: ListReplica },
  by: Consistency,
): Promise<ListRead> {
  const getValue = (): ListRead => {
    const { name, items } = replica.agreed.view()
    return { ok: true, name, items, index: replica.lastApplied }
  }
  if (by === 'local') return Promise.resolve(getValue())
  const result = host.reads.linearizable(getValue)
  // Deferred, so that simultaneous reads share one ReadIndex request.
  void Promise.resolve().then(() => host.propose())
  return result
}
