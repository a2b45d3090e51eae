/**
 * An encrypted log in a key-value store (docs/formats.md). Its bytes are cut into numbered pages, so the number of keys depends
 * only on its size, and an open log needs one page of memory. A position counts bytes from the start of page 0.
 *
 * Parts are written as they arrive. While a record is incomplete, `unfinished/<room>` has the position to roll back to.
 * A checkpoint starts on a new page, and the write that completes it deletes all pages before that.
 */
import type { PeekedPart } from '../../../shared/keeper/encrypted/peek-protocol.ts'
import { PART_BYTES, type AppendRequest } from '../../../shared/keeper/encrypted/protocol.ts'
import type { KeyChange, KeyValueStore } from '../../../shared/keeper/key-value.ts'

export const PAGE_BYTES = 4096
export const UNFINISHED_PREFIX = 'unfinished/'

export interface PageStorage extends Pick<KeyValueStore, 'get' | 'keysUnder' | 'write' | 'serialized' | 'problems'> {
  getMany(keys: readonly string[]): Promise<readonly (Uint8Array | undefined)[]>
  /** The prefix is stripped from the key. */
  lastUnder(prefix: string): Promise<readonly [key: string, value: Uint8Array] | undefined>
}

interface Extent {
  /** Always the start of a page. */
  readonly start: number
  readonly end: number
}

const pagesOf = (room: string): string => `record/${room}/`
const pageKey = (room: string, page: number): string => pagesOf(room) + String(page).padStart(12, '0')
const pageKeys = (room: string, firstPage: number, endPage: number): readonly string[] =>
  Array.from({ length: endPage - firstPage }, (_, k) => pageKey(room, firstPage + k))
const deletion = (key: string): KeyChange => ({ type: 'del', key })
const pageAt = (position: number): number => Math.floor(position / PAGE_BYTES)
const pagesUpTo = (position: number): number => Math.ceil(position / PAGE_BYTES)

/** Must be discarded after an append that was refused or has failed. */
export class PagedLog {
  readonly #storage: PageStorage
  readonly #room: string
  #extent: Extent
  /** The extent that the log will have with the record that is arriving, so far. */
  #unfinished: (Extent & { readonly isCheckpoint: boolean }) | null = null
  /** The bytes of the last page, unless it is full. */
  #tail: Uint8Array
  #size: number

  private constructor(storage: PageStorage, room: string, extent: Extent, tail: Uint8Array) {
    this.#storage = storage
    this.#room = room
    this.#extent = extent
    this.#tail = tail
    this.#size = extent.end - extent.start
  }

  static async open(storage: PageStorage, room: string): Promise<PagedLog> {
    await discardUnfinished(storage, room)
    const extent = await extentOf(storage, room)
    const tail = await storage.get(pageKey(room, pageAt(extent.end)))
    return new PagedLog(storage, room, extent, tail ?? new Uint8Array())
  }

  /** The durable bytes of complete records, also after an append that was refused. */
  get size(): number {
    return this.#size
  }

  /** Includes the record that is arriving. */
  get storedBytes(): number {
    return (this.#unfinished ?? this.#extent).end - this.#extent.start
  }

  async read(offset: number, length = PART_BYTES): Promise<Uint8Array> {
    const { bytes, isWhole } = await readPages(this.#storage, this.#room, this.#extent, offset, length)
    if (!isWhole) this.#storage.problems.warn('damaged-record', 'a part of an encrypted log is lost', this.#room)
    return bytes
  }

  /** Stores all parts with one atomic write, or none. */
  async append(parts: readonly AppendRequest[], bytesMax: number): Promise<'malformed' | 'too-large' | null> {
    if (parts.length === 0) return this.#storage.write([]).then(() => null)
    const changes = new Map<string, KeyChange>()
    const key = UNFINISHED_PREFIX + this.#room
    if (this.#unfinished !== null) changes.set(key, deletion(key))
    for (const part of parts) {
      const before = this.#unfinished ?? this.#beginRecord(part.isCheckpoint)
      const after = { ...before, end: before.end + part.bytes.length }
      if (part.isCheckpoint !== before.isCheckpoint) return 'malformed'
      if (after.end - after.start > bytesMax) return 'too-large'
      const bytes = Buffer.concat([this.#tail, part.bytes])
      for (const put of pageWrites(this.#room, pageAt(before.end), bytes)) changes.set(put.key, put)
      this.#tail = new Uint8Array(bytes.subarray(pageAt(bytes.length) * PAGE_BYTES))
      this.#unfinished = part.more ? after : null
      if (part.more) continue
      const replaced = pageKeys(this.#room, pageAt(this.#extent.start), pageAt(after.start))
      for (const key of replaced) changes.set(key, deletion(key))
      this.#extent = after
    }
    if (this.#unfinished !== null) changes.set(key, { type: 'put', key, value: Buffer.from(String(this.#extent.end)) })
    await this.#storage.write([...changes.values()])
    this.#size = this.#extent.end - this.#extent.start
    return null
  }

  #beginRecord(isCheckpoint: boolean): Extent & { readonly isCheckpoint: boolean } {
    if (!isCheckpoint) return { ...this.#extent, isCheckpoint }
    const start = pagesUpTo(this.#extent.end) * PAGE_BYTES
    this.#tail = new Uint8Array()
    return { start, end: start, isCheckpoint }
  }
}

/** A lost page reads as zeros, so the tab uses the records before it (K46). */
async function readPages(
  storage: PageStorage,
  room: string,
  { start, end }: Extent,
  offset: number,
  length: number,
): Promise<{ readonly bytes: Uint8Array; readonly isWhole: boolean }> {
  const [from, to] = [start + offset, Math.min(start + offset + length, end)]
  if (to <= from) return { bytes: new Uint8Array(), isWhole: true }
  const pages = await storage.getMany(pageKeys(room, pageAt(from), pagesUpTo(to)))
  const bytes = new Uint8Array(pages.length * PAGE_BYTES)
  for (const [k, page] of pages.entries()) bytes.set(page?.subarray(0, PAGE_BYTES) ?? [], k * PAGE_BYTES)
  return { bytes: bytes.subarray(from % PAGE_BYTES).slice(0, to - from), isWhole: !pages.includes(undefined) }
}

/** Reads a part of a log that a holder may be appending to. Writes nothing. */
export async function peekLog(storage: PageStorage, room: string, offset: number, length: number): Promise<PeekedPart> {
  const extent = await extentOf(storage, room)
  const { bytes, isWhole } = await readPages(storage, room, extent, offset, length)
  // A checkpoint may have deleted these pages meanwhile.
  const isStale = extent.end < extent.start || (!isWhole && (await extentOf(storage, room)).start !== extent.start)
  if (isStale) return peekLog(storage, room, offset, length)
  return { generation: pageAt(extent.start), size: extent.end - extent.start, bytes }
}

export function pageWrites(room: string, firstPage: number, bytes: Uint8Array): readonly KeyChange[] {
  return Array.from({ length: pagesUpTo(bytes.length) }, (_, k) => ({
    type: 'put',
    key: pageKey(room, firstPage + k),
    value: bytes.subarray(k * PAGE_BYTES, (k + 1) * PAGE_BYTES),
  }))
}

/** Includes an incomplete record. `end` is 0 if there is no log. */
export async function extentOf(storage: PageStorage, room: string): Promise<Extent> {
  // In this order, so that a checkpoint which has replaced the log is seen whole.
  const [first] = await storage.keysUnder(pagesOf(room), 1)
  const last = await storage.lastUnder(pagesOf(room))
  if (first === undefined || last === undefined) return { start: 0, end: 0 }
  const [page, bytes] = last
  return { start: Number(first) * PAGE_BYTES, end: Number(page) * PAGE_BYTES + Math.min(bytes.length, PAGE_BYTES) }
}

/** Rolls back an incomplete record of a log that is not open. */
export function discardUnfinished(storage: PageStorage, room: string): Promise<void> {
  return storage.serialized(pagesOf(room), async () => {
    const stored = await storage.get(UNFINISHED_PREFIX + room)
    if (stored === undefined) return
    const { start, end } = await extentOf(storage, room)
    const position = Number.parseInt(Buffer.from(stored).toString())
    // If the position is damaged, the incomplete record stays. Tabs ignore it.
    const cut = position >= start && position <= end ? position : end
    const last = (await storage.get(pageKey(room, pageAt(cut)))) ?? new Uint8Array()
    await storage.write([
      ...[UNFINISHED_PREFIX + room, ...pageKeys(room, pageAt(cut), pagesUpTo(end))].map(deletion),
      ...pageWrites(room, pageAt(cut), last.subarray(0, cut % PAGE_BYTES)),
    ])
  })
}

/** Deletes a log that is not open, atomically with the key `also`. */
export function deleteLog(storage: PageStorage, room: string, also: string): Promise<void> {
  return storage.serialized(pagesOf(room), async () => {
    const pages = (await storage.keysUnder(pagesOf(room))).map((page) => pagesOf(room) + page)
    await storage.write([also, UNFINISHED_PREFIX + room, ...pages].map(deletion))
  })
}
