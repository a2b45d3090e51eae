/** Decides which conflicts a union adds to the list, and which it closes (see list/conflicts.ts). */
import { CONFLICT_LEVEL, LIMITS } from '../limits.ts'
import { sessionOf } from '../list/commands.ts'
import type { CommandId } from '../list/commands.ts'
import { AUTHORS_MAX, awaits, textOf } from '../list/conflicts.ts'
import type { Conflict, ConflictRecords, Conflicts, RecordedConflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import { hashOf } from '../raft/hash.ts'
import { personOf } from '../replica/session-name.ts'
import { pack } from '../wire/msgpack.ts'
import { applicable } from './shown-conflicts.ts'

export interface ListWithConflicts {
  readonly level: number
  readonly agreed: List
  readonly conflicts: Conflicts
}

export interface ConflictPlan {
  /** Empty if the list has already recorded everything that it can. */
  readonly changes: ConflictRecords
  /** The ids of conflicts that the list cannot hold, because its level is too low or it has too many. */
  readonly unrecorded: ReadonlySet<string>
}

/**
 * Converts a conflict to its recorded form. `causes` are the commands that lost. The id includes a hash of the text,
 * because one edit can merge into different texts in different clusters.
 */
export function recordOf(conflict: Conflict, causes: readonly CommandId[]): RecordedConflict {
  const { what, use } = conflict
  const text = textOf(conflict)
  const id = text === '' ? conflict.id : `${conflict.id} #${hashOf(pack(text)).toString(36)}`
  const authors = new Set(causes.flatMap((cause) => sessionOf(cause)?.[0] ?? []).map(personOf))
  return { id, what, use, authors: [...authors].slice(0, AUTHORS_MAX), dismissedBy: [] }
}

/** `other` holds the conflicts that another copy has recorded, and those found by comparing it with the list. */
export function planConflicts(other: ConflictRecords, { level, agreed, conflicts }: ListWithConflicts): ConflictPlan {
  const closedThere = new Set(other.closed)
  const wanted = new Map<string, RecordedConflict>()
  for (const one of other.open) {
    if (!wanted.has(one.id) && !closedThere.has(one.id) && !conflicts.isClosed(one.id)) wanted.set(one.id, one)
  }
  if (level < CONFLICT_LEVEL) return { changes: { open: [], closed: [] }, unrecorded: new Set(wanted.keys()) }

  const open: RecordedConflict[] = []
  const closed = other.closed.filter((id) => conflicts.find(id) !== null)
  const unrecorded = new Set<string>()
  const staying = conflicts.open.filter(({ id }) => !closedThere.has(id))
  let count = staying.length
  let text = staying.reduce((sum, one) => sum + textOf(one).length, 0)
  // Never evict a wanted conflict: the next comparison would find it again, in an endless loop.
  const others = staying.filter(({ id }) => !wanted.has(id))
  const evictable = new Set([
    ...others.filter((one) => applicable(one, agreed) === null),
    // An open conflict still awaits one of its authors, and may have the only copy of their text.
    ...others.filter((one) => one.dismissedBy.length > 0 && textOf(one) === ''),
  ])
  for (const conflict of wanted.values()) {
    const known = conflicts.find(conflict.id)
    if (known !== null) {
      if (conflict.dismissedBy.some((person) => awaits(known, person))) open.push(conflict)
      continue
    }
    const { length } = textOf(conflict)
    const fits = (): boolean => count < LIMITS.conflicts && text + length <= LIMITS.conflictText
    for (const evicted of evictable) {
      if (fits()) break
      evictable.delete(evicted)
      closed.push(evicted.id)
      count -= 1
      text -= textOf(evicted).length
    }
    if (fits()) {
      open.push(conflict)
      count += 1
      text += length
    } else unrecorded.add(conflict.id)
  }
  return { changes: { open, closed }, unrecorded }
}
