/**
 * The log (5.3). Each version is an immutable view of shared segments, so a step costs the same however long the log
 * is.
 */
import { assert } from '../assert.ts'
import type { Entry, Index, Millis, Position, Term } from './types.ts'

const SEGMENT_LENGTH = 1_024

/**
 * Append-only entry storage shared by log views. Appending to a view that ends before `length` copies the backing
 * first.
 */
interface Backing {
  /** The number of the first segment that is still retained. */
  readonly first: number
  readonly segments: Entry[][]
  length: number
}

/** The position before the first entry. */
export const BEGINNING: Position = { index: 0, term: 0, time: 0 }

export class Log {
  static readonly empty = Log.after(BEGINNING)

  /** The last entry that a snapshot replaced. The log holds the entries after it. */
  readonly base: Position
  readonly lastIndex: Index
  readonly #backing: Backing

  private constructor(backing: Backing, lastIndex: Index, base: Position) {
    this.#backing = backing
    this.lastIndex = lastIndex
    this.base = base
  }

  static of(entries: readonly Entry[], base: Position = BEGINNING): Log {
    return Log.after(base).append(entries)
  }

  /** An empty log that follows a snapshot. */
  static after(base: Position): Log {
    const firstSegment = Math.floor(base.index / SEGMENT_LENGTH)
    return new Log({ first: firstSegment, segments: [], length: base.index }, base.index, base)
  }

  get lastTerm(): Term {
    return this.lastIndex === this.base.index ? this.base.term : this.#entry(this.lastIndex).term
  }

  /** Log time of the last entry. */
  get lastTime(): Millis {
    return this.lastIndex === this.base.index ? this.base.time : this.#entry(this.lastIndex).time
  }

  at(index: Index): Entry | null {
    return index > this.base.index && index <= this.lastIndex ? this.#entry(index) : null
  }

  /**
   * The term at an index. 0 before the first entry; null beyond the last entry, and where a snapshot replaced the
   * entry.
   */
  termAt(index: Index): Term | null {
    if (index === this.base.index) return this.base.term
    return index > this.base.index && index <= this.lastIndex ? this.#entry(index).term : null
  }

  /** The log time at an index. Null where `termAt` is null. */
  timeAt(index: Index): Millis | null {
    return index === this.base.index ? this.base.time : (this.at(index)?.time ?? null)
  }

  /**
   * The entries from `from` to `to`, both included. Their sizes add up to at most `sizeMax`, but the first entry is
   * always included.
   */
  slice(
    from: Index,
    to: Index = this.lastIndex,
    sizeMax = Infinity,
    sizeOf: (entry: Entry) => number = () => 0,
  ): readonly Entry[] {
    const entries: Entry[] = []
    let totalSize = 0
    for (let index = Math.max(from, this.base.index + 1); index <= Math.min(to, this.lastIndex); index++) {
      const entry = this.#entry(index)
      totalSize += sizeOf(entry)
      if (totalSize > sizeMax && entries.length > 0) break
      entries.push(entry)
    }
    return entries
  }

  append(entries: readonly Entry[]): Log {
    if (entries.length === 0) return this
    const backing = this.#backing.length === this.lastIndex ? this.#backing : this.#fork(this.#backing.first)
    for (const entry of entries) {
      assert(entry.index === backing.length + 1, 'entries are appended without gaps')
      appendToBacking(backing, entry)
    }
    return new Log(backing, backing.length, this.base)
  }

  /** The same log up to `lastIndex`. */
  truncate(lastIndex: Index): Log {
    assert(lastIndex >= this.base.index, 'what a snapshot took the place of is not cut off')
    return lastIndex >= this.lastIndex ? this : new Log(this.#backing, lastIndex, this.base)
  }

  /** The same log without its entries up to `index`. Copies one segment at most. */
  compact(index: Index): Log {
    if (index <= this.base.index) return this
    assert(index <= this.lastIndex, 'only what is in the log is compacted')
    const { term, time } = this.#entry(index)
    return new Log(this.#fork(Math.floor(index / SEGMENT_LENGTH)), this.lastIndex, { index, term, time })
  }

  /** The first index at which the two logs differ. If one is a prefix of the other, the index after the shorter one. */
  divergence(other: Log): Index {
    const baseIndex = Math.max(this.base.index, other.base.index)
    const commonLastIndex = Math.max(Math.min(this.lastIndex, other.lastIndex), baseIndex)
    if (this.#backing === other.#backing) return commonLastIndex + 1
    // Backings that were forked share the arrays of earlier segments, so those need no comparison.
    for (let index = baseIndex + 1; index <= commonLastIndex; index++) {
      const segmentNumber = Math.floor((index - 1) / SEGMENT_LENGTH)
      if (this.#segment(segmentNumber) === other.#segment(segmentNumber)) index = (segmentNumber + 1) * SEGMENT_LENGTH
      else if (this.#entry(index) !== other.#entry(index)) return index
    }
    return commonLastIndex + 1
  }

  /**
   * The newest index at or before `index` whose term is at most `term`. Terms never decrease along a log, so a binary
   * search finds it. If the answer lies before the base, any index before the base is returned, because those entries
   * are no longer known.
   */
  lastIndexOfTermAtMost(term: Term, index: Index): Index {
    if (index < this.base.index) return index
    if (this.base.term > term) return Math.min(index, this.base.index - 1)
    let low = this.base.index
    let high = Math.min(index, this.lastIndex)
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if (this.#entry(middle).term <= term) low = middle
      else high = middle - 1
    }
    return low
  }

  #entry(index: Index): Entry {
    return this.#segment(Math.floor((index - 1) / SEGMENT_LENGTH))![(index - 1) % SEGMENT_LENGTH]!
  }

  #segment(segmentNumber: number): Entry[] | undefined {
    return this.#backing.segments[segmentNumber - this.#backing.first]
  }

  /** A copy of the backing, from `firstSegment` on. */
  #fork(firstSegment: number): Backing {
    const tailSegment = Math.max(Math.floor(this.lastIndex / SEGMENT_LENGTH), firstSegment)
    const segments = this.#backing.segments.slice(firstSegment - this.#backing.first, tailSegment - this.#backing.first)
    const tailLength = this.lastIndex - tailSegment * SEGMENT_LENGTH
    const tailEntries = this.#segment(tailSegment)
    // The segment does not exist yet if the log ends exactly where it would begin.
    if (tailEntries !== undefined) segments.push(tailEntries.slice(0, tailLength))
    return { first: firstSegment, segments, length: this.lastIndex }
  }
}

/**
 * Appends an entry to the backing. After a snapshot the first segment may start with holes, so that each index keeps
 * its offset.
 */
function appendToBacking(backing: Backing, entry: Entry): void {
  const segment = (backing.segments[Math.floor(backing.length / SEGMENT_LENGTH) - backing.first] ??= [])
  segment[backing.length % SEGMENT_LENGTH] = entry
  backing.length++
}
