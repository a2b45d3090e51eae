/**
 * The recovery strategy for lists: gives `NodeSupervisor` and `ClusterClient` the state machine, and compares and
 * merges the copies of two clusters.
 */
import type { Millis } from '../host/ports.ts'
import type { StoredSession } from '../host/session-queue.ts'
import type { ReplicaSettings } from '../host/hosted-replica.ts'
import type { ReconcileInput, RecoveryStrategy } from '../recovery/strategy.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import type { SupervisorEvents } from '../supervisor/options.ts'
import { findNode } from '../supervisor/records.ts'
import type { CommandResult } from '../list/commands.ts'
import { sessionOf } from '../list/commands.ts'
import type { UnionPart } from '../list/union.ts'
import { packCommand } from '../wire/commands.ts'
import { lostTakes, storeConflicts } from './conflicts.ts'
import { LIST_PARTS } from './host-parts.ts'
import type { AppliedCommand, AppliedUnion } from './applied-reporter.ts'
import { ListReplica, SKIP } from './list-replica.ts'
import { OwnEdits } from './own-edits.ts'
import { unionOf } from './union-plan.ts'
import { diffLists } from './diff.ts'

export type ListSupervisor = NodeSupervisor<CommandResult, ListReplica>

/** Events for the page, besides the general notice that something changed. */
export interface ListWatch extends SupervisorEvents<CommandResult> {
  /** Every command in the log, in order. */
  readonly applied?: (applied: AppliedCommand) => void
  readonly handleUnion?: ((united: AppliedUnion) => void) | undefined
}

/**
 * G9: a member of the old cluster may have the same copy and knows more about its conflicts, so holders of a
 * second-hand copy wait this long for it to merge first. Guests wait too, because they lose the conflicts when their
 * page closes. There is no wait if the list records the conflicts.
 */
const MEMBERS_FIRST_MS: Millis = 10_000

export function listRecoveryStrategy(
  replication: ReplicaSettings,
  watch: ListWatch,
): RecoveryStrategy<CommandResult, ListReplica> {
  return {
    empty: () => new ListReplica(replication),
    content(unreported) {
      const applied = (command: AppliedCommand): unknown => unreported.isNew(command) && watch.applied?.(command)
      const united = (copies: AppliedUnion): unknown => unreported.isBehind || watch.handleUnion?.(copies)
      const replica = new ListReplica(replication, applied, united)
      return { ...watch, replica, filler: SKIP, tooLong: { ok: false, reason: 'too-long' }, parts: LIST_PARTS }
    },
    advanceTimeCommand: emptyUnion,
    hasAll(now, { replica }) {
      const { commands, order } = diffLists(replica, now, 0)
      return commands.length === 0 && order === null
    },
    missingCommands: unionSessions,
  }
}

/** An empty union that only advances the log time. */
function emptyUnion(time: Millis): Uint8Array {
  const union: UnionPart = { type: 'union', at: 0, more: false, time, sessions: [], forgottenAt: null, commands: [] }
  return packCommand(union)
}

async function unionSessions({
  node,
  replica: old,
  isSecondHand,
  options,
  supervisor,
  enteredAt,
  newSession,
}: ReconcileInput<CommandResult, ListReplica>): Promise<readonly StoredSession[] | null> {
  const { clock, registry, room } = options
  const { replica, proposals, host } = supervisor
  const person = await registry.person()
  const isOwnOnly = replica.link.predecessors !== undefined && (await findNode(registry, room, node))?.merges === 'own'
  const copy = isOwnOnly ? new OwnEdits(old, replica, person.id).state() : old
  const {
    commands,
    retakes,
    unrecorded: conflicts,
    conflicting,
  } = unionOf(copy, replica, 0, isSecondHand, person.id, replica.levels.max)
  if (commands.length === 0 && retakes.length > 0) {
    const takes = retakes.flatMap((conflict) => conflict.use.map((take) => ({ conflict, bytes: packCommand(take) })))
    // The page's own session would deadlock: a cluster switch holds it back until this merge is complete.
    const pending = proposals.submitFirst(
      await newSession(),
      takes.map(({ bytes }) => bytes),
      clock.wall(),
    )
    host.propose()
    const results = await Promise.all(pending)
    // If another user took an item meanwhile, the next comparison finds a conflict.
    const refused = takes.filter((_, k) => !results[k]!.ok).map(({ conflict }) => conflict)
    if (lostTakes(refused, replica.agreed, person.id).length < refused.length) return null
  }
  if (conflicts.length > 0 && isSecondHand && clock.now() - enteredAt < MEMBERS_FIRST_MS) return null
  // Retain these results, so that a later comparison of the same copy sees that the commands were refused.
  if (isSecondHand) for (const id of conflicting) proposals.keepResult(...sessionOf(id)!)
  // Store the conflicts before any of the copy is merged. Afterwards a comparison could no longer find them.
  await storeConflicts(registry, room, node, {
    cluster: host.cluster,
    lastIndex: old.lastApplied,
    conflicts,
    isMerged: commands.length === 0,
  })
  if (commands.length === 0) return []
  const numbered = commands.map((command, at) => ({ seq: at + 1, command }))
  return [{ session: await newSession(), settled: 0, last: commands.length, commands: numbered }]
}
