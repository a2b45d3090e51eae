/** Encodings shared by LevelDB's file formats: varints, length-prefixed bytes, and key versions. */

/** One version of a key. The one with the highest sequence number is current. */
export interface KeyVersion {
  readonly key: string
  readonly sequence: number
  /** Null if the key was deleted. */
  readonly value: Buffer | null
}

/** Called for each damaged spot in a file. `corrected` means that all records could still be read. */
export type OnDamage = (outcome: 'corrected' | 'lost') => void

/** Reads from the front of a buffer. Throws a RangeError beyond its end. */
export class ByteReader {
  readonly #bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get isDone(): boolean {
    return this.#at === this.#bytes.length
  }

  take(length: number): Buffer {
    if (this.#at + length > this.#bytes.length) throw new RangeError('the data ends early')
    return this.#bytes.subarray(this.#at, (this.#at += length))
  }

  /** Reads a little-endian unsigned integer of up to six bytes. */
  uint(length: number): number {
    const value = this.#bytes.readUIntLE(this.#at, length)
    this.#at += length
    return value
  }

  varint(): number {
    let value = 0
    for (let weight = 1; ; weight *= 128) {
      const byte = this.uint(1)
      value += (byte & 0x7f) * weight
      if (byte < 0x80) return value
    }
  }

  prefixed(): Buffer {
    return this.take(this.varint())
  }
}

/** Runs `parse`, and returns null if it throws a RangeError for malformed bytes. */
export function parsed<T>(parse: () => T): T | null {
  try {
    return parse()
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
}
