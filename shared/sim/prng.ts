/**
 * Seeded random numbers. Each part of a simulation has its own stream, so that an extra draw in one does not affect the
 * others.
 */

/** sfc32 (Chris Doty-Humphrey, PractRand): four 32-bit words. Fast, and passes the usual test batteries. */
export class Prng {
  #a: number
  #b: number
  #c: number
  #counter = 1

  /** The same seed and stream give the same numbers on every machine. */
  constructor(seed: number, stream: string) {
    this.#a = seed >>> 0
    this.#b = Math.floor(seed / 2 ** 32) >>> 0
    this.#c = hashOf(stream)
    for (let k = 0; k < 12; k++) this.#word()
  }

  /** A random number in [0, 1). */
  next(): number {
    return this.#word() / 2 ** 32
  }

  /** A random integer in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.next() * limit)
  }

  /** A random number in [min, max). */
  between(min: number, max: number): number {
    return min + this.next() * (max - min)
  }

  chance(probability: number): boolean {
    return this.next() < probability
  }

  /** A random element of a non-empty list. */
  pick<T>(from: readonly T[]): T {
    return from[this.below(from.length)]!
  }

  /** A copy in random order (Fisher-Yates). */
  shuffled<T>(from: Iterable<T>): T[] {
    const all = [...from]
    for (let last = all.length - 1; last > 0; last--) {
      const other = this.below(last + 1)
      ;[all[last], all[other]] = [all[other]!, all[last]!]
    }
    return all
  }

  #word(): number {
    const sum = (((this.#a + this.#b) | 0) + this.#counter) | 0
    this.#counter = (this.#counter + 1) | 0
    this.#a = this.#b ^ (this.#b >>> 9)
    this.#b = (this.#c + (this.#c << 3)) | 0
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + sum) | 0
    return sum >>> 0
  }
}

/** FNV-1a, 32 bits. Not cryptographic. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash >>> 0
}

export function hashOfBytes(bytes: Uint8Array): number {
  let hash = 0x811c9dc5
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193)
  return hash >>> 0
}
