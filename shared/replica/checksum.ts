/**
 * Checks that all replicas have the same state. The leader adds the hash of its state to the log, and each replica compares its own
 * (C10).
 */

export interface Hashing {
  /**
   * The state is hashed after each entry whose index is a multiple of this. It must be the same on all replicas, or they have no hashes
   * to compare.
   */
  readonly every: number
  /** The hash of a snapshot. What a snapshot contains depends on the level. */
  hash(snapshot: unknown): Uint8Array
}

export interface Checksum {
  readonly index: number
  readonly hash: Uint8Array
}

/** The first and the last index of the entries that are applied in one go. */
export interface Batch {
  readonly first: number
  readonly last: number
}

/** The hash is computed only when somebody asks for it. Until then the snapshot is kept. */
interface Own {
  readonly index: number
  readonly hash: () => Uint8Array
}

/** A leader adds a checksum soon after it has one, so older ones are not needed. */
const KEPT = 4

/**
 * Hashing is slow, and a tab that starts or catches up should be quick. So only the newest state of a long batch is hashed: a difference
 * that remains is also found there. It is compared before anything more is applied.
 */
export class Checksums {
  readonly #hashing: Hashing
  /** Not compared yet, oldest first. */
  #own: Own[] = []
  /** To be compared once the batch up to `until` is applied. */
  #owed: { readonly own: Own; readonly hash: Uint8Array; readonly until: number } | null = null

  constructor(hashing: Hashing) {
    this.#hashing = hashing
  }

  /** The newest checksum that was not compared yet. */
  get newest(): Checksum | null {
    const own = this.#own.at(-1)
    return own === undefined ? null : { index: own.index, hash: own.hash() }
  }

  applied(index: number, { last }: Batch, snapshot: () => unknown): void {
    const { every } = this.#hashing
    if (index % every !== 0 || index + every <= last) return
    const state = snapshot()
    let known: Uint8Array | null = null
    this.#own.push({ index, hash: () => (known ??= this.#hashing.hash(state)) })
    if (this.#own.length > KEPT) this.#own.shift()
  }

  /**
   * Compares a checksum from the log with the one of this replica. True also if this replica has none, because it started from a later
   * snapshot or compared it before.
   */
  agrees({ index, hash }: Checksum, { first, last }: Batch): boolean {
    const own = this.#own.find((one) => one.index === index)
    this.#own = this.#own.filter((one) => one.index > index)
    if (own === undefined) return true
    const isLong = last - first >= this.#hashing.every
    if (!isLong || this.#owed !== null) return isSameHash(own.hash(), hash)
    this.#owed = { own, hash, until: last }
    return true
  }

  /** Makes a postponed comparison that is due before `index`. Returns the index at which the states differed, or null. */
  overdue(index: number): number | null {
    const owed = this.#owed
    if (owed === null || index <= owed.until) return null
    this.#owed = null
    return isSameHash(owed.own.hash(), owed.hash) ? null : owed.own.index
  }

  /** The state was replaced, so earlier checksums mean nothing. */
  clear(): void {
    this.#own = []
    this.#owed = null
  }
}

export function isSameHash(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at])
}
