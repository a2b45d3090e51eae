/**
 * Conflicts that the list cannot record, as below level 5. This browser stores them until somebody decides. They have a record of their
 * own, since a tab that returns to an old node writes the record of that node anew.
 */
import { conflictsOf, noteOf } from '../recovery/node-records.ts'
import type { NodeId } from '../host/ports.ts'
import type { NodeRecord, Registry } from '../supervisor/ports.ts'
import { sessionOf } from '../list/commands.ts'
import type { Conflict, RecordedConflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import type { Index } from '../raft/types.ts'
import { isOf } from '../replica/session-name.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { recordOf } from './conflict-plan.ts'

interface Compared {
  /** Where the list goes on. */
  readonly cluster: ClusterId | null
  /** The last entry of the copy. */
  readonly lastIndex: Index
  readonly conflicts: readonly Conflict[]
  /** All else of the copy is in the list. */
  readonly isIn: boolean
}

/** `node`: whose copy was compared. Known conflicts stay: once the rest of a copy is in the list, comparing them again finds nothing. */
export async function noteConflicts(registry: Registry, room: string, node: NodeId, compared: Compared): Promise<void> {
  const { cluster, lastIndex, conflicts, isIn } = compared
  const before = await noteOf(registry, room, conflictsOf(node))
  const isOld = before?.isIn === true && before.lastIndex === lastIndex && before.cluster === (cluster ?? undefined)
  if (isOld || (before === undefined && conflicts.length === 0)) return
  const clashes = unique([...notedIn(before), ...conflicts])
  const place = { node: conflictsOf(node), room, lastTerm: 0, lastIndex, incarnation: 1, retired: true }
  await registry.putNode({ ...place, cluster: cluster ?? undefined, clashes, isIn })
}

/** The conflicts that can be shown, because all else of their copies is in the list. */
export function conflictsIn(stored: readonly NodeRecord[]): readonly Conflict[] {
  return unique(stored.flatMap(({ clashes, isIn }) => (isIn === true ? notedIn({ clashes }) : [])))
}

/** Somebody has decided. The record stays for as long as the copy may be compared again. */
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
 * Of these conflicts, the takes of this person whose items nobody has. They had no effect, because an older build kept the list at a level
 * without takes. They need no decision: the person takes the items again.
 */
export function lostTakes(conflicts: readonly Conflict[], { order }: List, person: string): readonly Conflict[] {
  const isFree = ({ use }: Conflict): boolean => use.every((take) => 'id' in take && order.find(take.id)?.item.holder === undefined)
  const isTaken = ({ use }: Conflict): boolean => use.every((take) => take.type === 'take' && take.taken)
  const isTheirs = ({ id }: Conflict): boolean => isOf(person, sessionOf(id.replace('holder by ', ''))?.[0] ?? '')
  return conflicts.filter((one) => one.what === 'holder' && isTheirs(one) && isTaken(one) && isFree(one))
}

/** A stored conflict as the list would record it. Its id names the commands that lost, unless another cluster had recorded it already. */
export function asRecorded(stored: Conflict | RecordedConflict): RecordedConflict {
  if ('authors' in stored) return stored
  const by = stored.id.slice(`${stored.what} by `.length)
  return recordOf(stored, by.startsWith('none of ') ? [] : by.split(', '))
}

function notedIn(record: Pick<NodeRecord, 'clashes'> | undefined): readonly Conflict[] {
  return (record?.clashes ?? []) as readonly Conflict[] // None but this file writes them.
}

function unique(conflicts: readonly Conflict[]): readonly Conflict[] {
  return [...new Map(conflicts.map((conflict) => [conflict.id, conflict])).values()]
}
