/**
 * Checks that all replicas have the same state. The leader adds the hash of its state to the log, and each replica
 * compares its own (C10).
 */

export interface Hashing {
  /**
   * The state is hashed after each entry whose index is a multiple of this. It must be the same on all replicas, or
   * they have no hashes to compare.
   */
  readonly every: number
  /** The hash of a snapshot. What a snapshot contains depends on the level. */
  hash(snapshot: unknown): Uint8Array
}

export interface Checksum {
  readonly index: number
  readonly hash: Uint8Array
}

/** The first and last index of the entries that are applied together. */
export interface Batch {
  readonly first: number
  readonly last: number
}

/** A local checksum. The hash is computed lazily, from a snapshot that is retained for it. */
interface LocalChecksum {
  readonly index: number
  readonly hash: () => Uint8Array
}

/** How many local checksums to retain. A leader appends its checksum promptly, so older ones are not needed. */
const CHECKSUMS_RETAINED = 4

/**
 * Compares local checksums with those in the log. Hashing is slow and a tab should catch up quickly, so only the newest
 * state of a long batch is hashed: any lasting divergence shows there too. It is compared before further entries are
 * applied.
 */
export class Checksums {
  readonly #hashing: Hashing
  /** Local checksums that have not been compared yet, oldest first. */
  #local: LocalChecksum[] = []
  /** A comparison deferred until the batch ending at `until` has been applied. */
  #deferred: { readonly own: LocalChecksum; readonly hash: Uint8Array; readonly until: number } | null = null

  constructor(hashing: Hashing) {
    this.#hashing = hashing
  }

  /** The newest checksum that was not compared yet. */
  get newest(): Checksum | null {
    const own = this.#local.at(-1)
    return own === undefined ? null : { index: own.index, hash: own.hash() }
  }

  applied(index: number, { last }: Batch, snapshot: () => unknown): void {
    const { every } = this.#hashing
    if (index % every !== 0 || index + every <= last) return
    const state = snapshot()
    let cachedHash: Uint8Array | null = null
    this.#local.push({ index, hash: () => (cachedHash ??= this.#hashing.hash(state)) })
    if (this.#local.length > CHECKSUMS_RETAINED) this.#local.shift()
  }

  /**
   * Compares a checksum from the log with the one of this replica. True also if this replica has none, because it
   * started from a later snapshot or compared it before.
   */
  agrees({ index, hash }: Checksum, { first, last }: Batch): boolean {
    const own = this.#local.find((local) => local.index === index)
    this.#local = this.#local.filter((local) => local.index > index)
    if (own === undefined) return true
    const isLong = last - first >= this.#hashing.every
    if (!isLong || this.#deferred !== null) return isSameHash(own.hash(), hash)
    this.#deferred = { own, hash, until: last }
    return true
  }

  /**
   * Makes a postponed comparison that is due before `index`. Returns the index at which the states differed, or null.
   */
  overdue(index: number): number | null {
    const deferred = this.#deferred
    if (deferred === null || index <= deferred.until) return null
    this.#deferred = null
    return isSameHash(deferred.own.hash(), deferred.hash) ? null : deferred.own.index
  }

  /** Discards all checksums, after the state was replaced by a snapshot. */
  clear(): void {
    this.#local = []
    this.#deferred = null
  }
}

export function isSameHash(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, at) => byte === b[at])
}
