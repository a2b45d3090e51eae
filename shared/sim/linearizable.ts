/**
 * Checks linearizability: is there an order of the operations, each between its call and its return, in which a single
 * copy would have given these results? (Herlihy and Wing 1990; the search is Wing and Gong's, with Lowe's memory of
 * visited states.)
 */

export interface Operation<Input, Output> {
  readonly input: Input
  /**
   * The result that the client received. Null if it got none: the operation may have taken effect at any time since the
   * call, or never.
   */
  readonly output: Output | null
  /** Call and return times share one scale. Operations that share an instant overlap. */
  readonly called: number
  /** Infinity if the client received no result. */
  readonly returned: number
}

/** A sequential specification. States with the same key must behave identically. */
export interface Model<State, Input, Output> {
  readonly initial: State
  step(state: State, input: Input): { readonly state: State; readonly output: Output }
  keyOf(state: State): string
  isSame(one: Output, other: Output): boolean
}

export type Linearization =
  /** Positions in the history, in a valid linearization order. */
  | { readonly is: 'found'; readonly order: readonly number[] }
  /**
   * The longest linearizable prefix, and the operations of which one would have to follow it. `gave-up` means that not
   * all orders were tried.
   */
  | { readonly is: 'none' | 'gave-up'; readonly longest: readonly number[]; readonly stuck: readonly number[] }

interface SearchFrame<State> {
  readonly state: State
  readonly done: bigint
  /** Candidates still to be tried, taken from the end. */
  readonly next: number[]
}

/**
 * Search limit, because the search can take exponential time if no valid order exists. Linearizable histories have
 * stayed far below it.
 */
const TRIES_MAX = 100_000

/**
 * Searches for a linearization. The worst case is exponential in the number of overlapping operations, so check small
 * parts of a history. `rankOf` picks the candidate to try first and affects only speed: with the log index as rank, one
 * try per operation usually suffices.
 */
export function linearize<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  rankOf: (position: number) => number = (i) => history[i]!.returned,
): Linearization {
  const candidates = (done: bigint): number[] =>
    mayComeNext(history, done).sort((a, b) => compareRanks(rankOf(a), rankOf(b)) || b - a)
  const answered = history.reduce((all, { output }, i) => (output === null ? all : all | (1n << BigInt(i))), 0n)
  const seen = new Set<string>()
  const path: number[] = []
  const stack: SearchFrame<State>[] = [{ state: model.initial, done: 0n, next: candidates(0n) }]
  let longest: readonly number[] = []
  let stuck: readonly number[] = candidates(0n)
  while (stack.length > 0) {
    const top = stack.at(-1)!
    if ((top.done & answered) === answered) return { is: 'found', order: [...path] }
    const i = top.next.pop()
    if (i === undefined) {
      // Remember the longest partial order for the report.
      if (path.length > longest.length) [longest, stuck] = [[...path], candidates(top.done)]
      stack.pop()
      path.pop()
      continue
    }
    const { input, output } = history[i]!
    const stepped = model.step(top.state, input)
    if (output !== null && !model.isSame(stepped.output, output)) continue
    const done = top.done | (1n << BigInt(i))
    const key = `${done.toString(36)} ${model.keyOf(stepped.state)}`
    if (seen.has(key)) continue
    seen.add(key)
    if (seen.size > TRIES_MAX) {
      return path.length > longest.length
        ? { is: 'gave-up', longest: path, stuck: candidates(top.done) }
        : { is: 'gave-up', longest, stuck }
    }
    path.push(i)
    stack.push({ state: stepped.state, done, next: candidates(done) })
  }
  return { is: 'none', longest, stuck }
}

/** The operations that may be linearized next: those called before any remaining operation returned. */
function mayComeNext<Input, Output>(history: readonly Operation<Input, Output>[], done: bigint): number[] {
  const open = history.flatMap((_, i) => ((done >> BigInt(i)) & 1n ? [] : [i]))
  const firstReturn = open.reduce((first, i) => Math.min(first, history[i]!.returned), Infinity)
  return open.filter((i) => history[i]!.called <= firstReturn)
}

/** The lowest rank comes last, because candidates are taken from the end. */
function compareRanks(a: number, b: number): number {
  return a === b ? 0 : b - a
}
