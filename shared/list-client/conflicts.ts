/**
 * Stores in the browser's registry the conflicts that the list cannot record (for example below level 5), until the user resolves them.
 * They have their own registry record, because a tab that returns to an old node rewrites that node's record.
 */
import { conflictsOf, findRecord } from '../recovery/node-records.ts'
import type { NodeId } from '../host/ports.ts'
import type { NodeRecord, Registry } from '../supervisor/ports.ts'
import { sessionOf } from '../list/commands.ts'
import type { Conflict, RecordedConflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import type { Index } from '../raft/types.ts'
import { isSessionOf } from '../replica/session-name.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { recordOf } from './conflict-plan.ts'

interface Compared {
  /** The cluster in which the list continues. */
  readonly cluster: ClusterId | null
  /** The index of the old copy's last entry. */
  readonly lastIndex: Index
  readonly conflicts: readonly Conflict[]
  /** True if all of the copy's other changes are in the list. */
  readonly isIn: boolean
}

/**
 * Stores the conflicts found in the copy of `node`. Earlier ones are preserved: once the rest of a copy is merged, a new comparison no
 * longer finds them.
 */
export async function storeConflicts(registry: Registry, room: string, node: NodeId, compared: Compared): Promise<void> {
  const { cluster, lastIndex, conflicts, isIn } = compared
  const before = await findRecord(registry, room, conflictsOf(node))
  const isOld = before?.isIn === true && before.lastIndex === lastIndex && before.cluster === (cluster ?? undefined)
  if (isOld || (before === undefined && conflicts.length === 0)) return
  const clashes = unique([...storedIn(before), ...conflicts])
  const place = { node: conflictsOf(node), room, lastTerm: 0, lastIndex, incarnation: 1, retired: true }
  await registry.putNode({ ...place, cluster: cluster ?? undefined, clashes, isIn })
}

/** The stored conflicts that can be shown, because the rest of their copies has been merged. */
export function conflictsIn(stored: readonly NodeRecord[]): readonly Conflict[] {
  return unique(stored.flatMap(({ clashes, isIn }) => (isIn === true ? storedIn({ clashes }) : [])))
}

/** Removes a resolved conflict. Its record stays for as long as the copy may be compared again. */
export async function forgetConflict(registry: Registry, room: string, conflict: string): Promise<void> {
  const stored = await registry.nodes(room)
  for (const record of stored) {
    const clashes = record.clashes?.filter(({ id }) => id !== conflict)
    if (clashes === undefined || clashes.length === record.clashes!.length) continue
    const isOver = clashes.length === 0 && !stored.some(({ node }) => conflictsOf(node) === record.node)
    await (isOver ? registry.removeNode(record.node) : registry.putNode({ ...record, clashes }))
  }
}

/**
 * The conflicts that are this person's takes of items that are still free. These takes had no effect, because an older build held the list
 * at a level without takes. They need no decision and are simply submitted again.
 */
export function lostTakes(conflicts: readonly Conflict[], { order }: List, person: string): readonly Conflict[] {
  const isFree = ({ use }: Conflict): boolean => use.every((take) => 'id' in take && order.find(take.id)?.item.holder === undefined)
  const isTaken = ({ use }: Conflict): boolean => use.every((take) => take.type === 'take' && take.taken)
  const isTheirs = ({ id }: Conflict): boolean => isSessionOf(person, sessionOf(id.replace('holder by ', ''))?.[0] ?? '')
  return conflicts.filter((one) => one.what === 'holder' && isTheirs(one) && isTaken(one) && isFree(one))
}

/** A stored conflict as the list would record it. Its id names the commands that lost, unless another cluster had recorded it already. */
export function asRecorded(stored: Conflict | RecordedConflict): RecordedConflict {
  if ('authors' in stored) return stored
  const by = stored.id.slice(`${stored.what} by `.length)
  return recordOf(stored, by.startsWith('none of ') ? [] : by.split(', '))
}

function storedIn(record: Pick<NodeRecord, 'clashes'> | undefined): readonly Conflict[] {
  return (record?.clashes ?? []) as readonly Conflict[] // Only this file writes `clashes`.
}

function unique(conflicts: readonly Conflict[]): readonly Conflict[] {
  return [...new Map(conflicts.map((conflict) => [conflict.id, conflict])).values()]
}
