/**
 * Lists the contents of a keeper's folder. It reads the files directly, so it works while another process uses the
 * folder.
 */
import { decodeRecord } from '../../../shared/wire/journal-record.ts'
import { readStoreRecord, type StoreRecord } from '../store-record.ts'
import { inspectFolder } from '../leveldb/folder-files.ts'
import { withSnapshot, type DatabaseSnapshot } from '../leveldb/snapshot.ts'
import { readListRecord, readNodeRecord } from '../../../shared/keeper/registry.ts'
import { checkVersion, INCOMPLETE, VERSION_KEY } from '../leveldb/storage.ts'
import type { Inventory, InventoryEntry } from '../store.ts'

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
    const encrypted = new Map<string, StoreRecord | null>()
    const logs = new Map<string, LogPages>()
    for await (const [key, value] of snapshot.records()) {
      const [table, first = '', second = ''] = key.split('/')
      if (table === VERSION_KEY) checkVersion(value)
      else if (table === 'list') since.set(first, readListRecord(first, value)?.visitedAt ?? null)
      else if (table === 'store') encrypted.set(first, readStoreRecord(value))
      else if (table === 'record') logs.set(first, withPage(logs.get(first) ?? NO_PAGES, Number(second), value))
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
    for (const [id, record] of encrypted) {
      const { first, last, count, bytes } = logs.get(id) ?? NO_PAGES
      const at = record?.roomUse?.at ?? record?.keptAt ?? null
      const isDamaged = at === null || count !== last - first + 1
      lists.push({ id, since: at, entries: null, bytes, isDamaged, ...(record?.roomUse && { isRoom: true }) })
    }
    return { lists: lists.toSorted((a, b) => (a.since ?? 0) - (b.since ?? 0)), damage: snapshot.damage }
  })
}

/** The pages of an encrypted log. A missing one is the only damage that shows without the key. */
interface LogPages {
  readonly first: number
  readonly last: number
  readonly count: number
  readonly bytes: number
}

const NO_PAGES: LogPages = { first: Infinity, last: 0, count: 0, bytes: 0 }

function withPage({ first, last, count, bytes }: LogPages, page: number, { length }: Uint8Array): LogPages {
  return { first: Math.min(first, page), last: Math.max(last, page), count: count + 1, bytes: bytes + length }
}
