/**
 * A contract is a list of scenarios: plain functions that throw on failure, so that they run both in Vitest and in a
 * page.
 */
export interface ContractScenario<Environment> {
  readonly title: string
  /** What the environment must support for this scenario. Otherwise it is skipped. */
  readonly needs?: keyof Environment
  readonly play: (environment: Environment) => Promise<void>
}

export function playable<Environment extends object>(
  scenarios: readonly ContractScenario<Environment>[],
  environment: Environment,
): readonly ContractScenario<Environment>[] {
  return scenarios.filter(({ needs }) => needs === undefined || environment[needs] !== undefined)
}

export function check(condition: boolean, what: string): asserts condition {
  if (!condition) throw new Error(what)
}

export function same(actual: unknown, expected: unknown, what: string): void {
  const [a, b] = [show(actual), show(expected)]
  if (a !== b) throw new Error(`${what}: got ${a}, expected ${b}`)
}

/** Prints byte strings as lists of numbers and keys in a fixed order, so that equal values look equal. */
function show(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => {
    if (part instanceof Uint8Array) return `bytes ${[...part].join(' ')}`
    if (part instanceof Set) return [...(part as Set<unknown>)].map(show).sort()
    if (typeof part === 'object' && part !== null && !Array.isArray(part)) {
      return Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
    }
    return part
  })
}

/** Rejects if the promise has not settled after `timeout` milliseconds. */
export function within<T>(timeout: number, what: string, promise: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${what}: nothing after ${timeout} ms`)), timeout)
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
