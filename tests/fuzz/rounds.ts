/** Runs many rounds of one check. A failure prints the seed, the round and the input, with bytes in hexadecimal. */
import { prng, type Prng } from './prng.ts'

/** The number of inputs of each kind. `FUZZ=n` changes it, and `FUZZ_SEED=n` changes the inputs. */
export const INPUTS = Number(process.env['FUZZ'] ?? 1_000_000)
const SEED = Number(process.env['FUZZ_SEED'] ?? 0)
export const FUZZ_TIMEOUT = Math.max(600_000, INPUTS)

export class Outcomes {
  readonly #counts = new Map<string, number>()

  add(outcome: string): void {
    this.#counts.set(outcome, this.of(outcome) + 1)
  }

  of(outcome: string): number {
    return this.#counts.get(outcome) ?? 0
  }

  /** Expected results that have not occurred. */
  missing(expected: readonly string[]): readonly string[] {
    return expected.filter((outcome) => this.of(outcome) === 0)
  }
}

/** One fuzzing round: `make` generates an input, and `outcome` classifies the result or throws if it is wrong. */
export interface Round<T> {
  readonly make: (prng: Prng) => T
  readonly outcome: (input: T) => string
}

export function rounds<T>(seed: number, times: number, { make, outcome }: Round<T>): Outcomes {
  const outcomes = new Outcomes()
  const random = prng(seed + 1_000 * SEED)
  for (let round = 0; round < times; round++) {
    const input = make(random)
    try {
      outcomes.add(outcome(input))
    } catch (error) {
      throw new Error(`FUZZ_SEED=${SEED} seed ${seed} round ${round}: ${formatInput(input)}`, { cause: error })
    }
  }
  return outcomes
}

/** Compares deeply, including bytes, NaN and the sign of zero. */
export function same(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  if (one instanceof Uint8Array) {
    return other instanceof Uint8Array && one.length === other.length && one.every((byte, k) => byte === other[k])
  }
  if (Array.isArray(one)) {
    return Array.isArray(other) && one.length === other.length && one.every((item, k) => same(item, other[k]))
  }
  const keys = Object.keys(one)
  return (
    !Array.isArray(other) &&
    keys.length === Object.keys(other).length &&
    keys.every((key) => key in other && same(Reflect.get(one, key), Reflect.get(other, key)))
  )
}

function formatInput(input: unknown): string {
  return JSON.stringify(input, (_key, value: unknown) =>
    value instanceof Uint8Array ? Buffer.from(value).toString('hex') : value,
  )
}
