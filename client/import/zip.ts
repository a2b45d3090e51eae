/**
 * Reads single entries of a zip file (PKWARE's APPNOTE.TXT, 4.3). fflate's own readers need the whole file in memory or
 * trust the declared sizes, but an export with photos may have gigabytes, and a declared size may be false.
 */
import { Inflate, strToU8, zipSync } from 'fflate'
import { concatBytes } from '../../shared/bytes.ts'
import { loadDetector, type EncodingOptions } from './encoding-detector.ts'
import { ImportError, type ByteBudget } from './file-text.ts'
import { normalizePath } from './file-names.ts'
import { decodeLegacy } from './legacy-encodings.ts'

export interface ZipEntry {
  /** The path within the archive. */
  readonly name: string
  readonly rawName: Uint8Array
  readonly method: number
  readonly isEncrypted: boolean
  readonly packedBytes: number
  readonly unpackedBytes: number
  readonly crc: number
  /** The position of the entry's local header. */
  readonly offset: number
}

/** `name` is null if it is in a legacy encoding. */
type RawEntry = Omit<ZipEntry, 'name'> & { readonly name: string | null }

const SIGNATURE = { end: 0x06054b50, zip64Locator: 0x07064b50, entry: 0x02014b50, localHeader: 0x04034b50 }
const EXTRA_FIELD = { zip64: 0x0001, unicodePath: 0x7075 }
const METHOD = { stored: 0, deflated: 8 }
/** The end record with the longest possible comment, and the Zip64 locator before it. */
const TAIL_BYTES = 20 + 22 + 0xffff
/** A 32-bit field with this value has its real value in the Zip64 extra field. */
const IN_ZIP64 = 0xffffffff
const DIRECTORY_BYTES_MAX = 32 * 1024 * 1024
/** Deflate expands at most about 1,000 times, so one chunk exceeds the budget by at most 8 MB. */
const CHUNK_BYTES = 8 * 1024
/** Each read from a file is slow, so small entries are read together. */
const READ_AHEAD_BYTES = 256 * 1024
/** What an entry costs even if it is empty. This limits the number of entries. */
const ENTRY_BYTES = 256
const NAME_SEPARATOR = Uint8Array.of(0x0a)

export class DamagedZipError extends Error {}

/** A DOMException comes from a file that the browser can no longer read. */
function rethrowAsDamage(cause: unknown): never {
  if (cause instanceof DOMException) throw new ImportError('failed')
  throw cause instanceof ImportError ? cause : new DamagedZipError('Damaged zip file', { cause })
}

/**
 * Methods reject with a DamagedZipError, or with an ImportError if the budget is exceeded or an entry is not supported.
 */
export class Zip {
  readonly entries: readonly ZipEntry[]
  readonly #byName: ReadonlyMap<string, ZipEntry>
  readonly #blob: Blob
  readonly #budget: ByteBudget
  #cache = { from: 0, bytes: new Uint8Array() }

  /** `options` apply to names that are not UTF-8. */
  static async open(blob: Blob, budget: ByteBudget, options: EncodingOptions): Promise<Zip> {
    const entries = await readEntries(blob).catch(rethrowAsDamage)
    return new Zip(blob, budget, await decodeNames(entries, options))
  }

  constructor(blob: Blob, budget: ByteBudget, entries: readonly ZipEntry[]) {
    this.#blob = blob
    this.#budget = budget
    this.entries = entries
    this.#byName = new Map(entries.map((entry) => [entry.name.toLowerCase(), entry]))
  }

  /** Ignores case, as the part names of Office files do. */
  find(name: string): ZipEntry | undefined {
    return this.#byName.get(name.toLowerCase())
  }

  async read(entry: ZipEntry): Promise<Uint8Array<ArrayBuffer>> {
    return concatBytes(await this.#unpack(entry, 0).catch(rethrowAsDamage))
  }

  /**
   * Reads an entry that is a zip file itself. Only its growth is charged, because it may be full of pictures that will
   * be skipped.
   */
  async readNested(entry: ZipEntry): Promise<Blob> {
    if (entry.method !== METHOD.stored) {
      return new Blob(await this.#unpack(entry, entry.packedBytes).catch(rethrowAsDamage))
    }
    const start = await this.#locate(entry).catch(rethrowAsDamage)
    return this.#blob.slice(start, start + entry.packedBytes)
  }

  async #unpack(entry: ZipEntry, freeBytes: number): Promise<Uint8Array<ArrayBuffer>[]> {
    const start = await this.#locate(entry)
    const chunks: Uint8Array<ArrayBuffer>[] = []
    let free = freeBytes
    const collect = (chunk: Uint8Array<ArrayBuffer>): void => {
      this.#budget.spend(Math.max(chunk.length - free, 0))
      free = Math.max(free - chunk.length, 0)
      chunks.push(chunk)
    }
    const inflate = entry.method === METHOD.deflated ? new Inflate(collect) : null
    for (let at = 0; at < entry.packedBytes; at += CHUNK_BYTES) {
      const chunk = await this.#bytesAt(start + at, Math.min(CHUNK_BYTES, entry.packedBytes - at))
      if (inflate === null) collect(chunk.slice())
      else inflate.push(chunk, at + CHUNK_BYTES >= entry.packedBytes)
    }
    const size = chunks.reduce((sum, { length }) => sum + length, 0)
    if (size !== entry.unpackedBytes || crc32(chunks) !== entry.crc) throw new Error('Wrong size or checksum')
    return chunks
  }

  /** The position of the entry's data. */
  async #locate({ method, isEncrypted, offset, rawName }: ZipEntry): Promise<number> {
    if (isEncrypted || (method !== METHOD.stored && method !== METHOD.deflated)) throw new ImportError('workbook')
    this.#budget.spend(ENTRY_BYTES)
    const header = viewOf(await this.#bytesAt(offset, 30))
    if (header.getUint32(0, true) !== SIGNATURE.localHeader) throw new Error('No local zip header')
    // No checksum covers the name, but it is stored twice. Beyond ASCII, the two copies may be in different code pages.
    const localName = await this.#bytesAt(offset + 30, header.getUint16(26, true))
    const [local, central] = [localName, rawName].map((name) => normalizePath(decodeUtf8(name) ?? ''))
    if (local !== central && (isAscii(localName) || isAscii(rawName))) throw new Error('Zip names differ')
    return offset + 30 + header.getUint16(26, true) + header.getUint16(28, true)
  }

  async #bytesAt(from: number, length: number): Promise<Uint8Array<ArrayBuffer>> {
    if (from + length > this.#blob.size) throw new Error('Truncated zip entry')
    if (from < this.#cache.from || from + length > this.#cache.from + this.#cache.bytes.length) {
      this.#cache = { from, bytes: await readSlice(this.#blob, from, READ_AHEAD_BYTES) }
    }
    return this.#cache.bytes.subarray(from - this.#cache.from, from - this.#cache.from + length)
  }
}

/** `files` maps paths to their text. */
export function zipUncompressed(files: Readonly<Record<string, string>>): Blob {
  return new Blob([
    zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])), { level: 0 }),
  ])
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
const isAscii = (bytes: Uint8Array): boolean => bytes.every((byte) => byte < 0x80)
const getUint64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true))

async function readSlice(blob: Blob, from: number, length: number): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await blob.slice(from, from + length).arrayBuffer())
}

/** Reads the central directory. Without an end record, the search ends in a RangeError. */
async function readEntries(blob: Blob): Promise<readonly RawEntry[]> {
  const tail = viewOf(await readSlice(blob, Math.max(blob.size - TAIL_BYTES, 0), TAIL_BYTES))
  let end = tail.byteLength - 22
  while (tail.getUint32(end, true) !== SIGNATURE.end) end--
  const isZip64 = end >= 20 && tail.getUint32(end - 20, true) === SIGNATURE.zip64Locator
  const end64 = isZip64 ? viewOf(await readSlice(blob, getUint64(tail, end - 12), 56)) : null
  const length = end64 === null ? tail.getUint32(end + 12, true) : getUint64(end64, 40)
  if (length > blob.size) throw new Error('Truncated zip directory')
  if (length > DIRECTORY_BYTES_MAX) throw new ImportError('too-large')
  const directory = await readSlice(
    blob,
    end64 === null ? tail.getUint32(end + 16, true) : getUint64(end64, 48),
    length,
  )
  const entries = parseDirectory(directory)
  if (entries.length < (end64 === null ? tail.getUint16(end + 10, true) : getUint64(end64, 32))) {
    throw new Error('Zip entries are missing')
  }
  if (entries.reduce((sum, { packedBytes }) => sum + packedBytes, 0) > blob.size) throw new Error('Zip entries overlap')
  return entries
}

function parseDirectory(bytes: Uint8Array): readonly RawEntry[] {
  const view = viewOf(bytes)
  const entries: RawEntry[] = []
  for (let at = 0; at < bytes.length;) {
    if (view.getUint32(at, true) !== SIGNATURE.entry) throw new Error('Damaged zip directory')
    const nameEnd = at + 46 + view.getUint16(at + 28, true)
    const extraEnd = nameEnd + view.getUint16(at + 30, true)
    const rawName = bytes.subarray(at + 46, nameEnd)
    const extra = bytes.subarray(nameEnd, extraEnd)
    // The Zip64 field lists only the values that overflow, in this order: unpacked size, packed size, offset.
    let overflows = 0
    const [unpackedBytes = 0, packedBytes = 0, offset = 0] = [24, 20, 42]
      .map((field) => view.getUint32(at + field, true))
      .map((value) =>
        value === IN_ZIP64 ? getUint64(viewOf(findField(extra, EXTRA_FIELD.zip64)), 8 * overflows++) : value,
      )
    entries.push({
      name: unicodeName(rawName, extra),
      rawName,
      crc: view.getUint32(at + 16, true),
      unpackedBytes,
      method: view.getUint16(at + 10, true),
      isEncrypted: (view.getUint16(at + 8, true) & 1) === 1,
      packedBytes,
      offset,
    })
    at = extraEnd + view.getUint16(at + 32, true)
  }
  return entries
}

/** Names in a legacy encoding are detected together, because a single name has few letters. */
async function decodeNames(entries: readonly RawEntry[], options: EncodingOptions): Promise<readonly ZipEntry[]> {
  const legacyNames = entries.flatMap(({ name, rawName }) => (name === null ? [rawName, NAME_SEPARATOR] : []))
  const detector = legacyNames.length === 0 ? undefined : await loadDetector(options)
  if (detector === null) throw new ImportError('no-detector')
  const encoding = detector?.legacyEncodingOf(concatBytes(legacyNames), 'names')
  return entries.map((entry) => ({
    ...entry,
    name: normalizePath(entry.name ?? decodeLegacy(entry.rawName, encoding!)),
  }))
}

/** The data of an extra field. Empty if the field is missing. */
function findField(extra: Uint8Array, id: number): Uint8Array {
  const view = viewOf(extra)
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true)) {
    if (view.getUint16(at, true) === id) return extra.subarray(at + 4, at + 4 + view.getUint16(at + 2, true))
  }
  return new Uint8Array()
}

/** Null for a name in a legacy encoding. Ignores the UTF-8 flag, because macOS writes UTF-8 without it. */
function unicodeName(rawName: Uint8Array, extra: Uint8Array): string | null {
  const field = findField(extra, EXTRA_FIELD.unicodePath)
  // The checksum differs if a program renamed the entry without updating the field.
  const isCurrent = field.length > 5 && field[0] === 1 && viewOf(field).getUint32(1, true) === crc32([rawName])
  return decodeUtf8(isCurrent ? field.subarray(5) : rawName)
}

const UTF8 = new TextDecoder('utf-8', { fatal: true })

function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return UTF8.decode(bytes)
  } catch {
    return null
  }
}

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
  return crc
})

/** fflate does not export its own. */
function crc32(chunks: readonly Uint8Array[]): number {
  let crc = -1
  for (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at++) crc = (crc >>> 8) ^ CRC_TABLE[(crc ^ chunk[at]!) & 0xff]!
  }
  return ~crc >>> 0
}
