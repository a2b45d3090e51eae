/**
 * Moves what this browser has stored under a list's earlier links into the list. Old logs are reconciled like those of
 * a restored backup (G10), and pending commands keep their sessions and numbers, so each edit takes effect once. Every
 * step is safe to repeat after a crash. Only the user's own edits are merged at once. Those of other people wait in
 * `HeldCopies`.
 */
import type { Host } from '../host/host.ts'
import type { NodeId } from '../host/ports.ts'
import { END, itemsOf, type ItemId } from '../list/commands.ts'
import { inSessionOrder, personOf } from '../replica/session-name.ts'
import { HeldLocks, nodeLock, sessionLock } from '../supervisor/held-locks.ts'
import { nodesInState, stateOf } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { ListRecord, OutboxSession } from '../supervisor/ports.ts'
import { factKey, putFact, splitRecords, type HeldCopyRecord } from '../supervisor/records.ts'
import { readJournal } from '../supervisor/stored-log.ts'
import { packCommand } from '../wire/commands.ts'
import { predecessorProof, successorId } from '../wire/link-proofs.ts'
import { type HeldCopies } from './held-copies.ts'
import type { ListReplica } from './list-replica.ts'
import { authorOf } from './orphaned-edits.ts'
import { copyIfIncomplete } from './own-copy.ts'
import { copySession } from './successor.ts'
import { mayFollow, type WithheldChange } from './withheld-changes.ts'

export interface MergingClient {
  readonly host: Host
  readonly currentReplica: ListReplica
  readonly heldCopies: HeldCopies
  /** The nodes whose logs this tab has merged into the list. */
  readonly mergedNodes: ReadonlySet<NodeId>
  /** Looks for logs to merge now. */
  reconcile(): void
  rankAfter(earlier: readonly OutboxSession[]): Promise<void>
}

/** A stored list that was moved into this one, and how many of its edits were still pending. */
export interface MergedList {
  readonly record: ListRecord
  readonly edits: number
}

export class PredecessorMerger {
  /** A new array after each change. */
  merged: readonly MergedList[] = []
  /** True if the last call of `merge` left pending commands that wait only for the old logs to be merged. */
  hasCommandsToMove = false
  /** The pending edits moved so far, by old room. */
  readonly #edits = new Map<string, number>()
  readonly #options: SupervisorOptions
  readonly #client: MergingClient
  readonly #held: HeldLocks

  constructor(options: SupervisorOptions, client: MergingClient) {
    this.#options = options
    this.#client = client
    this.#held = new HeldLocks(options.locks)
  }

  /** `secret` is the open list's. Returns false if something is left for a later call. Rejects if storage fails. */
  async merge(secret: string, createSecret: () => string): Promise<boolean> {
    this.hasCommandsToMove = false
    if (this.#client.currentReplica.link.predecessors?.at(-1)?.[0] !== successorId(secret)) return true
    const earlier = await this.#earlierLists(secret)
    const hasCommands = await this.#rankAfter(earlier.map(({ list }) => list))
    // All nodes move first, because the copy that a link's pending commands build on may be stored under a later link.
    let hasAllNodes = true
    for (const { list, successor } of earlier) {
      if (!(await this.#moveNodes(list, successor, createSecret))) hasAllNodes = false
    }
    // Pending commands may build on edits that only an old log has.
    const isMerged = earlier.length === 0 || (await this.#areLogsMerged())
    this.hasCommandsToMove = hasAllNodes && !isMerged && hasCommands
    let isComplete = true
    for (const { list, successor } of earlier) {
      if (!hasAllNodes || !isMerged || !(await this.#finishList(list, successor))) isComplete = false
    }
    this.#client.heldCopies.handleRecords(splitRecords(await this.#options.registry.nodes(this.#options.room)))
    return isComplete
  }

  /**
   * Ranks this page's session after the pending commands of earlier links, and returns true if there are any (C5d).
   * Until the page has the list, any other stored list may be one of them.
   */
  async rankAfterEarlierLinks(secret: string): Promise<boolean> {
    const { lastApplied, link } = this.#client.currentReplica
    if (lastApplied === 0) {
      return this.#rankAfter((await this.#options.registry.lists()).filter((list) => list.secret !== secret))
    }
    return (
      link.predecessors !== undefined && this.#rankAfter((await this.#earlierLists(secret)).map(({ list }) => list))
    )
  }

  close(): void {
    this.#held.releaseAll()
  }

  /** The stored lists that this one continues, the oldest first. */
  async #earlierLists(secret: string): Promise<readonly { readonly list: ListRecord; readonly successor: string }[]> {
    const { predecessors = [] } = this.#client.currentReplica.link
    return (await this.#options.registry.lists())
      .flatMap((list) => {
        const at = predecessors.findIndex(([successor, proof]) => predecessorProof(list.secret, successor) === proof)
        return at < 0 || list.secret === secret ? [] : { list, successor: predecessors[at]![0], at }
      })
      .toSorted((a, b) => a.at - b.at)
  }

  async #rankAfter(lists: readonly ListRecord[]): Promise<boolean> {
    const sessions = (await Promise.all(lists.map(({ room }) => this.#options.outbox.sessions(room)))).flat()
    await this.#client.rankAfter(sessions)
    return sessions.some(({ commands }) => commands.length > 0)
  }

  async #moveNodes(list: ListRecord, successor: string, createSecret: () => string): Promise<boolean> {
    const old = list.room
    const { registry, room } = this.#options
    const { link, contentKeys } = splitRecords(await registry.nodes(old))
    if (link.successorRoom !== room) {
      const lock = `replace:${old}`
      if (!(await this.#held.take(lock, 0))) return false
      try {
        // Another tab may have begun to move the list since the records were read.
        if (splitRecords(await registry.nodes(old)).link.successorRoom !== room) {
          await copyIfIncomplete(this.#options, old, this.#client.currentReplica, createSecret)
        }
        // Tabs that still have the old link open follow when they read this, and so release their nodes and sessions.
        await this.#redirect(old, successor)
      } finally {
        this.#held.release(lock)
      }
    }
    let hasAllNodes = true
    for (const key of contentKeys) if (!(await this.#moveRecord(key, list))) hasAllNodes = false
    return hasAllNodes
  }

  /** Moves the pending commands and forgets the old list. Returns false if that must wait. */
  async #finishList(list: ListRecord, successor: string): Promise<boolean> {
    const old = list.room
    const { registry, room } = this.#options
    const held = splitRecords(await registry.nodes(room)).heldCopies
    if (!(await this.#moveSessions(old, held))) return false
    if (splitRecords(await registry.nodes(old)).contentKeys.length > 0) return false
    await this.#redirect(old, successor)
    // The redirect must never be absent: other tabs read it at any time, and nothing would restore it after a crash.
    await registry.forgetList(old, [factKey(old, 'replacedBy'), factKey(old, 'successorRoom')])
    this.merged = [...this.merged, { record: list, edits: this.#edits.get(old) ?? 0 }]
    return true
  }

  async #redirect(old: string, successor: string): Promise<void> {
    const { registry, room } = this.#options
    await putFact(registry, old, 'replacedBy', successor)
    await putFact(registry, old, 'successorRoom', room)
  }

  /** Moves a node, its conflicts or a held copy. Returns false if another tab runs the node. */
  async #moveRecord(key: string, { room: old, members = [] }: ListRecord): Promise<boolean> {
    const { registry, room } = this.#options
    if (!(await this.#held.take(nodeLock(key), 0))) return false
    try {
      const stored = (await registry.nodes(old)).find(({ node }) => node === key)
      if (stored === undefined) return true
      const [record] = splitRecords([stored]).nodes
      if (record === undefined || stateOf(record) === 'retired') {
        await registry.putNode({ ...stored, room })
        return true
      }
      const people = new Map(members.map(({ person }) => [person.id, person]))
      if (record.merges === undefined) await this.#client.heldCopies.hold(record.node, [...people.values()])
      const { merges = 'own' } = record
      await registry.putNode({ ...record, room, retired: true, isCopied: true, isIn: false, isFormer: true, merges })
      return true
    } finally {
      this.#held.release(nodeLock(key))
    }
  }

  async #areLogsMerged(): Promise<boolean> {
    const { registry, disk, room } = this.#options
    for (const { node } of nodesInState(['copied'], splitRecords(await registry.nodes(room)).nodes)) {
      // A damaged journal is never merged, so it must not hold the pending commands back.
      if (this.#client.mergedNodes.has(node) || !(await readJournal(disk, node)).ok) continue
      this.#client.reconcile()
      return false
    }
    return true
  }

  /**
   * Returns false if another tab still has one of the sessions, or if a command depends on a change that the user may
   * yet accept. The locks stay with this tab, which completes the commands (C5).
   */
  async #moveSessions(old: string, held: readonly HeldCopyRecord[]): Promise<boolean> {
    const { outbox, room, clock } = this.#options
    for (const lock of new Set((await outbox.sessions(old)).map(({ session }) => sessionLock(session)))) {
      if (!this.#held.has(lock) && !(await this.#held.take(lock, 0))) return false
    }
    // Read again, because the closing page may have kept writing until this tab got the lock.
    const sessions = inSessionOrder(await outbox.sessions(old)).map((stored) =>
      withKnownAnchors(stored, this.#client.currentReplica),
    )
    const changes = this.#client.heldCopies.changesIn(held)
    if (held.length > 0 && sessions.some((stored) => needsAnswer(stored, this.#client.currentReplica, changes))) {
      return false
    }
    await this.#client.rankAfter(sessions)
    for (const stored of sessions) {
      if (!this.#held.has(sessionLock(stored.session))) return false
      await copySession(outbox, room, stored)
      await outbox.drop(old, stored.session)
      const { host, currentReplica: replica } = this.#client
      const edits = stored.commands.filter(({ seq }) => seq > replica.lastSeq(stored.session)).length
      this.#edits.set(old, (this.#edits.get(old) ?? 0) + edits)
      host.options.proposals.takeOver(stored, replica.lastSeq(stored.session), clock.wall())
      host.options.proposals.expire(replica, clock.now())
      host.propose()
    }
    return true
  }
}

/** True for an item that the list lacks, and that no pending command of this session's user can add. */
function isWithheld(item: ItemId | null | undefined, session: string, list: ListReplica): boolean {
  return (
    typeof item === 'string' &&
    item !== END &&
    authorOf(item) !== personOf(session) &&
    list.agreed.order.find(item) === null
  )
}

/** `changes` is null while the withheld changes are unknown. */
function needsAnswer(
  { session, commands }: OutboxSession,
  list: ListReplica,
  changes: readonly WithheldChange[] | null,
): boolean {
  const pending = commands.flatMap(({ seq, command }) =>
    seq > list.lastSeq(session) ? (list.readOwn(command) ?? []) : [],
  )
  if (pending.some((command) => changes?.some((change) => mayFollow(command, change)) ?? true)) return true
  return pending.flatMap(itemsOf).some((item) => isWithheld(item, session, list))
}

/** An item that was added below a withheld one goes to the end instead of being refused. */
function withKnownAnchors(stored: OutboxSession, list: ListReplica): OutboxSession {
  const isMissing = (item: ItemId | null | undefined): boolean => isWithheld(item, stored.session, list)
  const commands = stored.commands.map((one) => {
    const command = list.readOwn(one.command)
    if (command?.type !== 'add' || !itemsOf(command).some(isMissing)) return one
    const { section, ...withoutSection } = command
    const after = isMissing(command.after) ? END : command.after
    return { ...one, command: packCommand({ ...(isMissing(section) ? withoutSection : command), after }) }
  })
  return { ...stored, commands }
}
