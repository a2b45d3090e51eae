/**
 * Reads single entries of a zip file (PKWARE's APPNOTE.TXT, 4.3). fflate's own readers need the whole file in memory or trust the declared
 * sizes, but an export with photos may have gigabytes, and a declared size may be false.
 */
import { Inflate, strToU8, zipSync } from 'fflate'
import { ImportError, type ByteBudget } from './file-text.ts'
import { guessLegacyEncoding } from './legacy-encodings.ts'

export interface ZipEntry {
  /** The path within the archive. */
  readonly name: string
  readonly method: number
  readonly isEncrypted: boolean
  readonly packedBytes: number
  /** The position of the entry's local header. */
  readonly offset: number
}

const SIGNATURE = { end: 0x06054b50, zip64Locator: 0x07064b50, entry: 0x02014b50, localHeader: 0x04034b50 }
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

/** Methods reject with an ImportError if the budget is exceeded, and with any error if the file is damaged. */
export class Zip {
  readonly entries: readonly ZipEntry[]
  readonly #blob: Blob
  readonly #budget: ByteBudget
  #cache = { from: 0, bytes: new Uint8Array() }

  /** `languages`: the browser's languages, used to guess the encoding of names that are not UTF-8. */
  static async open(blob: Blob, budget: ByteBudget, languages: readonly string[]): Promise<Zip> {
    const entries = parseDirectory(await readDirectory(blob), languages)
    if (entries.reduce((sum, { packedBytes }) => sum + packedBytes, 0) > blob.size) throw new Error('Zip entries overlap')
    return new Zip(blob, budget, entries)
  }

  constructor(blob: Blob, budget: ByteBudget, entries: readonly ZipEntry[]) {
    this.#blob = blob
    this.#budget = budget
    this.entries = entries
  }

  find(name: string): ZipEntry | undefined {
    return this.entries.find((entry) => entry.name === name)
  }

  async read(entry: ZipEntry): Promise<Uint8Array<ArrayBuffer>> {
    const chunks = await this.#unpack(entry, 0)
    const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
    let at = 0
    for (const chunk of chunks) {
      bytes.set(chunk, at)
      at += chunk.length
    }
    return bytes
  }

  /** Reads an entry that is a zip file itself. Only its growth is charged, because it may be full of pictures that will be skipped. */
  async readNested(entry: ZipEntry): Promise<Blob> {
    if (entry.method !== METHOD.stored) return new Blob(await this.#unpack(entry, entry.packedBytes))
    const start = await this.#locate(entry)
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
    return chunks
  }

  /** The position of the entry's data. */
  async #locate({ method, isEncrypted, offset }: ZipEntry): Promise<number> {
    if (isEncrypted || (method !== METHOD.stored && method !== METHOD.deflated)) throw new ImportError('workbook')
    this.#budget.spend(ENTRY_BYTES)
    const header = viewOf(await this.#bytesAt(offset, 30))
    if (header.getUint32(0, true) !== SIGNATURE.localHeader) throw new Error('No local zip header')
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
  return new Blob([zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])), { level: 0 })])
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
const getUint64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true))

async function readSlice(blob: Blob, from: number, length: number): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await blob.slice(from, from + length).arrayBuffer())
}

/** The bytes of the central directory. Without an end record, the search ends in a RangeError. */
async function readDirectory(blob: Blob): Promise<Uint8Array> {
  const tail = viewOf(await readSlice(blob, Math.max(blob.size - TAIL_BYTES, 0), TAIL_BYTES))
  let end = tail.byteLength - 22
  while (tail.getUint32(end, true) !== SIGNATURE.end) end--
  const isZip64 = end >= 20 && tail.getUint32(end - 20, true) === SIGNATURE.zip64Locator
  const end64 = isZip64 ? viewOf(await readSlice(blob, getUint64(tail, end - 12), 56)) : null
  const length = end64 === null ? tail.getUint32(end + 12, true) : getUint64(end64, 40)
  if (length > DIRECTORY_BYTES_MAX) throw new ImportError('too-large')
  return readSlice(blob, end64 === null ? tail.getUint32(end + 16, true) : getUint64(end64, 48), length)
}

function parseDirectory(bytes: Uint8Array, languages: readonly string[]): readonly ZipEntry[] {
  const view = viewOf(bytes)
  const entries: ZipEntry[] = []
  for (let at = 0; at < bytes.length;) {
    if (view.getUint32(at, true) !== SIGNATURE.entry) throw new Error('Damaged zip directory')
    const nameEnd = at + 46 + view.getUint16(at + 28, true)
    const extraEnd = nameEnd + view.getUint16(at + 30, true)
    const extra = bytes.subarray(nameEnd, extraEnd)
    // The Zip64 field lists only the values that overflow, in this order: unpacked size, packed size, offset.
    let overflows = 0
    const [, packedBytes = 0, offset = 0] = [24, 20, 42]
      .map((field) => view.getUint32(at + field, true))
      .map((value) => (value === IN_ZIP64 ? getUint64(zip64Field(viewOf(extra)), 8 * overflows++) : value))
    entries.push({
      name: decodeName(bytes.subarray(at + 46, nameEnd), languages).replaceAll('\\', '/'),
      method: view.getUint16(at + 10, true),
      isEncrypted: (view.getUint16(at + 8, true) & 1) === 1,
      packedBytes,
      offset,
    })
    at = extraEnd + view.getUint16(at + 32, true)
  }
  return entries
}

function zip64Field(extra: DataView): DataView {
  let at = 0
  while (extra.getUint16(at, true) !== 1) at += 4 + extra.getUint16(at + 2, true)
  return new DataView(extra.buffer, extra.byteOffset + at + 4, extra.getUint16(at + 2, true))
}

const UTF8 = new TextDecoder('utf-8', { fatal: true })
/** The characters from 0x80 on in code page 437, which Windows uses for Western names and TextDecoder does not know. */
const DOS_LETTERS = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ'
const DOS_SHARP_S = 0xe1

/** Ignores the UTF-8 flag, because macOS writes UTF-8 without it. macOS also decomposes accented letters. */
function decodeName(bytes: Uint8Array, languages: readonly string[]): string {
  try {
    return UTF8.decode(bytes).normalize()
  } catch {
    const encoding = guessLegacyEncoding(bytes, languages)
    const dos = Array.from(bytes, (byte) =>
      byte < 0x80 ? String.fromCharCode(byte) : byte === DOS_SHARP_S ? 'ß' : DOS_LETTERS[byte - 0x80],
    )
    const isDos = /^(?:windows-1252|macintosh)$/.test(encoding) && !dos.includes(undefined)
    return isDos ? dos.join('') : new TextDecoder(encoding).decode(bytes)
  }
}
