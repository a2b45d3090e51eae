/**
 * Lists the contents of a keeper's folder. It reads the files directly, so it works while another process uses the
 * folder.
 */
import { decodeRecord } from '../../shared/wire/journal-record.ts'
import { inspectFolder } from './folder-files.ts'
import { withSnapshot, type DatabaseSnapshot } from './leveldb/snapshot.ts'
import { readListRecord, readNodeRecord } from '../../shared/keeper/registry.ts'
import { checkVersion, INCOMPLETE, VERSION_KEY } from './storage.ts'

export interface InventoryEntry {
  /** The list's signaling room id, which is not enough to open the list. */
  readonly id: string
  /** When a user asked to keep the list, or when a room was last opened. Null if that record is damaged. */
  readonly since: number | null
  /** The last recorded length of the Raft log. */
  readonly entries: number
  readonly bytes: number
  readonly isDamaged: boolean
}

export interface Inventory {
  /** Sorted by `since`, oldest first. */
  readonly lists: readonly InventoryEntry[]
  /** A description of each damaged file. */
  readonly damage: readonly string[]
}

/** Rejects if the folder has no database, or an incomplete one. */
export async function readFolder<T>(folder: string, use: (snapshot: DatabaseSnapshot) => Promise<T>): Promise<T> {
  const { database } = await inspectFolder(folder)
  if (database === 'none') throw new Error('nothing was ever kept there. --keep can name another folder')
  if (database === 'incomplete') throw new Error(INCOMPLETE)
  return withSnapshot(folder, use)
}

export function inventoryOf(folder: string): Promise<Inventory> {
  return readFolder(folder, async (snapshot) => {
    const since = new Map<string, number | null>()
    const nodes = new Map<string, { readonly node: string; readonly entries: number }[]>()
    const journals = new Map<string, { readonly bytes: number; readonly isDamaged: boolean }>()
    for await (const [key, value] of snapshot.records()) {
      const [table, first = '', second = ''] = key.split('/')
      if (table === VERSION_KEY) checkVersion(value)
      else if (table === 'list') since.set(first, readListRecord(first, value)?.visitedAt ?? null)
      else if (table === 'node') {
        nodes.set(first, [
          ...(nodes.get(first) ?? []),
          { node: second, entries: readNodeRecord(first, second, value)?.lastIndex ?? 0 },
        ])
      } else if (table === 'journal') {
        const { bytes = 0, isDamaged = false } = journals.get(first) ?? {}
        journals.set(first, {
          bytes: bytes + value.length,
          isDamaged: isDamaged || !decodeRecord(Number(second), value).ok,
        })
      }
    }
    const lists = [...since].map(([id, at]): InventoryEntry => {
      const own = (nodes.get(id) ?? []).map(({ node, entries }) => ({
        entries,
        bytes: 0,
        isDamaged: false,
        ...journals.get(node),
      }))
      return {
        id,
        since: at,
        entries: Math.max(0, ...own.map(({ entries }) => entries)),
        bytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
        isDamaged: at === null || own.some(({ isDamaged }) => isDamaged),
      }
    })
    return { lists: lists.toSorted((a, b) => (a.since ?? 0) - (b.since ?? 0)), damage: snapshot.damage }
  })
}
