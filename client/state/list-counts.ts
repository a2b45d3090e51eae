/** What the front page says about a list's contents, stored beside the list's record (K15). */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { keysOf, SharedValue, write } from '../storage/web-storage.ts'

export interface ListCounts {
  readonly name: string
  readonly items: number
  readonly open: number
  /** The open items that others have added or unticked since this browser showed the list. */
  readonly unseen: number
  /** The version of the server's log that was counted, or empty for a visit. Absent if the list's own page counted. */
  readonly version?: string
}

type RecordKey = Pick<ListRecord, 'room' | 'visitedAt'>

const stored = (room: string): SharedValue<Partial<ListCounts & RecordKey>> =>
  new SharedValue(`flotilla:counts:${room}`, Object)

/** Null if there are none, or if an older build has written the record since. */
export function countsOf({ room, visitedAt }: RecordKey): ListCounts | null {
  const counts = stored(room).value
  return (counts.visitedAt ?? -Infinity) >= visitedAt ? (counts as ListCounts) : null
}

export function storeCounts({ room, visitedAt }: RecordKey, counts: ListCounts): void {
  stored(room).value = { ...counts, visitedAt }
}

/** Deletes what is stored for other lists than these, such as one whose link was replaced. */
export function pruneCounts(records: readonly RecordKey[]): void {
  for (const key of ['counts', 'shown'].flatMap((kind) => keysOf('localStorage', `flotilla:${kind}:`))) {
    if (!records.some(({ room }) => key.endsWith(`:${room}`))) write('localStorage', key, null)
  }
}
