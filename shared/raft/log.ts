/**
 * The log (5.3). Each version is an immutable view of shared segments, so a step costs the same however long the log
 * is.
 */
import { assert } from '../assert.ts'
import type { Entry, Index, Millis, Position, Term } from './types.ts'

const SEGMENT = 1_024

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
    const first = Math.floor(base.index / SEGMENT)
    return new Log({ first, segments: [], length: base.index }, base.index, base)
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
    size: (entry: Entry) => number = () => 0,
  ): readonly Entry[] {
    const entries: Entry[] = []
    let total = 0
    for (let index = Math.max(from, this.base.index + 1); index <= Math.min(to, this.lastIndex); index++) {
      const entry = this.#entry(index)
      total += size(entry)
      if (total > sizeMax && entries.length > 0) break
      entries.push(entry)
    }
    return entries
  }

  append(entries: readonly Entry[]): Log {
    if (entries.length === 0) return this
    const backing = this.#backing.length === this.lastIndex ? this.#backing : this.#fork(this.#backing.first)
    for (const entry of entries) {
      assert(entry.index === backing.length + 1, 'entries are appended without gaps')
      place(backing, entry)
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
    return new Log(this.#fork(Math.floor(index / SEGMENT)), this.lastIndex, { index, term, time })
  }

  /** The first index at which the two logs differ. If one is a prefix of the other, the index after the shorter one. */
  divergence(other: Log): Index {
    const base = Math.max(this.base.index, other.base.index)
    const shorter = Math.max(Math.min(this.lastIndex, other.lastIndex), base)
    if (this.#backing === other.#backing) return shorter + 1
    // Backings that were forked share the arrays of earlier segments, so those need no comparison.
    for (let index = base + 1; index <= shorter; index++) {
      const segment = Math.floor((index - 1) / SEGMENT)
      if (this.#segment(segment) === other.#segment(segment)) index = (segment + 1) * SEGMENT
      else if (this.#entry(index) !== other.#entry(index)) return index
    }
    return shorter + 1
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
    return this.#segment(Math.floor((index - 1) / SEGMENT))![(index - 1) % SEGMENT]!
  }

  #segment(number: number): Entry[] | undefined {
    return this.#backing.segments[number - this.#backing.first]
  }

  /** A copy of the backing, from segment `first` on. */
  #fork(first: number): Backing {
    const whole = Math.max(Math.floor(this.lastIndex / SEGMENT), first)
    const segments = this.#backing.segments.slice(first - this.#backing.first, whole - this.#backing.first)
    const rest = this.lastIndex - whole * SEGMENT
    const tail = this.#segment(whole)
    // The segment does not exist yet if the log ends exactly where it would begin.
    if (tail !== undefined) segments.push(tail.slice(0, rest))
    return { first, segments, length: this.lastIndex }
  }
}

/**
 * Appends an entry to the backing. After a snapshot the first segment may start with holes, so that each index keeps
 * its offset.
 */
function place(backing: Backing, entry: Entry): void {
  const segment = (backing.segments[Math.floor(backing.length / SEGMENT) - backing.first] ??= [])
  segment[backing.length % SEGMENT] = entry
  backing.length++
}
