/**
 * Reads a list from this browser's storage without opening it: no node starts, and nothing is written. The result has
 * everything that the list's own page would show as agreed, plus this browser's pending edits.
 *
 * Another tab may move an edit from the outbox to the log at any time. So the outbox is always read before the log: the
 * edit may then be found twice, but is not missed in both.
 */
import { sleep } from '../host/sleep.ts'
import { TIMES } from '../limits.ts'
import { commandId } from '../list/commands.ts'
import { overlay } from '../list/optimistic.ts'
import type { OptimisticList, Pending } from '../list/optimistic.ts'
import { compareLogs, isAllHere } from '../supervisor/adoption.ts'
import { nodeLock } from '../supervisor/held-locks.ts'
import { latestCluster, nodesInState } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord, OutboxSession } from '../supervisor/ports.ts'
import { splitRecords } from '../supervisor/records.ts'
import type { Entry, Index } from '../raft/types.ts'
import { inSessionOrder, isSessionOf } from '../replica/session-name.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { previousJournal, previousReplica } from '../recovery/previous-cluster.ts'
import { replayLog, agreedLog, configurationIn, lastOf, readJournal, storedLog } from '../supervisor/stored-log.ts'
import { listRecoveryStrategy } from './recovery-strategy.ts'
import type { ListReplica } from './list-replica.ts'

type StoredListOptions = Pick<SupervisorOptions, 'registry' | 'disk' | 'outbox' | 'locks' | 'clock' | 'replication'>

/** The newest log of a cluster that this browser has. */
interface StoredCopy {
  readonly log: Replayed
  /** The highest index known to be committed. */
  readonly commitIndex: Index
}

interface StoredState {
  readonly replica: ListReplica
  readonly pending: readonly Pending[]
  /** The encoded commands from which `pending` is taken. A session may occur more than once. */
  readonly sessions: readonly OutboxSession[]
}

interface OutboxAndLog {
  readonly waiting: readonly OutboxSession[]
  readonly copy: StoredCopy | null
}

/** A journal can be read while another tab writes it. */
const READABLE = { isFree: () => Promise.resolve(true) }

/** Longer than a running node takes to persist a new commit index. */
const SETTLED_MS = TIMES.commitHintPause + 200

/** Null if this browser has no copy, or none that this build can read. */
export async function storedList(stored: StoredListOptions, room: string): Promise<OptimisticList | null> {
  const state = await storedState(stored, room)
  return state === null ? null : overlay(state.replica.level, state.replica.agreed, state.pending)
}

/**
 * The list of a replica that came from elsewhere, with this browser's pending edits. `earlier` is what the outbox had
 * before the replica was requested.
 */
export async function withPendingEdits(
  { outbox }: StoredListOptions,
  room: string,
  replica: ListReplica,
  earlier: readonly OutboxSession[],
): Promise<OptimisticList> {
  const sessions = [earlier, await outbox.sessions(room)].flatMap(inSessionOrder)
  return overlay(replica.level, replica.agreed, pendingAmong(sessions, replica))
}

/** The agreed state and the pending edits from which `storedList` is computed. */
export async function storedState(stored: StoredListOptions, room: string): Promise<StoredState | null> {
  const strategy = listRecoveryStrategy(stored.replication, {})
  const { waiting, copy } = await readSettled(stored, room)
  const agreed =
    copy === null ? null : replayLog(strategy.empty(), agreedLog({ ...copy.log, commitIndex: copy.commitIndex }))
  if (copy === null || agreed === null) return null
  const { cluster } = copy.log
  const shown =
    (await previousReplica({ ...stored, room }, strategy, cluster, READABLE, { replica: agreed, isEmpty: false })) ??
    agreed
  const { id } = await stored.registry.person()
  const own = entriesAfter(copy).flatMap((entry) => ownEditIn(entry, id, shown))
  const sessions = [...own, ...inSessionOrder(waiting)]
  return { replica: shown, pending: pendingAmong(sessions, shown), sessions }
}

/**
 * A tab that has the list open may show more as agreed than its node has persisted as committed. It persists that
 * within a second, so in that case the outbox and the log are read again after a wait.
 */
async function readSettled(stored: StoredListOptions, room: string): Promise<OutboxAndLog> {
  const { clock, locks } = stored
  const first = await readOutboxThenLog(stored, room)
  if (first.copy === null || entriesAfter(first.copy).length === 0) return first
  const [held, records] = await Promise.all([locks?.held(), stored.registry.nodes(room)])
  if (!splitRecords(records).contentKeys.some((key) => held?.has(nodeLock(key)) === true)) return first
  await sleep(clock, SETTLED_MS)
  return readOutboxThenLog(stored, room)
}

async function readOutboxThenLog(stored: StoredListOptions, room: string): Promise<OutboxAndLog> {
  const waiting = await stored.outbox.sessions(room)
  return { waiting, copy: await newestCopy(stored, room) }
}

async function newestCopy(stored: StoredListOptions, room: string): Promise<StoredCopy | null> {
  const { registry, disk } = stored
  const records = splitRecords(await registry.nodes(room)).nodes
  const { cluster } = latestCluster(records)
  const read = async (some: readonly NodeRecord[]): Promise<readonly Replayed[]> => {
    const journals = await Promise.all(some.map(({ node }) => readJournal(disk, node)))
    return journals.flatMap((journal) => (journal.ok && lastOf(journal.value).lastIndex > 0 ? [journal.value] : []))
  }
  const here = await read(nodesInState(['usable'], records, cluster))
  if (here.length > 0) return copyIn(here)
  const left = await previousJournal({ registry, disk, room }, cluster ?? null, READABLE, true)
  // The journals of retired nodes are retained for this fallback.
  return copyIn(left === null ? await read(nodesInState(['retired', 'copied'], records)) : [left])
}

function copyIn(logs: readonly Replayed[]): StoredCopy | null {
  const log = logs.toSorted((a, b) => compareLogs(lastOf(b), lastOf(a)))[0]
  if (log === undefined) return null
  // If no other machine is a member, any future leader commits the whole log.
  if (isAllHere(configurationIn(log), log.machine)) return { log, commitIndex: lastOf(log).lastIndex }
  return {
    log,
    commitIndex: Math.max(...logs.flatMap((other) => (other.cluster === log.cluster ? [other.commitIndex] : []))),
  }
}

function entriesAfter({ log, commitIndex }: StoredCopy): readonly Entry[] {
  return storedLog(log).entries.filter(({ index }) => index > commitIndex)
}

/** An uncommitted entry's command, if it is this person's. Other people's commands are shown only once agreed. */
function ownEditIn({ body }: Entry, person: string, replica: ListReplica): readonly OutboxSession[] {
  if (body.type !== 'command' || !isSessionOf(person, body.command.header.session)) return []
  const { header, bytes: command } = body.command
  const { session, seq } = header
  return replica.readOwn(command) === null ? [] : [{ session, settled: 0, last: seq, commands: [{ seq, command }] }]
}

/** The edits of this browser's tabs, open or closed, that a running client's `replica` has not applied. */
export async function pendingIn(
  { outbox }: StoredListOptions,
  room: string,
  replica: ListReplica,
): Promise<readonly Pending[]> {
  return pendingAmong(inSessionOrder(await outbox.sessions(room)), replica)
}

/** The commands that `replica` has not applied, each where it first occurs. */
function pendingAmong(sessions: readonly OutboxSession[], replica: ListReplica): readonly Pending[] {
  const all = sessions.flatMap(({ session, commands }) =>
    commands.flatMap(({ seq, command }) => unlessApplied(replica, session, seq, command)),
  )
  const distinct = new Map<string, Pending>()
  for (const pending of all) {
    const id = commandId(pending.session, pending.seq)
    if (!distinct.has(id)) distinct.set(id, pending)
  }
  return [...distinct.values()]
}

/** Empty if the list has applied the command, or if this build cannot read it. */
function unlessApplied(replica: ListReplica, session: string, seq: number, bytes: Uint8Array): readonly Pending[] {
  if (replica.lastSeq(session) >= seq) return []
  // For an expired session, only the list's contents show whether the command was applied.
  if (replica.isExpired(session) && replica.decide({ session, seq, bytes, since: 0 }).ok) return []
  const command = replica.readOwn(bytes)
  return command === null ? [] : [{ session, seq, command }]
}
