/**
 * Stores in the browser's registry the conflicts that the list cannot record (for example below level 5), until the
 * user resolves them. They have their own registry record, because a tab that returns to an old node rewrites that
 * node's record.
 */
import type { NodeId } from '../host/ports.ts'
import type { Registry } from '../supervisor/ports.ts'
import {
  conflictsKey,
  findConflicts,
  putConflicts,
  removeConflicts,
  splitRecords,
  updateConflicts,
  type ConflictsRecord,
  type FoundConflicts,
} from '../supervisor/records.ts'
import { sessionOf } from '../list/commands.ts'
import type { Conflict, RecordedConflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import { isSessionOf } from '../replica/session-name.ts'
import { recordOf } from './conflict-plan.ts'

/**
 * Stores the conflicts found in the copy of `node`. Earlier ones are preserved: once the rest of a copy is merged, a
 * new comparison no longer finds them.
 */
export async function storeConflicts(
  registry: Registry,
  room: string,
  node: NodeId,
  found: FoundConflicts<Conflict>,
): Promise<void> {
  const { cluster, lastIndex, conflicts } = found
  const before = await findConflicts(registry, room, node)
  const isOld = before?.isMerged === true && before.lastIndex === lastIndex && before.cluster === cluster
  if (isOld || (before === undefined && conflicts.length === 0)) return
  await putConflicts(registry, room, node, { ...found, conflicts: unique([...storedIn(before), ...conflicts]) })
}

/** The stored conflicts that can be shown, because the rest of their copies has been merged. */
export function conflictsIn(records: readonly ConflictsRecord[]): readonly Conflict[] {
  return unique(records.filter(({ isMerged }) => isMerged).flatMap(storedIn))
}

/** Removes a resolved conflict. Its record stays for as long as the copy may be compared again. */
export async function forgetConflict(registry: Registry, room: string, conflict: string): Promise<void> {
  const stored = splitRecords(await registry.nodes(room))
  for (const record of stored.conflicts) {
    const conflicts = record.conflicts.filter(({ id }) => id !== conflict)
    if (conflicts.length === record.conflicts.length) continue
    const isOver = conflicts.length === 0 && !stored.contentKeys.some((key) => conflictsKey(key) === record.key)
    await (isOver ? removeConflicts(registry, record) : updateConflicts(registry, record, { conflicts }))
  }
}

/**
 * The conflicts that are this person's takes of items that are still free. These takes had no effect, because an older
 * build held the list at a level without takes. They need no decision and are simply submitted again.
 */
export function lostTakes(conflicts: readonly Conflict[], { order }: List, person: string): readonly Conflict[] {
  const isFree = ({ use }: Conflict): boolean =>
    use.every((take) => 'id' in take && order.find(take.id)?.item.holder === undefined)
  const isTaken = ({ use }: Conflict): boolean => use.every((take) => take.type === 'take' && take.taken)
  const isTheirs = ({ id }: Conflict): boolean =>
    isSessionOf(person, sessionOf(id.replace('holder by ', ''))?.[0] ?? '')
  return conflicts.filter((one) => one.what === 'holder' && isTheirs(one) && isTaken(one) && isFree(one))
}

/**
 * A stored conflict as the list would record it. Its id names the commands that lost, unless another cluster had
 * recorded it already.
 */
export function asRecorded(stored: Conflict | RecordedConflict): RecordedConflict {
  if ('authors' in stored) return stored
  const by = stored.id.slice(`${stored.what} by `.length)
  return recordOf(stored, by.startsWith('none of ') ? [] : by.split(', '))
}

function storedIn(record: ConflictsRecord | undefined): readonly Conflict[] {
  return (record?.conflicts ?? []) as readonly Conflict[] // Only this file stores conflicts.
}

function unique(conflicts: readonly Conflict[]): readonly Conflict[] {
  return [...new Map(conflicts.map((conflict) => [conflict.id, conflict])).values()]
}
