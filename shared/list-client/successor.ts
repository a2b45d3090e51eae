/** Stores a list under a new link, from the state of the old one. */
import { REPLACE_LEVEL } from '../limits.ts'
import { PREDECESSORS_MAX, type Predecessor } from '../list/replacement.ts'
import { createSeededNode, storeFirstNode } from '../supervisor/create-node.ts'
import { nodesInState } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { Outbox, OutboxSession } from '../supervisor/ports.ts'
import { putFact, splitRecords } from '../supervisor/records.ts'
import { keysOf } from '../wire/keys.ts'
import { createMarker, type LinkMarker } from '../wire/link-marker.ts'
import { predecessorProof, successorId } from '../wire/link-proofs.ts'
import { decodeNames, encodeNames } from './known-names.ts'
import { ListReplica } from './list-replica.ts'

/**
 * Labels an entry of `predecessors` that holds a marker. 0.4.0 retains it, as the proof of a link that no browser has.
 */
const MARKER = 'marker'

export function markersIn(predecessors: readonly Predecessor[] = []): readonly LinkMarker[] {
  return predecessors.flatMap(([label, marker]) => (label === MARKER ? marker : []))
}

/** The predecessors of the list that continues `old` after `oldSecret` was replaced by `secret`. */
export function predecessorsAfter(old: ListReplica, oldSecret: string, secret: string): readonly Predecessor[] {
  const successor = successorId(secret)
  const newest: Predecessor = [successor, predecessorProof(oldSecret, successor)]
  const marker: Predecessor = [MARKER, createMarker(oldSecret, successor)]
  return [...(old.link.predecessors ?? []), marker, newest].slice(-PREDECESSORS_MAX)
}

/**
 * Stores the first node of the list with `secret`, and then its record. The node has all of `old`, including its
 * session table, so a command that `old` has applied is never applied again. Safe to repeat after a crash. Rejects if
 * the list could not be stored.
 */
export async function storeSuccessor(
  options: SupervisorOptions,
  old: ListReplica,
  secret: string,
  predecessors: readonly Predecessor[],
): Promise<void> {
  const { registry, disk, clock, replication } = options
  const { room } = keysOf(secret)
  const state = new ListReplica(replication)
  const bytes = old.snapshot()
  if (bytes === null || !state.restore(bytes)) throw new Error('the list has no state to continue from')
  state.reopen(predecessors)
  if (predecessors.length > 0) {
    state.apply({ index: state.lastApplied + 1, term: 1, time: 0, body: { type: 'level', level: REPLACE_LEVEL } })
  }
  if (nodesInState(['usable'], splitRecords(await registry.nodes(room)).nodes).length === 0) {
    const cluster = Array.from({ length: 32 }, () => Math.floor(clock.random() * 16).toString(16)).join('')
    const created = await storeFirstNode({ ...options, room }, { cluster }, (identity) =>
      createSeededNode(disk, identity, state),
    )
    if (created?.ok !== true) throw new Error('the new list was not stored')
  }
  await copyNames(options, room).catch(() => {}) // Names must not hold up the replacement.
  const { name, items } = state.agreed.view()
  const [now, count] = [clock.wall(), items.filter(({ heading }) => heading !== true).length]
  await registry.putList({
    room,
    secret,
    name,
    visitedAt: now,
    items: count,
    pending: 0,
    agreedAt: now,
    onlyHere: true,
  })
}

/** The list's history and takes still refer to these people, but none of them has a node of the successor yet. */
async function copyNames({ registry, room }: SupervisorOptions, successorRoom: string): Promise<void> {
  const names = decodeNames(splitRecords(await registry.nodes(room)).link.names)
  if (names.length === 0) return
  await putFact(registry, successorRoom, 'names', encodeNames(names.map((entry) => ({ ...entry, node: null }))))
}

/** Stores `old` and its pending commands as a list that continues no other. */
export async function storeIndependent(
  options: SupervisorOptions,
  old: ListReplica,
  secret: string,
  sessions: readonly OutboxSession[],
): Promise<void> {
  for (const session of sessions) await copySession(options.outbox, keysOf(secret).room, session)
  await storeSuccessor(options, old, secret, [])
}

/** Adds a session's commands to the outbox of `room`, under their original numbers. */
export async function copySession(
  outbox: Outbox,
  room: string,
  { session, settled, commands }: OutboxSession,
): Promise<void> {
  if (commands.length === 0) return
  if (settled > 0) await outbox.settle(room, session, settled)
  await Promise.all(commands.map(({ seq, command }) => outbox.put(room, session, seq, command)))
}
