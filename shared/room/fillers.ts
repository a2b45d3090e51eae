/**
 * The sequence numbers that fillers took (O8). They outlast the history, or a skipped command would later seem to have
 * run.
 */

/** The oldest ranges are dropped first. */
const RANGES_MAX = 1_000

type Range = readonly [session: string, first: number, last: number]

export class Fillers {
  readonly #ranges: Range[]

  /** Leaves out whatever is not a range. */
  constructor(stored: readonly unknown[] = []) {
    this.#ranges = stored.filter(isRange).slice(-RANGES_MAX)
  }

  get ranges(): readonly Range[] {
    return [...this.#ranges]
  }

  has(session: string, seq: number): boolean {
    return this.#ranges.some(([name, first, last]) => name === session && first <= seq && seq <= last)
  }

  add(session: string, seq: number): void {
    if (this.has(session, seq)) return
    const at = this.#ranges.findLastIndex(([name, , last]) => name === session && last === seq - 1)
    if (at >= 0) this.#ranges[at] = [session, this.#ranges[at]![1], seq]
    else if (this.#ranges.push([session, seq, seq]) > RANGES_MAX) this.#ranges.shift()
  }
}

function isRange(value: unknown): value is Range {
  return (
    Array.isArray(value) &&
    value.length === 3 &&
    typeof value[0] === 'string' &&
    value.slice(1).every(Number.isSafeInteger)
  )
}
